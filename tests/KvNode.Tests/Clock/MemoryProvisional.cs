using KvNode.Clock;

namespace KvNode.Tests.Clock;

/// <summary>What a clock has stamped alone, as long as the test runs.</summary>
internal sealed class MemoryProvisional : ILoneStore
{
    public string? Saved { get; private set; }

    public string? Load() => Saved;

    public void Save(string spans) => Saved = spans;
}
