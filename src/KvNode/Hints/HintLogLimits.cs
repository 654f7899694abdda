namespace KvNode.Hints;

/// <param name="MaxSize">The most bytes in the log of one peer.</param>
/// <param name="SegmentSize">The most bytes in a segment, unless it holds a single larger hint.</param>
internal sealed record HintLogLimits(long MaxSize, long SegmentSize);
