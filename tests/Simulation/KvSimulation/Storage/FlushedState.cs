using KvNode.Storage;

namespace KvSimulation.Storage;

/// <summary>What a simulated disk holds of a state.</summary>
internal sealed class FlushedState
{
    /// <summary>At first it belongs to no journal.</summary>
    public StateContent Content { get; set; } = new(new JournalMark("", 0));

    /// <summary>How often it was flushed.</summary>
    public int Flushes { get; set; }

    public FlushedState Copy() => new() { Content = Content, Flushes = Flushes };
}
