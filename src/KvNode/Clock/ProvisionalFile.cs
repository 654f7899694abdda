using KvNode.Files;

namespace KvNode.Clock;

/// <summary>The <see cref="ProvisionalSpans"/> in a file of their own.</summary>
internal sealed class ProvisionalFile(string path) : CheckedFile(
    path,
    "it records the provisional writes that this node made before it reached a peer. Move it aside: older writes on "
    + "other nodes may then overwrite provisional writes that were not restamped yet"), ILoneStore;
