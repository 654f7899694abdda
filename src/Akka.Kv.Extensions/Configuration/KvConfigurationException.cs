namespace Akka.Kv.Extensions;

/// <summary>Settings could not be loaded from the store, or one of them could not be used.</summary>
/// <param name="message">What happened, and to which key or prefix.</param>
/// <param name="innerException">The cause, if any.</param>
public sealed class KvConfigurationException(string message, Exception? innerException = null)
    : Exception(message, innerException);
