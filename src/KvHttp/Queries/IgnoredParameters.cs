namespace KvHttp.Queries;

/// <summary>The parameters of a query that have no effect.</summary>
/// <param name="Names">From the client, so they may hold any character.</param>
/// <param name="Taken">The parameters that this method and route do take.</param>
internal sealed record IgnoredParameters(IReadOnlyList<string> Names, IReadOnlyList<string> Taken)
{
    /// <summary>
    /// The distinct names, cut and escaped for a header. Libraries add <c>_</c> to defeat caches, and expect no effect.
    /// </summary>
    public IEnumerable<string> Slips => Names.Where(name => name is not ("" or "_")).Select(Printable).Distinct();

    private static string Printable(string name) => string.Concat(name.Take(QueryText.MaxWord).Select(one =>
        char.IsAsciiLetterOrDigit(one) || "-_.%+[]/:;?".Contains(one) ? $"{one}" : $"%{(int)one:X2}"));
}
