using KvNode.Files;

namespace KvNode.Ring;

/// <summary>The ring in a file of its own, as the text that <see cref="RingText"/> describes.</summary>
internal sealed class RingFile(string path) : CheckedFile(
    path,
    "the file lists the members of the ring. Move it aside and restart the node, with --join if the ring has other "
    + "members; they will refill it"), IRingStore;
