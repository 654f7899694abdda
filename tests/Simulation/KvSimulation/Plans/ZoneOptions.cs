namespace KvSimulation.Plans;

/// <summary>The zones that the machines of a run begin with.</summary>
/// <param name="Layout">Each letter is a zone. The machines take them in turn.</param>
/// <param name="Unzoned">So many of the first machines name none yet, so the ring is founded without zones.</param>
internal sealed record ZoneOptions(string Layout, int Unzoned = 0)
{
    /// <summary>Mostly three zones, of equal or unequal size. None gives a founder over twice the mean.</summary>
    public static IReadOnlyList<string> Layouts { get; } = ["abc", "abc", "abccba", "abcaabc", "abcaabc", "abcd", "ab"];

    public string ZoneOf(int machine) => Layout[machine % Layout.Length].ToString();

    public override string ToString() => FormattableString.Invariant($"{Layout},unzoned:{Unzoned}");
}
