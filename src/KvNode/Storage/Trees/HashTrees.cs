using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>The hash trees of all partitions. They take less than 1 MB, however many entries there are.</summary>
internal sealed class HashTrees
{
    private readonly TreeBranch?[] _branches = new TreeBranch?[Key.Partitions * TreeBranch.PerTree];

    public HashTrees(IEnumerable<TreeBranch> stored)
    {
        foreach (var branch in stored)
            _branches[branch.Number] = branch;
    }

    /// <summary>Hears of every change of the trees; null while nobody collects tombstones.</summary>
    public TombstoneCensus? Census { get; set; }

    public TreeRoot Totals(int branch) => _branches[branch]?.AddTo(default) ?? default;

    public TreeRoot Root(int partition)
    {
        var root = default(TreeRoot);
        foreach (var branch in BranchesOf(partition))
            root = branch?.AddTo(root) ?? root;
        return root;
    }

    public ulong[] Leaves(int partition)
    {
        var branches = BranchesOf(partition);
        var leaves = new ulong[EntryStamp.Buckets];
        for (var bucket = 0; bucket < leaves.Length; bucket++)
            leaves[bucket] = branches[bucket / TreeBranch.Leaves]?.Leaf(bucket % TreeBranch.Leaves) ?? 0;
        return leaves;
    }

    /// <summary>Replaces a key's digest, and returns the branch that has changed.</summary>
    public TreeBranch Replace(EntryStamp former, EntryStamp digest)
    {
        var number = TreeBranch.NumberOf(digest.Key.Hash);
        var branch = _branches[number] ??= new TreeBranch(number, new byte[TreeBranch.Size]);
        branch.Replace(former, digest);
        Census?.Replace(former, digest);
        return branch;
    }

    private Span<TreeBranch?> BranchesOf(int partition) =>
        _branches.AsSpan(partition * TreeBranch.PerTree, TreeBranch.PerTree);
}
