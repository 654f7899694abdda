namespace KvMessages.Wire;

/// <summary>Ring time as a parcel tells it.</summary>
/// <param name="Ring">The name of the ring whose clocks confirm it. A parcel may stray into another ring.</param>
/// <param name="Time">In milliseconds since the Unix epoch.</param>
internal readonly record struct ToldTime(ulong Ring, long Time);
