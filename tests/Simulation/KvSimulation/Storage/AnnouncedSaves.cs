using KvNode.Storage;
using KvSimulation.Plans;

namespace KvSimulation.Storage;

/// <summary>
/// A node's ring or watermarks, whose saves are <see cref="Cues"/>. If a fault pauses the process at the cue before a
/// save, the file stays as it is.
/// </summary>
internal sealed class AnnouncedSaves(SimulatedNode node, SavedFile file, SimulatedValue<string> value)
    : IRingStore, IMarkStore
{
    public string? Load() => value.Load();

    public void Save(string text)
    {
        var cues = node.Attached<Cues>();
        cues?.Announce(new Saving(node, file, text, IsDone: false));
        if (node.Process.IsStopped)
            throw new ProcessEndingException($"the process ends before this save {ExpectedErrors.Injected}");
        value.Save(text);
        cues?.Announce(new Saving(node, file, text, IsDone: true));
    }
}

/// <summary>The cue just before or just after a save.</summary>
internal sealed record Saving(SimulatedNode Node, SavedFile File, string Text, bool IsDone);
