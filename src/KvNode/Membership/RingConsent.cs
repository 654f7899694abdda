using KvMessages.Peer;

namespace KvNode.Membership;

/// <summary>
/// Decides the changes of the ring that need every node's consent: raising the <see cref="RingLevel"/>, adopting the
/// number of copies that all members have configured, and applying the zones of a new ring.
/// </summary>
/// <remarks>
/// The level rises without a request only when the ring draws its identity. Only the member with the lowest ordinal
/// draws it, and only after all other nodes have reported the same version of the ring. So no two nodes draw an
/// identity for one ring, and none is drawn for a ring that some node knows to have one.
/// <para>The levels above <see cref="RingLevel.Identified"/> exclude some storage classes or releases, so each is
/// raised only when a feature needs it. That involves no random value, so any member may do it, based on what it has
/// last heard about each node.</para>
/// </remarks>
/// <param name="self">This node's address.</param>
/// <param name="saved">The level of the ring that this node has started with.</param>
internal sealed class RingConsent(string self, RingLevel saved = RingLevel.Initial)
{
    /// <summary>Why a node does not start in its ring, or join it.</summary>
    public const string LacksTags =
        $"the ring uses conditional writes or zones, but this node's storage class {NoTags}";

    /// <inheritdoc cref="LacksTags"/>
    public const string LacksIntents = $"the ring uses transactions, but this node's storage class {NoIntents}";

    public const string NoIdentity =
        "the ring has no identity yet; one is assigned as soon as all nodes are up together. Try again";

    private const string NoTags =
        "cannot keep the tags of entries. Use a table with IEntryTable.KeepsTags, such as a built-in one";

    private const string NoIntents = "cannot keep the intents of transactions. Use a table with "
        + "IEntryTable.KeepsTags and IEntryTable.KeepsIntents, such as a built-in one";

    private readonly Dictionary<string, Report> _reports = [];

    /// <summary>
    /// The level that each node is known to support at least. A starting node's message does not set it, because that
    /// node does not know yet what its table supports.
    /// </summary>
    private readonly Dictionary<string, RingLevel> _levels = [];

    private RingLevel? _tableLevel;

    /// <summary>
    /// The level that this node announces, and the highest that it adopts. It may rise once, when the table is opened.
    /// </summary>
    public RingLevel Supported => _tableLevel ?? (saved > RingLevel.Identified ? saved : RingLevel.Identified);

    /// <summary>The configured zone that this node announces once its table is open.</summary>
    public string? Zone { get; private set; }

    /// <inheritdoc cref="RingMessage.LacksIntents"/>
    public bool KeepsOnlyTags => _tableLevel == RingLevel.Zones;

    /// <summary>
    /// Whether the sender is still starting, and so does not know yet what its table supports. Always false for a
    /// release without levels.
    /// </summary>
    public static bool IsStarting(RingMessage message) => message is { Level: > 0, DefaultFrom: 0 };

    /// <summary>Why a node cannot be in the ring; null if it can.</summary>
    /// <param name="table">The highest level that its table supports.</param>
    public static string? WhyUnfit(RingState ring, RingLevel table) => ring.Level <= table ? null
        : ring.Allows(RingLevel.Transactions) ? LacksIntents
        : LacksTags;

    /// <summary>Notes the highest level that this node's table supports, once it is open.</summary>
    public void Open(RingLevel table, string? zone = null) => (_tableLevel, Zone) = (table, zone);

    /// <param name="version">Of the sender's ring.</param>
    public void Record(RingMessage message, ulong version)
    {
        var level = (RingLevel)message.Level;
        _reports[message.Node] = new Report(
            version, level, message.DefaultFrom, (RingLevel)message.CommonLevel, ZoneName.Parse(message.Zone),
            message.LacksIntents);
        if (!IsStarting(message))
            _levels[message.Node] = level;
        // The node may have been restarted with a newer release or another storage class, so forget its low level.
        else if (_levels.GetValueOrDefault(message.Node) < RingLevel.Conditions)
            _levels.Remove(message.Node);
    }

    /// <summary>The version of the ring that the node has reported last; 0 if none.</summary>
    public ulong VersionOf(string node) => _reports.GetValueOrDefault(node).Version;

    /// <inheritdoc cref="RingMessage.CommonLevel"/>
    public RingLevel CommonLevel(RingState ring) =>
        CountedIn(ring).Select(node => LevelOf(node) ?? RingLevel.Initial).DefaultIfEmpty().Min();

    /// <summary>Returns the ring with the changes that all nodes have consented to.</summary>
    /// <param name="defaultFrom">This node's, as in <see cref="RingMessage.DefaultFrom"/>.</param>
    /// <param name="identity">The identity that the ring gets if it has none; not 0.</param>
    public RingState Apply(RingState ring, int defaultFrom, ulong identity)
    {
        _reports[self] = new Report(ring.Version, Supported, defaultFrom, RingLevel.Initial, Zone, KeepsOnlyTags);
        var nodes = CountedIn(ring);
        UpdateLevels(ring, nodes);
        if (Array.Find(nodes, node => node.Status == RingStatus.Up)?.Address != self
            || !Array.TrueForAll(nodes, node => HasAgreed(node, ring))
            || nodes.Min(node => _reports[node.Address].Level) < RingLevel.Identified)
            return ring;

        var members = nodes.Where(node => node.Status != RingStatus.Joining);
        int[] configured = [.. members.Select(node => _reports[node.Address].DefaultFrom)];
        if (ring.Header.Copies is not { } copies)
            return WithIdentity(ring, nodes, identity, MostCommon(configured));
        copies = configured.Distinct().Count() == 1 ? copies.Configure(configured[0]) : copies;
        return ring.With(ring.Header.Merge(ring.Header with { Copies = copies }));
    }

    /// <summary>
    /// Whether this node is the live member with the lowest ordinal, and all other live members have reported this
    /// version of the ring. If no member is alive, every node decides for itself.
    /// </summary>
    public bool SpeaksForMembers(RingState ring) =>
        Array.FindAll(CountedIn(ring), node => node.IsMember) is not [var first, .. var others]
        || (first.Address == self
            && Array.TrueForAll(others, node => VersionOf(node.Address) == ring.Version));

    /// <summary>
    /// Why this node may not raise the ring to the level; null if it may. Of several reasons, it returns the gravest.
    /// </summary>
    public LevelRefused? WhyNot(RingState ring, RingLevel level)
    {
        if (ring.Allows(level))
            return null;
        var nodes = CountedIn(ring);
        UpdateLevels(ring, nodes);
        if (!Array.Exists(nodes, node => node.Address == self))
            return new(LevelRefusal.Unsettled, $"{self} is no longer a member of the ring. Use another node");
        if (Names(nodes, node => HasUnfitTable(node, level)) is { } unfit)
        {
            var lack = level >= RingLevel.Transactions ? NoIntents : NoTags;
            return new(LevelRefusal.Storage, $"the storage class of {unfit} {lack}, or remove such nodes");
        }

        if (Names(nodes, node => IsOutdated(node, level)) is { } outdated)
            return new(LevelRefusal.Release, $"an earlier release runs on {outdated}. Upgrade all nodes");
        if (Names(nodes, node => (LevelOf(node) ?? RingLevel.Initial) < level) is { } unheard)
        {
            return new(
                LevelRefusal.Unsettled,
                $"{self} does not know yet whether all nodes support {FeatureOf(level)}: it has not heard from "
                + $"{unheard}. Try again; start a node that is down, or remove it from the ring");
        }

        return ring.Allows(RingLevel.Identified) ? null : new(LevelRefusal.Unsettled, NoIdentity);
    }

    /// <summary>
    /// Gives a new ring its identity and its zones in one change. So no node sees a ring that has an identity, but has
    /// not begun to apply its zones.
    /// </summary>
    private RingState WithIdentity(RingState ring, RingNode[] nodes, ulong identity, int copies)
    {
        var founded = ring.With(new RingHeader(RingLevel.Identified, identity, RingCopies.Of(copies)));
        return Array.TrueForAll(nodes, node => _reports[node.Address].Level >= RingLevel.Zones)
            ? ZoneFounding.Apply(founded, nodes, node => _reports[node.Address].Zone)
            : founded;
    }

    private static RingNode[] CountedIn(RingState ring) =>
    [
        .. ring.Present.Where(node => !node.IsDead && (node.Status != RingStatus.Joining || node.IsWanted))
            .OrderBy(node => node.Ordinal),
    ];

    private static string FeatureOf(RingLevel level) => level switch
    {
        RingLevel.Vetoes => "vetoes",
        RingLevel.Transactions => "transactions",
        RingLevel.Zones => "zones",
        _ => "conditional writes",
    };

    /// <summary>A tie goes to the greater number.</summary>
    private static int MostCommon(int[] numbers) =>
        numbers.CountBy(number => number).MaxBy(one => (one.Value, one.Key)).Key;

    /// <summary>
    /// Forgets the levels of nodes that have left, since other nodes may take their addresses. For the nodes whose
    /// level this one has not heard itself, it adopts the common level that a peer has relayed.
    /// </summary>
    private void UpdateLevels(RingState ring, RingNode[] nodes)
    {
        foreach (var gone in _levels.Keys.Except(nodes.Select(node => node.Address)).ToList())
            _levels.Remove(gone);
        var relayed = _reports.Values.Where(report => report.Version == ring.Version)
            .Select(report => report.CommonLevel).DefaultIfEmpty().Max();
        if (relayed <= RingLevel.Identified)
            return;
        foreach (var address in nodes.Select(node => node.Address))
        {
            // A level that was relayed earlier may date from before that node's last upgrade.
            if (!_levels.TryGetValue(address, out var known) || (known < relayed && !_reports.ContainsKey(address)))
                _levels[address] = relayed;
        }
    }

    private RingLevel? LevelOf(RingNode node) =>
        node.Address == self ? _tableLevel : _levels.TryGetValue(node.Address, out var level) ? level : null;

    private bool HasUnfitTable(RingNode node, RingLevel level) => LevelOf(node) switch
    {
        RingLevel.Identified => level > RingLevel.Identified,
        RingLevel.Zones => level > RingLevel.Zones
            && (node.Address == self || _reports.GetValueOrDefault(node.Address).LacksIntents),
        _ => false,
    };

    /// <summary>
    /// Whether the node is known to run a release without the level. A level that a peer has relayed, or that dates
    /// from before the node's restart, may be too low. So any level but <see cref="RingLevel.Initial"/> counts only if
    /// the node had opened its data when it sent its last message.
    /// </summary>
    private bool IsOutdated(RingNode node, RingLevel level) => LevelOf(node) == RingLevel.Initial
        || (LevelOf(node) < level && _reports.GetValueOrDefault(node.Address).DefaultFrom > 0);

    /// <returns>Null if no node matches.</returns>
    private static string? Names(RingNode[] nodes, Predicate<RingNode> matches) =>
        Array.FindAll(nodes, matches) is { Length: > 0 } found
            ? string.Join(", ", found.Select(node => node.Address))
            : null;

    private bool HasAgreed(RingNode node, RingState ring) =>
        _reports.TryGetValue(node.Address, out var report) && report.Version == ring.Version && report.DefaultFrom > 0;

    private readonly record struct Report(
        ulong Version, RingLevel Level, int DefaultFrom, RingLevel CommonLevel, string? Zone, bool LacksIntents);
}
