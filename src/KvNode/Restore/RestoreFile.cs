using KvNode.Files;
using KvNode.Storage.Stores;

namespace KvNode.Restore;

/// <summary>The <see cref="RestoreRecord"/> in a file of its own.</summary>
internal sealed class RestoreFile(string path) : CheckedFile(
    path,
    "the file records which backup this node was restored from. If the restore of the ring has finished, move it "
    + "aside; otherwise restore the ring again"), ITextStore;
