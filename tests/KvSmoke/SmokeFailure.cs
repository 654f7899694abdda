namespace KvSmoke;

/// <summary>A program has not done what it should.</summary>
internal sealed class SmokeFailure(string expected, string found) : Exception($"expected: {expected}\nfound: {found}")
{
    /// <param name="found">Null = no value.</param>
    public static void UnlessEqual(string what, byte[] expected, byte[]? found)
    {
        if (found is null)
            throw new SmokeFailure($"{what}, {expected.Length} bytes", "no value");
        var same = expected.AsSpan().CommonPrefixLength(found);
        if (same < Math.Max(expected.Length, found.Length))
            throw new SmokeFailure($"{what}, {Describe(expected, same)}", Describe(found, same));
    }

    private static string Describe(byte[] bytes, int from) =>
        $"{bytes.Length} bytes with [{Convert.ToHexString(bytes, from, Math.Min(16, bytes.Length - from))}] at {from}";
}
