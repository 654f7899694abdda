using KvNode.Files;
using KvNode.Storage.Stores;

namespace KvNode.History;

/// <summary>The history in a file of its own, as the text that <see cref="HistoryText"/> describes.</summary>
internal sealed class HistoryFile(string path) : CheckedFile(
    path,
    "it records how far this node's data has advanced. Move it aside: a node with peers is then refilled from them"),
    IHistoryStore;
