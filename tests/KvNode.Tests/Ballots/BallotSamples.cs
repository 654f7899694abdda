using KvMessages;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Ballots;

/// <summary>Rings, entries and answers for the tests of ballots. A number stands for a version.</summary>
internal static class BallotSamples
{
    public static RingState Conditional { get; } = WithConditions(Stage.First);

    public static RingState WithConditions(RingState ring) =>
        ring.With(ring.Identified().Header with { Level = RingLevel.Conditions });

    public static Version V(int number) => Version.Of(number, 0, 0);

    public static Entry Value(int version, long? expiresAt = null) =>
        Entry.Put(Stage.Key, V(version), new[] { (byte)version }, expiresAt);

    public static Entry Text(string text, int version = 3, long? expiresAt = null) =>
        Entry.Put(Stage.Key, V(version), System.Text.Encoding.UTF8.GetBytes(text), expiresAt);

    public static AddEntity Add(long by) => new(Stage.Key, new Quorum(2, 3), Stage.Deadline, by);

    /// <param name="shownAs">The versions under which the replica has shown the attempt.</param>
    public static Promised Holds(Entry? entry, params int[] shownAs) =>
        new(entry, Array.ConvertAll(shownAs, V), MayHaveForgotten: false);
}
