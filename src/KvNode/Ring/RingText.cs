using System.Globalization;
using System.Text;

namespace KvNode.Ring;

/// <summary>
/// A <see cref="RingState"/> as text, for gossip and for the file <c>ring</c>. Its hash is the ring's version. The
/// first line holds the ring's id and the number of its first members. Above the initial level, two lines hold the
/// <see cref="RingHeader"/>. Each further line is a node: ordinal, status, first and present incarnation, address. The
/// status may be followed by <c>,turns=N</c>, <c>,accepted=N</c>, the <see cref="NodeZones"/> as in
/// <c>,wanted=2:b,serving=1:a,former=1:a,place=NAME</c>, and <c>,dead</c>.
/// </summary>
internal static class RingText
{
    private const string Head = "ring";
    private const string Turns = "turns=";
    private const string Accepted = "accepted=";
    private const string Wanted = "wanted=";
    private const string Serving = "serving=";
    private const string Former = "former=";
    private const string Place = "place=";
    private const string Dead = "dead";
    private const int WordsOfHead = 3;
    private const int WordsOfNode = 5;

    public static string Write(ulong id, int founders, RingHeader header, IEnumerable<RingNode> nodes)
    {
        var text = new StringBuilder(FormattableString.Invariant($"{Head} {id:x16} {founders}\n"));
        if (header.Copies is var (current, former, step, wanted, configured, turn))
        {
            text.Append(CultureInfo.InvariantCulture, $"level {(int)header.Level} identity {header.Identity:x16}\n")
                .Append(CultureInfo.InvariantCulture, $"copies {current} former {former} step {step} ")
                .Append(CultureInfo.InvariantCulture, $"wanted {wanted} configured {configured} turn {turn}\n");
        }

        foreach (var node in nodes)
        {
            var status = node.Status.ToString().ToLowerInvariant()
                + (node.Turns > 0 ? FormattableString.Invariant($",{Turns}{node.Turns}") : "")
                + (node.AcceptedLoss > 0 ? FormattableString.Invariant($",{Accepted}{node.AcceptedLoss}") : "")
                + FlagsOf(node.Zones)
                + (node.IsDead ? $",{Dead}" : "");
            text.Append(CultureInfo.InvariantCulture, $"{node.Ordinal} {status} {node.First} {node.Incarnation} ")
                .Append(node.PlacedAs).Append('\n');
        }

        return text.ToString();
    }

    /// <exception cref="FormatException">The text is no ring state, or one of a later release.</exception>
    public static RingState Read(string text)
    {
        var lines = text.Split('\n');
        var head = lines[0].Split(' ');
        if (head.Length != WordsOfHead || head[0] != Head)
            throw new FormatException($"invalid ring state: the first line is '{lines[0]}'");
        if (!ulong.TryParse(head[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var id))
            throw new FormatException($"invalid ring state: the id is '{head[1]}'");

        var header = HeaderIn(lines);
        var nodes = lines[..^1].Skip(header.Level == RingLevel.Initial ? 1 : 3).Select(NodeIn)
            .DistinctBy(node => node.Ordinal).OrderBy(node => node.Ordinal).ToList();
        var founders = NumberIn(head[2], 1, HashRing.MaxMembers);
        // The text must round-trip, or its hash would change and unknown content would be lost.
        if (nodes.Count == 0 || Write(id, founders, header, nodes) != text)
            throw new FormatException("invalid ring state: not in the format of this release");
        return new RingState(IdOf(id, nodes.Take(founders).ToList()), founders, header, [.. nodes]);
    }

    private static RingHeader HeaderIn(string[] lines)
    {
        if (lines is not [_, var second, var third, ..] || second.Split(' ') is not ["level", var level, .. var rest])
            return RingHeader.Initial;
        var known = (RingLevel)NumberIn(level, 1, int.MaxValue);
        if (known > RingHeader.Supported)
            throw new FormatException($"ring level {level}; this release supports up to {(int)RingHeader.Supported}");
        if (rest is not ["identity", var hex]
            || !ulong.TryParse(hex, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var identity)
            || identity == 0)
            throw new FormatException($"invalid ring identity: '{second}'");
        return new RingHeader(known, identity, CopiesIn(third));
    }

    private static RingCopies CopiesIn(string line) =>
        line.Split(' ') is [_, var current, _, var former, _, var step, _, var wanted, _, var configured, _, var turn]
            ? new RingCopies(
                CountIn(current), CountIn(former), NumberIn(step, 0, int.MaxValue), CountIn(wanted),
                CountIn(configured), NumberIn(turn, 0, int.MaxValue))
            : throw new FormatException($"invalid number of copies: '{line}'");

    /// <summary>Converts the id of an earlier release, which hashed the addresses as they were typed.</summary>
    private static ulong IdOf(ulong written, IReadOnlyCollection<RingNode> founders) =>
        written == RingState.IdOf(founders.Select(node => node.PlacedAs))
            ? RingState.IdOf(founders.Select(node => node.Address))
            : written;

    private static RingNode NodeIn(string line)
    {
        var words = line.Split(' ', WordsOfNode);
        var flags = words.Length == WordsOfNode ? words[1].Split(',') : [""];
        if (!Enum.TryParse<RingStatus>(flags[0], ignoreCase: true, out var status) || !Enum.IsDefined(status))
            throw new FormatException($"invalid ring node: '{line}'");
        var ordinal = NumberIn(words[0], 0, HashRing.MaxMembers - 1);
        return new RingNode(
            ordinal, NodeAddress.Canonical(words[4]), status, TimeIn(words[2]), TimeIn(words[3]))
        {
            PlacedAs = words[4],
            Turns = ValueOf(Turns, flags) is { } turns ? NumberIn(turns, 1, int.MaxValue) : 0,
            AcceptedLoss = ValueOf(Accepted, flags) is { } accepted ? TimeIn(accepted) : 0,
            Zones = new NodeZones(
                ZoneIn(Wanted, flags), ZoneIn(Serving, flags), ZoneIn(Former, flags), ValueOf(Place, flags)),
            IsDead = flags[^1] == Dead,
        };
    }

    private static string FlagsOf(NodeZones zones) =>
        FlagOf(Wanted, zones.Wanted) + FlagOf(Serving, zones.Serving) + FlagOf(Former, zones.Former)
        + (zones.Place is null ? "" : $",{Place}{zones.Place}");

    private static string FlagOf(string flag, CountedZone zone) =>
        zone.Count > 0 ? FormattableString.Invariant($",{flag}{zone.Count}:{zone.Name}") : "";

    /// <summary>What is malformed gets lost here, and then fails the round trip.</summary>
    private static CountedZone ZoneIn(string flag, string[] flags) =>
        ValueOf(flag, flags)?.Split(':') is [var count, var name]
            ? new CountedZone(NumberIn(count, 1, int.MaxValue), ZoneName.Parse(name))
            : default;

    private static string? ValueOf(string flag, string[] flags) =>
        Array.Find(flags, one => one.StartsWith(flag, StringComparison.Ordinal))?[flag.Length..];

    private static int CountIn(string word) => NumberIn(word, 1, RingCopies.All);

    private static int NumberIn(string word, int min, int max) =>
        int.TryParse(word, CultureInfo.InvariantCulture, out var number) && number >= min && number <= max
            ? number
            : throw new FormatException($"'{word}' is not a number from {min} to {max}");

    private static long TimeIn(string word) =>
        long.TryParse(word, CultureInfo.InvariantCulture, out var time) && time >= 0
            ? time
            : throw new FormatException($"'{word}' is not a valid incarnation");
}
