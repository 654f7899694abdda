namespace KvNode.Hints;

/// <summary>
/// Decides which peers may deliver hints to this node. Each keeps its own limits of rate and size, so taking turns
/// bounds their sum in a ring of any size, and a peer that is alone with its hints loses no speed. A peer repeats its
/// request while it waits or delivers, which makes up for a lost message and for a restart of either node.
/// </summary>
internal sealed class HintTurns
{
    /// <summary>The peers that deliver at the same time: all that a node has in a ring of three.</summary>
    public const int AtOnce = 2;

    public static readonly TimeSpan AskEvery = TimeSpan.FromSeconds(1);

    /// <summary>After this time, a peer's next request passes its turn on, if another peer is waiting.</summary>
    private static readonly TimeSpan Length = AskEvery;

    private static readonly TimeSpan ForgetAfter = 3 * AskEvery;

    /// <summary>In the order of their turns. Those that have one come first.</summary>
    private readonly List<Applicant> _line = [];

    /// <summary>A peer asks for a turn, or asks whether it still has it.</summary>
    /// <returns>The answers to send: one for this peer, and one for each other that gets its turn now.</returns>
    public List<(string Node, bool HasTurn)> Ask(string node, TimeSpan now)
    {
        var asker = _line.Find(one => one.Node == node);
        if (asker is null || (now - asker.TurnBegan >= Length && _line.Count > AtOnce))
        {
            _line.RemoveAll(one => one.Node == node);
            _line.Add(asker = new Applicant(node));
        }

        asker.AskedAt = now;
        var others = Grant(now).FindAll(answer => answer.Node != node);
        return [(node, asker.TurnBegan is not null), .. others];
    }

    /// <summary>A peer no longer delivers or waits.</summary>
    /// <returns>An answer for each peer that gets its turn now.</returns>
    public List<(string Node, bool HasTurn)> Leave(string node, TimeSpan now)
    {
        _line.RemoveAll(one => one.Node == node);
        return Grant(now);
    }

    private List<(string Node, bool HasTurn)> Grant(TimeSpan now)
    {
        _line.RemoveAll(one => now - one.AskedAt >= ForgetAfter);
        var next = _line.Take(AtOnce).Where(one => one.TurnBegan is null).ToList();
        foreach (var one in next)
            one.TurnBegan = now;
        return next.ConvertAll(one => (one.Node, true));
    }

    private sealed class Applicant(string node)
    {
        public string Node => node;

        public TimeSpan AskedAt { get; set; }

        /// <summary>Null while it waits.</summary>
        public TimeSpan? TurnBegan { get; set; }
    }
}
