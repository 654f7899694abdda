using KvNode.History;
using KvNode.Replica.Journaling;
using KvNode.Ring;

namespace KvNode.Tests.History;

internal static class Witnesses
{
    /// <summary>Of the first node of the ring, in its first run.</summary>
    public static Witness OfNewFolder(RingState ring)
    {
        var witness = new Witness(
            FolderHistory.None.Begin(100, default, isIntact: true), new JournalProgress("t", _ => { }), () => ring, 0,
            reason => Assert.Fail(reason));
        witness.RunIsSaved();
        return witness;
    }
}
