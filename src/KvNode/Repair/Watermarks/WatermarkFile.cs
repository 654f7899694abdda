using KvNode.Files;
using KvNode.Storage;

namespace KvNode.Repair.Watermarks;

/// <summary>The watermarks in a file of their own, as the text that <see cref="WatermarkSheet"/> describes.</summary>
internal sealed class WatermarkFile(string path) : CheckedFile(
    path,
    "the file records how far each partition is repaired. Move it aside; the node then recovers this from the "
    + "other replicas"), IMarkStore;
