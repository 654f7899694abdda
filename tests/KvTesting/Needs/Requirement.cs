namespace KvTesting.Needs;

/// <summary>One thing that a machine has or lacks.</summary>
/// <param name="name">With how to get it. No semicolon: build.cake splits a reason there.</param>
/// <param name="probe">Runs at most once, and only if the prerequisites are met.</param>
public sealed class Requirement(string name, Func<bool> probe, params Requirement[] prerequisites)
{
    private readonly Lazy<bool> _isMet = new(probe);

    public string Name { get; } = name;

    public IReadOnlyList<Requirement> Missing()
    {
        List<Requirement> missing = [.. prerequisites.SelectMany(prerequisite => prerequisite.Missing())];
        return missing.Count > 0 || _isMet.Value ? missing : [this];
    }
}
