using KvSimulation.Clients;

namespace KvSimulation.Tests.Support;

/// <summary>Deletes a prefix as the HTTP route and its client do, with <see cref="PrefixPage"/>.</summary>
/// <param name="sent">Called while a page's deletes are under way.</param>
internal sealed class PrefixDeleter(MeteredRing ring, Key prefix, int limit, Action sent)
{
    private const int MaxRequests = 1000;

    private static readonly Quorum Majority = Quorum.Majority(3);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private int _requests;

    public int Deleted { get; private set; }

    /// <summary>Pages of which some key was left, or unconfirmed.</summary>
    public int Incomplete { get; private set; }

    public void Run()
    {
        Key? after = null;
        while (true)
        {
            if (List(after) is not { } page)
                continue;
            var deletion = page.Settle(Delete(page.Keys, sent));
            Incomplete += deletion.Deleted < page.Keys.Count ? 1 : 0;
            for (var open = deletion.Unconfirmed; open.Count > 0;)
                open = LeftOf(open, Delete(open, null));
            if (deletion.HasFailed)
                continue;
            after = deletion.Next;
            if (after is null)
                return;
        }
    }

    private static Key[] LeftOf(IReadOnlyList<Key> keys, IReadOnlyList<DeleteOutcome> outcomes) =>
        [.. keys.Where((_, index) => outcomes[index] != DeleteOutcome.Deleted)];

    private static DeleteOutcome OutcomeOf(ClientReply reply) => reply switch
    {
        Written => DeleteOutcome.Deleted,
        NotEnoughReplicas { OutcomeUnknown: true } => DeleteOutcome.Unknown,
        _ => DeleteOutcome.NotApplied,
    };

    private PrefixPage? List(Key? after)
    {
        Pause();
        var keys = new List<Key>();
        var reply = Await(ring.Ask(ring.Machines[0].Listener.Routes.Read(Api.DeletePrefix(prefix, after, limit))));
        while (reply is RangeChunk chunk)
        {
            keys.AddRange(chunk.Entries.Select(entry => entry.Key));
            if (chunk.IsLast)
                return new PrefixPage(keys, chunk.Next);
            reply = Await(ring.Ask(NextChunk.Instance, chunk.Stream));
        }

        return null;
    }

    private DeleteOutcome[] Delete(IReadOnlyList<Key> keys, Action? meanwhile)
    {
        if (keys.Count == 0)
            return [];
        Pause();
        var replies =
            BatchCollector.Ask(ring.Machines[0], keys.Select(key => new DeleteEntity(key, Majority, Timeout)));
        meanwhile?.Invoke();
        var outcomes = Array.ConvertAll(replies, reply => OutcomeOf(Await(reply)));
        Deleted += outcomes.Count(outcome => outcome == DeleteOutcome.Deleted);
        return outcomes;
    }

    private void Pause()
    {
        Assert.True(++_requests < MaxRequests, "the deletion does not end");
        ring.World.RunFor(TimeSpan.FromMilliseconds(250));
    }

    private ClientReply Await(Task<ClientReply> reply)
    {
        ring.Await(() => reply.IsCompleted, "a request is not answered");
        return reply.Result;
    }
}
