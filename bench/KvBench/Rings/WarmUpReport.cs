namespace KvBench.Rings;

/// <summary>Says how long each ring took to warm up, or that its rate never became level.</summary>
internal static class WarmUpReport
{
    public static string ToMarkdown(IEnumerable<Ring> rings) => "Warm-up after each start:\n\n"
        + string.Concat(rings.SelectMany(ring => ring.WarmUps, (ring, warmUp) => $"- {Line(ring.Name, warmUp)}\n"));

    public static string Line(string ring, WarmUp warmUp)
    {
        var verdict = warmUp.IsLevel
            ? $"reached its final rate after {warmUp.TimeToFinalRate.TotalSeconds:F0} s of load, "
                + $"and was level after {warmUp.Length.TotalSeconds:F0} s"
            : $"was **not level** after {warmUp.Length.TotalSeconds:F0} s of load, so its figures are unreliable. "
                + "Raise --warm-up, or use a quieter machine";
        var rates = string.Join("; ", warmUp.Passes.Select(pass => $"{pass.Rate:N0}"));
        return $"{ring} {verdict}. The rates of its passes: {rates}.";
    }
}
