namespace KvHttp.Settings;

/// <summary>What a node has measured of its links and its disk.</summary>
/// <param name="Latency">A round trip to a majority, plus a commit.</param>
/// <param name="BytesPerSecond">The journal's write rate; infinite if not known.</param>
internal readonly record struct Hardware(TimeSpan Latency, double BytesPerSecond)
{
    public static Hardware Unknown => new(TimeSpan.Zero, double.PositiveInfinity);
}
