namespace Akka.Kv.Extensions.Caching;

/// <summary>Keeps the writer's <see cref="RingClock.Lead"/> in a <see cref="CacheRecord.WriteId"/>.</summary>
/// <remarks>
/// Every package that shares the entries keeps the id as it is, and would take a longer header for a part of the value.
/// From the top, such an id has 24 bits of the lead, 24 of a signature, and 16 random ones. The lead wraps around, so
/// it serves to compare clocks that are less than 37 hours apart.
/// </remarks>
internal static class WriterClock
{
    private const long MillisecondsPerUnit = 16;
    private const int LeadShift = 40;
    private const ulong SignatureBits = 0xff_ffff_0000;
    private const ulong Signature = 0x63_6c6b_0000;
    private const ulong RandomBits = 0xffff;

    public static ulong Stamp(ulong writeId, long lead) =>
        ((ulong)(lead / MillisecondsPerUnit) << LeadShift) | Signature | (writeId & RandomBits);

    public static ulong WithoutLead(ulong writeId) => writeId & (SignatureBits | RandomBits);

    /// <param name="lead">The reader's.</param>
    /// <returns>By how many milliseconds the writer's clock is ahead; null if the id does not tell.</returns>
    public static long? Skew(ulong writeId, long lead)
    {
        if ((writeId & SignatureBits) != Signature)
            return null;
        var units = (long)(Stamp(writeId, lead) - writeId) >> LeadShift;
        // Rounding alone can make one unit.
        return Math.Abs(units) <= 1 ? 0 : units * MillisecondsPerUnit;
    }
}
