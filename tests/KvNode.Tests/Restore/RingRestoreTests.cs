using KvMessages;
using KvMessages.Peer;
using KvMessages.Repair;
using KvNode.Repair.Moves;
using KvNode.Replica.Journaling;
using KvNode.Restore;
using KvNode.Storage.Stores;
using static KvNode.Tests.Restore.Restores;

namespace KvNode.Tests.Restore;

public sealed class RingRestoreTests
{
    private static readonly RingState Three = RingOf("abc", 3);
    private static readonly HashRing Placed = HashRing.Of(Three);
    private static readonly RingDigest Restoring = new("b:1", Three.Version) { IsRestoring = true };
    private static readonly ReadReplica Read = new(Key.Of("k"));

    private readonly Store _store = new();
    private int _enlisted;

    [Fact]
    public void An_empty_founder_that_hears_of_a_restore_waits_until_its_merge_also_after_a_restart()
    {
        var restore = Start();
        Assert.Null(restore.Refusal(Placed, Read));

        restore.Hear(Restoring, Three);
        Assert.NotNull(restore.Refusal(Placed, Read));
        restore.Before(new Store()).Save("ring");
        restore = Start();
        Assert.NotNull(restore.Refusal(Placed, Read));

        restore.Finish(loss: null, JournalBarrier.OfSyncedCommits);
        restore.Hear(Restoring, Three);
        Assert.Null(restore.Refusal(Placed, Read));
        Assert.Equal(1, _enlisted);
    }

    [Fact]
    public void The_ring_is_not_saved_while_the_wait_cannot_be()
    {
        var (restore, ring) = (Start(), new Store());
        restore.Hear(Restoring, Three);
        _store.IsFull = true;

        Assert.Throws<IOException>(() => restore.Before(ring).Save("ring"));

        Assert.Null(ring.Load());
    }

    [Fact]
    public void One_node_restored_into_a_running_ring_makes_nobody_merge()
    {
        var restore = Start();
        restore.Hear(Restoring, Three.Emptied('b'));
        Assert.Null(restore.Record);

        restore.Begin(BackupOf('c', Three));
        Assert.False(restore.IsMerging(HashRing.Of(Three.Emptied('a'))));
    }

    [Fact]
    public void A_node_whose_backup_suffices_serves_after_the_check_but_promises_no_ballot()
    {
        var restore = Start();
        restore.Begin(BackupOf('a', Three));

        Assert.True(restore.IsIncomplete(Placed));
        restore.Check = new BackupCheck(Foreign: null, TooFarApart: null, HasMajority: true);

        Assert.False(restore.IsIncomplete(Placed));
        Assert.Null(restore.Refusal(Placed, Read));
        Assert.NotNull(restore.Refusal(Placed, new PrepareReplica(Read.Key, Version.Of(1, 0, 0), default)));
    }

    [Fact]
    public void A_loss_outlasts_a_restart_until_it_is_accepted()
    {
        var restore = Start();
        restore.Begin(BackupOf('a', Three));
        restore.Finish(new RestoreLoss(5, ["b:1"]), JournalBarrier.OfSyncedCommits);

        Assert.Equal(["b:1"], Start().UnacceptedLoss(Three)!.Missing);
        Assert.Null(Start().UnacceptedLoss(AcceptLoss.OfRestore(Three).ApplyTo(Three, Three.Nodes[1], now: 9)));
    }

    [Theory]
    [InlineData("another ring", null, true)]
    [InlineData(null, "a month apart", true)]
    [InlineData(null, null, false)]
    public void Before_a_check_has_passed_neither_quorums_nor_repairs_get_at_the_entries(
        string? foreign, string? apart, bool hasMajority)
    {
        var restore = Start();
        restore.Begin(BackupOf('a', Three));

        restore.Check = new BackupCheck(foreign, apart, hasMajority);

        Assert.NotNull(restore.Refusal(Placed, Read));
        Assert.NotNull(restore.Refusal(Placed, new ReadLeaves(0)));
        Assert.Null(restore.Refusal(Placed, new ReadRoots([])));
    }

    [Fact]
    public void Only_the_partitions_without_enough_backups_are_closed_until_the_loss_is_accepted()
    {
        var restore = Start();
        restore.Begin(BackupOf('a', Three));
        restore.Finish(new RestoreLoss(1, ["b:1"]) { Closed = [Read.Key.Partition] }, JournalBarrier.OfSyncedCommits);
        var accepted = HashRing.Of(AcceptLoss.OfRestore(Three).ApplyTo(Three, Three.Nodes[1], now: 9));

        Assert.Contains("accept-loss", Start().Refusal(Placed, Read)!.Reason);
        Assert.Null(Start().Refusal(Placed, new ReadReplica(Key.Of("other"))));
        Assert.Null(Start().Refusal(accepted, Read));
    }

    [Fact]
    public void A_loss_that_an_earlier_release_has_recorded_closes_nothing()
    {
        _store.Save("""{"backup":null,"isMerged":true,"loss":{"partitions":256,"missing":["b:1"]}}""");

        Assert.NotNull(Start().UnacceptedLoss(Three));
        Assert.Null(Start().Refusal(Placed, Read));
    }

    [Fact]
    public void A_load_in_a_ring_that_knows_an_earlier_folder_answers_nothing_at_all()
    {
        var restore = Start();
        restore.Begin(LoadOf('a', Three));
        var older = HashRing.Of(Three.Emptied('a'));

        Assert.NotNull(restore.Refusal(older, Read));
        Assert.NotNull(restore.Refusal(older, new ReadRoots([])));
    }

    [Fact]
    public void A_load_gives_no_hints_until_it_has_merged()
    {
        var restore = Start();
        Assert.False(restore.WithholdsHints);

        restore.Begin(LoadOf('a', Three));
        Assert.True(restore.WithholdsHints);

        restore.Finish(loss: null, JournalBarrier.OfSyncedCommits);
        Assert.False(restore.WithholdsHints);
    }

    [Fact]
    public void The_approval_of_a_load_outlasts_a_restart()
    {
        Start().Begin(LoadOf('a', Three));
        Assert.True(Start().AwaitsApproval);

        Start().Approve(VotersOf("ab", Three), JournalBarrier.OfSyncedCommits);

        Assert.False(Start().AwaitsApproval);
    }

    [Fact]
    public void An_approved_load_stops_merging_and_answers_nothing_once_a_voter_proves_to_be_an_emptied_member()
    {
        var believed = Three.FoundedAt(5);
        Start().Begin(LoadOf('a', Three));
        Start().Approve(VotersOf("ab", believed), JournalBarrier.OfSyncedCommits);
        var known = believed.With(believed.Find("b:1")! with { First = 1 });

        Assert.Null(Start().Refusal(HashRing.Of(believed), new ReadRoots([])));
        Assert.NotNull(Start().Refusal(HashRing.Of(known), new ReadRoots([])));
        Assert.False(Start().IsMerging(known));
    }

    [Fact]
    public void A_peer_gets_the_record_only_once_it_is_saved()
    {
        var restore = Start();
        restore.Hear(Restoring, Three);

        Assert.NotNull(restore.SavedRecord());
        Assert.NotNull(Start().Record);
    }

    private RingRestore Start() => new(_store, "a:1", configuredCopies: 3, () => _enlisted++);

    private sealed class Store : ITextStore, IRingStore
    {
        private string? _text;

        public bool IsFull { get; set; }

        public string? Load() => _text;

        public void Save(string text) => _text = IsFull ? throw new IOException("the disk is full") : text;
    }
}
