using KvNode.History;
using KvNode.Replica.Journaling;

namespace KvNode.Tests.History;

internal static class RollbackDetectors
{
    /// <summary>Of the first node of the ring, in its first run.</summary>
    public static RollbackDetector OfNewFolder(RingState ring)
    {
        var detector = new RollbackDetector(
            FolderHistory.None.Begin(100, default, isIntact: true), new JournalProgress("t", _ => { }), () => ring, 0,
            reason => Assert.Fail(reason));
        detector.OnRunSaved();
        return detector;
    }
}
