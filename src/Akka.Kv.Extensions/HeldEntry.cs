namespace Akka.Kv.Extensions;

/// <summary>An entry that the application uses.</summary>
/// <param name="IsLost">The ring no longer has it, and nothing shows that it was deleted.</param>
internal sealed record HeldEntry(KvEntry Entry, bool IsLost);
