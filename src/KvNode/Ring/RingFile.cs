using KvNode.Files;

namespace KvNode.Ring;

/// <summary>The ring in a file of its own, as the text that <see cref="RingText"/> describes.</summary>
internal sealed class RingFile(string path) : CheckedFile(
    path,
    "it says who is in the ring. Delete it, and see that kv.ring.nodes names the ring's first members: the node begins "
    + "with those, and learns the rest from the others"), IRingStore;
