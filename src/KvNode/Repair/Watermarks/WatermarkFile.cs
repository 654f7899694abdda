using KvNode.Files;
using KvNode.Storage;

namespace KvNode.Repair.Watermarks;

/// <summary>The watermarks in a file of their own, as the text that <see cref="WatermarkSheet"/> describes.</summary>
internal sealed class WatermarkFile(string path) : CheckedFile(
    path,
    "it says how far the partitions are repaired. Delete it: the node is then compared with the other replicas, and "
    + "gets their marks"), IMarkStore;
