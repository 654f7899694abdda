using System.Text;
using KvHistory;
using KvHistory.Transactions;
using KvSimulation.Clients;
using KvSimulation.Plans;

namespace KvSimulation.Transactions;

/// <summary>Between a transaction that a client wants and knows, and the messages of the store.</summary>
/// <param name="parts">One for each of the planned steps.</param>
internal sealed class OpenTransaction(
    SimulationWorld world, Cluster cluster, RunOptions options, PlannedTransaction planned,
    IReadOnlyList<KeyPart> parts)
{
    /// <param name="done">Called exactly once, later; with nothing when nobody could be asked.</param>
    public void Begin(Action<RecordedCall?> done)
    {
        if (cluster.Choose(planned, usesDefaults: true) is not { } machine)
        {
            world.After(cluster.Way(), () => done(null));
            return;
        }

        cluster.Progress.Transactions.Level.Look(world.Now);
        var record = Recorder(machine);
        new OpenRequest(world, cluster, machine, reply => done(record(reply))) { Given = RequireSettled }
            .Ask(Api.Transaction(parts.Zip(planned.Steps, OperationOf), planned.Timeout), planned.Patience);
    }

    private ApiOperation OperationOf(KeyPart part, PlannedStep step) => new(part.Kind, part.Key)
    {
        Value = Encoding.ASCII.GetBytes(part.Value ?? ""),
        TimeToLive = step.TimeToLive,
        Add = (part.By, part.Min, part.Max),
        Condition = part.Condition,
        IfValue = part.IfValue,
        IsCheck = part.Kind == OperationKind.Get && step.Condition != PlannedCondition.None && planned.Number % 2 == 0,
    };

    /// <summary>Begins with the call; the function makes its line of the history.</summary>
    private Func<ClientReply?, RecordedCall> Recorder(Machine machine)
    {
        var (start, clocks) = (world.Now, cluster.Expiry.ObserveReads(machine));
        var expiries = planned.Steps.Select(step => step.TimeToLive is { } life
            ? cluster.Expiry.ObservePut(machine, (long)life.TotalMilliseconds)
            : null).ToList();
        return reply =>
        {
            var answer = AnswerOf(machine.Number, reply);
            // The target of a forward may still stamp a value after the origin has given up on it.
            var stamped = answer.Outcome == Outcome.Unknown && Forwards.TargetIn(answer.Reason, cluster) is not null
                ? answer with { Status = null }
                : answer;
            var call = new RecordedCall
            {
                Client = planned.Client,
                Node = machine.Number,
                Parts = [.. expiries.Select((expiry, index) => PartOf(index, expiry?.Invoke(stamped), reply))],
                Outcome = answer.Outcome!.Value,
                Start = start.Ticks,
                End = world.Ticks,
                Status = answer.Status,
                Clocks = clocks(start),
            };
            cluster.Progress.Transactions.Observe(planned, call, answer.Reason);
            return call;
        };
    }

    private static Answer AnswerOf(int node, ClientReply? reply) => reply switch
    {
        null => new Answer(node, Outcome.Unknown),
        Committed => new Answer(node, Outcome.Acknowledged),
        TransactionRefused => new Answer(node, Outcome.Refused) { Status = 412 },
        TransactionNotAdded refused => ClientCalls.AnswerOf(node, refused.Refusal),
        _ => ClientCalls.AnswerOf(node, reply),
    };

    /// <param name="expiry">Has the bounds of a time to live.</param>
    private KeyPart PartOf(int index, Answer? expiry, ClientReply? reply)
    {
        var part = parts[index] with { ExpiresAt = expiry?.ExpiresAt, ExpirySlack = expiry?.ExpirySlack ?? 0 };
        if (reply is TransactionRefused refusal && refusal.Operation == index)
            return part with { HasFailed = true, Tag = refusal.Tag?.Value };
        if (reply is TransactionNotAdded stopped && stopped.Operation == index)
            return part with { HasFailed = true, IsNotAdded = true, Value = AnswerOf(node: 0, reply).Value };
        if (reply is not Committed committed || committed.Results[index] is not { } entry)
            return part;
        part = part with { Tag = committed.Untagged.Contains(index) ? null : entry.Tag.Value };
        return part.Kind switch
        {
            OperationKind.Add => part with { Value = ClientCalls.ItemOf(entry).Value, SumExpiresAt = entry.ExpiresAt },
            OperationKind.Get => part with { Value = ClientCalls.ItemOf(entry).Value, ExpiresAt = entry.ExpiresAt },
            _ => part,
        };
    }

    /// <summary>
    /// Where members change, it is not known which disks count at this moment. With <c>async</c> durability, the disks
    /// need not have an acknowledged write yet.
    /// </summary>
    private void RequireSettled(ClientReply reply)
    {
        if (reply is not Committed committed || options.Members is not null || options.HasAsyncDurability
            || !planned.Writes)
            return;
        var rows = new DurableRows(cluster, key => cluster.ReplicasOf(key, options.Copies));
        cluster.Reached.Add("transaction: settled before its answer");
        foreach (var (index, result) in committed.Results.Index().Where(one => parts[one.Index].IsWrite))
        {
            // A later member of the group has written this key's entry, and may have deleted it.
            var written = committed.Untagged.Contains(index) ? Entry.Tombstone(result!.Key, result.Tag) : result!;
            if (rows.IsUnsettled(written))
                cluster.Answers.Object($"{written.Key}: a majority still has the intent of the answered {planned}");
        }
    }
}
