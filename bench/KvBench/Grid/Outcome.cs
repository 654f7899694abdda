namespace KvBench.Grid;

/// <summary>How one client has fared in one cell.</summary>
/// <param name="Time">Until its last call had ended, or until the limit.</param>
internal sealed record Outcome(int Lost, TimeSpan Time)
{
    /// <summary>The median time, and the most lost calls.</summary>
    public static Outcome Of(IReadOnlyList<Outcome> turns) =>
        new(turns.Max(turn => turn.Lost), turns.Select(turn => turn.Time).Order().ElementAt(turns.Count / 2));

    public override string ToString() => $"{Time.TotalSeconds:F2} s{(Lost > 0 ? $", {Lost} lost" : "")}";
}
