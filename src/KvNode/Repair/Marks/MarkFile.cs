using KvNode.Files;
using KvNode.Storage;

namespace KvNode.Repair.Marks;

/// <summary>The marks in a file of their own, as the text that <see cref="MarkSheet"/> describes.</summary>
internal sealed class MarkFile(string path) : CheckedFile(
    path,
    "it says how far the partitions are repaired. Delete it: the node is then compared with the other replicas, and "
    + "gets their marks"), IMarkStore;
