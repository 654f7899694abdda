namespace Akka.Kv.Client;

/// <summary>The bounds of an increment.</summary>
internal static class Bounds
{
    /// <summary>The problem of an increment that would pass one.</summary>
    public const string Refusal = "counter-out-of-bounds";

    public static void Check(long? min, long? max)
    {
        if (min > max)
            throw new ArgumentOutOfRangeException(nameof(min), min, $"The minimum must be at most the maximum, {max}.");
    }
}
