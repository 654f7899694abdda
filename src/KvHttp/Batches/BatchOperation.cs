using KvHttp.Store;
using KvMessages.Client;

namespace KvHttp.Batches;

/// <summary>A validated operation. A write's condition is in its options; a read's is evaluated on the reply.</summary>
/// <param name="IfMatch">Unless it holds, a read gets 412.</param>
/// <param name="IfNoneMatch">If it holds, a read gets 304.</param>
internal sealed record BatchOperation(
    EntityOptions Options, ReadOnlyMemory<byte> Value, Condition? IfMatch = null, Condition? IfNoneMatch = null);
