namespace KvTesting.Needs;

/// <summary>Why a test cannot run here, and whether that fails it or skips it.</summary>
public sealed record Shortfall(string Reason, bool IsFailure)
{
    /// <returns>Null if nothing is missing.</returns>
    public static Shortfall? Of(IEnumerable<Requirement> requirements, bool areToolsRequired)
    {
        var missing = requirements.SelectMany(requirement => requirement.Missing()).Distinct().ToList();
        if (missing.Count == 0)
            return null;
        return new($"Needs {string.Join("; ", missing.Select(requirement => requirement.Name))}", areToolsRequired);
    }
}
