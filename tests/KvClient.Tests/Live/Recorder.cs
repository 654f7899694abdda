using System.Collections.Concurrent;
using KvHistory;

namespace Akka.Kv.Client.Tests.Live;

/// <summary>Calls the client at random, and notes only what its callers are told. Retries stay hidden.</summary>
internal sealed class Recorder(KvClient kv, string prefix, int keys)
{
    private static readonly OperationKind[] Kinds =
        [OperationKind.Get, OperationKind.Get, OperationKind.Put, OperationKind.Put, OperationKind.Delete];

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly ConcurrentQueue<Operation> _history = new();

    public IReadOnlyCollection<Operation> History => _history;

    public async Task Run(int caller, CancellationToken stop)
    {
        var random = new Random(caller);
        var seen = new Dictionary<string, ulong>();
        for (var turn = 0; !stop.IsCancellationRequested; turn++)
        {
            var key = $"{prefix}{random.Next(keys)}";
            var kind = Kinds[random.Next(Kinds.Length)];
            var expected = seen.TryGetValue(key, out var tag) ? Precondition.Match(tag) : Precondition.Absent;
            var done = await Call(new()
            {
                Client = caller,
                Node = 0,
                Kind = kind,
                Key = key,
                Value = kind == OperationKind.Put ? $"{caller}.{turn}" : null,
                Condition = kind != OperationKind.Get && random.Next(2) == 0 ? expected : null,
                Ack = 2,
                From = 3,
                Outcome = Outcome.Acknowledged,
                Start = _clock.Elapsed.Ticks,
                End = 0,
            }, inBatch: random.Next(4) == 0);
            _history.Enqueue(done with { End = _clock.Elapsed.Ticks });
            if (done is { Version: { } version, Kind: not OperationKind.Delete })
                seen[key] = version;
            else
                seen.Remove(key);
        }
    }

    private async Task<Operation> Call(Operation call, bool inBatch)
    {
        var condition = call.Condition is null ? null
            : call.Condition.Tag is { } tag ? KvCondition.Version(new(tag))
            : KvCondition.Absent;
        KvResult result;
        try
        {
            result = await (inBatch ? InBatch(call, condition) : Alone(call, condition));
        }
        catch (KvException e) when (e is not KvRefusedException)
        {
            result = new(call.Key, e is KvOutcomeUnknownException ? KvOutcome.Unknown : KvOutcome.Failed);
        }

        call = call with { Version = result.Version?.Value, Value = call.Value ?? result.Entry?.AsText() };
        return result.Outcome switch
        {
            KvOutcome.ConditionFailed => call with { Outcome = Outcome.Refused, Status = 412 },
            KvOutcome.Failed => call with { Outcome = Outcome.Refused },
            KvOutcome.Unknown => call with { Outcome = Outcome.Unknown },
            _ => call,
        };
    }

    private async Task<KvResult> InBatch(Operation call, KvCondition? condition)
    {
        var operation = call.Kind switch
        {
            OperationKind.Get => KvOperation.Get(call.Key),
            OperationKind.Put => KvOperation.Put(call.Key, call.Value!, condition: condition),
            _ => KvOperation.Delete(call.Key, condition),
        };
        return (await kv.BatchAsync([operation]))[0];
    }

    private async Task<KvResult> Alone(Operation call, KvCondition? condition)
    {
        var succeeded = new KvResult(call.Key, KvOutcome.Succeeded);
        switch (call.Kind, condition)
        {
            case (OperationKind.Get, _):
                var entry = await kv.GetAsync(call.Key);
                return succeeded with { Entry = entry, Version = entry?.Version };
            case (OperationKind.Put, null):
                return succeeded with { Version = await kv.PutAsync(call.Key, call.Value!) };
            case (OperationKind.Delete, null):
                await kv.DeleteAsync(call.Key);
                return succeeded;
            default:
                var (isApplied, version) = await (call.Value is null
                    ? kv.TryDeleteAsync(call.Key, condition!)
                    : kv.TryPutAsync(call.Key, call.Value, condition!));
                return new(call.Key, isApplied ? KvOutcome.Succeeded : KvOutcome.ConditionFailed) { Version = version };
        }
    }
}
