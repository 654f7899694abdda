using KvNode.Files;

namespace KvNode.Clock;

/// <summary>The <see cref="ProvisionalSpans"/> in a file of their own.</summary>
internal sealed class ProvisionalFile(string path) : CheckedFile(
    path,
    "it says which entries this node has written before it heard another one. Delete it: what others have written "
    + "before may then replace those of them that have no time yet"), ILoneStore;
