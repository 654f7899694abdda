using KvMessages.Repair;
using KvNode.Repair.Watermarks;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

/// <summary>A store with <c>async</c> durability and a custom journal, which no timer syncs during a test.</summary>
public sealed class SyncGateTests() : ActorTest(TestConfig.LocalInMemory), IMarkStore
{
    [Fact]
    public async Task Each_answer_to_an_exchange_follows_a_sync_and_no_answer_to_a_client_does()
    {
        var store = await StartAsync();
        var entry = Samples.Put("k", 1);
        ReplicaRequest[] requests =
        [
            new RepairReplica(entry, Version.None), new PurgeReplica(entry.Key, entry.Version), new ReadRoots([0]),
            new ReadLeaves(0), new ReadStamps(0, [0], null), new ReadReplica(entry.Key),
        ];
        var server = CreateTestProbe();
        var gate = store.Gate!.Before(_ => server.Ref);

        foreach (var (index, request) in requests.Index())
        {
            await CommitAsync(store, $"k{index}");
            gate.Tell(request, TestActor);
            await server.ExpectMsgAsync(request);
            server.Reply("answer");

            if (request is not ReadReplica)
                await ExpectMsgAsync("sync");
            await ExpectMsgAsync("answer");
        }
    }

    [Fact]
    public async Task Watermarks_are_saved_after_a_sync_unless_nothing_was_committed_since_the_last()
    {
        var store = await StartAsync();
        var marks = new GcWatermarks(this, 0, HashRing.Of(["a:1"]).Members[0], store.Barrier);
        await CommitAsync(store, "k");

        marks.Change(sheet => sheet with { CleanedAt = 1 });
        marks.Change(sheet => sheet with { CleanedAt = 2 });

        foreach (var step in new[] { "sync", "save", "save" })
            await ExpectMsgAsync(step);
    }

    [Fact]
    public void No_save_follows_a_failed_sync_even_if_the_next_one_would_succeed()
    {
        var syncs = 0;
        var sync = new JournalSync(store: null, () =>
        {
            if (++syncs == 1)
                throw new SyncFailedException("I/O error");
        });
        var barrier = new JournalBarrier(sync.RunAndCheck);

        Assert.Throws<SyncFailedException>(sync.Run);
        Assert.Throws<SyncFailedException>(() => barrier.AfterSync(() => Assert.Fail("saved")));
    }

    string? IMarkStore.Load() => null;

    void IMarkStore.Save(string marks) => TestActor.Tell("save", ActorRefs.NoSender);

    private Task<LocalReplica> StartAsync() => ReplicaStartup.RecoverAsync(
        TestNode.In(Sys), Samples.Settings with { Fsync = false, SyncInterval = TimeSpan.FromHours(1) },
        new MemoryTable(), () => TestActor.Tell("sync", ActorRefs.NoSender), Samples.Progress());

    private async Task CommitAsync(LocalReplica store, string key)
    {
        store.Journal.Take(TestStore.Write(Samples.Put(key, 1), TestActor));
        await ExpectMsgAsync<CommittedWrites>();
    }
}
