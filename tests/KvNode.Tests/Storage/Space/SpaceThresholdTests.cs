using KvMessages;
using KvMessages.Repair;
using KvNode.Storage.Space;

namespace KvNode.Tests.Storage.Space;

public sealed class SpaceThresholdTests
{
    private static readonly Entry Value = Entry.Put(Key.FromUtf8("k"u8), new Version(2), new byte[1]);

    [Fact]
    public void Values_of_clients_hints_and_repairs_stop_at_the_threshold() =>
        Assert.All(Arrivals(Value), request => Assert.Equal(SpaceLevel.Enough, LastLevelFor(request)));

    [Fact]
    public void Write_backs_and_lifts_are_admitted_down_to_half_the_threshold() =>
        Assert.Equal(SpaceLevel.Low, LastLevelFor(new WriteReplica(Value, IsWriteBack: true)));

    [Fact]
    public void Tombstones_promises_and_purges_never_stop()
    {
        ReplicaRequest[] requests =
        [
            .. Arrivals(Value.Expire()), new PrepareReplica(Value.Key, Value.Version, Version.None),
            new PurgeReplica(Value.Key, Value.Version),
        ];

        Assert.All(requests, request => Assert.Equal(SpaceLevel.Critical, LastLevelFor(request)));
    }

    [Fact]
    public void Open_slots_and_the_list_of_views_never_stop_but_commits_and_images_do()
    {
        var slot = HiddenKeys.Slot(3);
        var image = HiddenKeys.Image(Value.Version, Value.Key);

        Assert.Equal(SpaceLevel.Critical, LastLevelForAll(Entry.Put(slot, Value.Version, Array.Empty<byte>())));
        Assert.Equal(SpaceLevel.Critical, LastLevelForAll(Entry.Put(HiddenKeys.Views, Value.Version, Value.Value)));
        Assert.Equal(SpaceLevel.Enough, LastLevelForAll(Entry.Put(slot, Value.Version, Value.Value)));
        Assert.Equal(SpaceLevel.Enough, LastLevelForAll(Entry.Put(image, Value.Version, Array.Empty<byte>())));

        static SpaceLevel LastLevelForAll(Entry entry) =>
            Arrivals(entry).Append(new WriteReplica(entry, IsWriteBack: true)).Min(LastLevelFor);
    }

    [Fact]
    public void Values_resume_only_somewhat_above_the_threshold_which_is_at_most_half_the_disk()
    {
        var threshold = SpaceThreshold.Of(configured: 5000, diskSize: 3200);

        Assert.Equal(SpaceLevel.Enough, threshold.Next(SpaceLevel.Enough, 1600));
        Assert.Equal(SpaceLevel.Low, threshold.Next(SpaceLevel.Enough, 1599));
        Assert.Equal(SpaceLevel.Critical, threshold.Next(SpaceLevel.Low, 799));
        Assert.Equal(SpaceLevel.Low, threshold.Next(SpaceLevel.Critical, 1699));
        Assert.Equal(SpaceLevel.Enough, threshold.Next(SpaceLevel.Low, 1700));
    }

    private static ReplicaRequest[] Arrivals(Entry entry) =>
    [
        new WriteReplica(entry), new WriteReplica(entry, IsWriteBack: true) { RingId = 7 },
        new RepairReplica(entry, Version.None),
    ];

    private static SpaceLevel LastLevelFor(ReplicaRequest request) =>
        Enum.GetValues<SpaceLevel>().Last(level => SpaceThreshold.Admits(level, request));
}
