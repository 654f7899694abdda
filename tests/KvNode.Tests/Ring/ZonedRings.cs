using KvMessages;

namespace KvNode.Tests.Ring;

/// <summary>Rings of <c>a:1</c>, <c>b:1</c>, ... with three copies. Each node's zone is one letter.</summary>
internal static class ZonedRings
{
    public static string NodeAt(int index) => $"{(char)('a' + index)}:1";

    public static RingState Unzoned(int nodes) =>
        RingState.Of(Enumerable.Range(0, nodes).Select(NodeAt)).Started().Identified(copies: 3);

    public static RingState Zoned(string zones) => Unzoned(zones.Length).Moved(Applying(zones));

    /// <param name="zones">A hyphen leaves a node out.</param>
    public static ApplyZones Applying(string zones) => new(
        zones.Index().Where(one => one.Item != '-').ToDictionary(one => NodeAt(one.Index), one => $"{one.Item}"));

    /// <summary>The node is taken in, and starts with this zone.</summary>
    public static RingState Joining(RingState ring, string address, string? zone) =>
        RingZones.Name(new TakeIn(address).ApplyTo(ring), address, zone);

    /// <summary>The members' zones as <c>former/serving/next</c>, with a hyphen for none.</summary>
    public static string ZonesIn(RingState ring) => string.Join(
        '/',
        new[] { RingMove.FormerLayout(ring), RingMove.ServingLayout(ring), RingMove.NextLayout(ring) }.Select(
            layout => string.Concat(layout?.Members.Select(member => layout.PlaceOf(member)?.Zone ?? "-") ?? [])));

    /// <summary>All preference lists, one on each line.</summary>
    public static string ListsOf(RingState ring) =>
        string.Join('\n', Enumerable.Range(0, Key.Partitions).Select(HashRing.Of(ring).PreferenceList));
}
