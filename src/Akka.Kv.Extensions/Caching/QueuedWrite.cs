namespace Akka.Kv.Extensions.Caching;

/// <summary>A Set or Remove in the <see cref="KeyOrder"/>.</summary>
internal sealed record QueuedWrite(Lazy<NewEntry> Entry, Func<Task<WriteOutcome>> Send);

/// <param name="Error">Null if the write took effect.</param>
/// <param name="IsRemoved">It failed, and the entry was removed instead.</param>
internal readonly record struct WriteOutcome(Exception? Error, bool IsRemoved);
