using KvNode.Files;

namespace KvNode.Ring;

/// <summary>The ring in a file of its own, as the text that <see cref="RingText"/> describes.</summary>
internal sealed class RingFile(string path) : CheckedFile(
    path,
    "the file lists the members of the ring. Delete it, and check that kv.ring.nodes names the ring's first members; "
    + "the node starts with those and learns the rest from its peers"), IRingStore;
