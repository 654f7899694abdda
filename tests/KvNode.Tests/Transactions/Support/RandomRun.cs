using KvHistory.Transactions;
using KvMessages;

namespace KvNode.Tests.Transactions;

/// <summary>
/// Random calls on three keys, whose steps interleave at random. Steps fail, procedures stall until all others have
/// ended, nodes are wrongly taken for dead, and commits are finished for coordinators that are still at work.
/// </summary>
internal sealed class RandomRun(int seed)
{
    private const int Calls = 24;
    private const int AtOnce = 4;

    private static readonly Key[] Keys = [Key.Of("a"), Key.Of("b"), Key.Of("c")];

    private readonly Random _random = new(seed);
    private readonly double _faults = seed % 3 * 0.03;
    private readonly RegisterRing _ring = new();
    private readonly List<Procedure> _running = [];
    private readonly List<Procedure> _stalled = [];
    private readonly Dictionary<Procedure, RandomCall> _unanswered = [];
    private readonly List<RecordedCall> _history = [];
    private long _tick;
    private int _values;

    /// <returns>All calls. The last one has read all keys, without faults.</returns>
    public IReadOnlyList<RecordedCall> Run()
    {
        for (var begun = 0; begun < Calls || _running.Count > 0;)
        {
            if (begun < Calls && _running.Count < AtOnce)
            {
                BeginAny();
                begun++;
            }

            MoveOn(_faults);
            Disturb();
        }

        _running.AddRange(_stalled);
        Drain(_faults);
        TransactionOperation[] audit = [.. Keys.Select(key => new TransactionOperation(TransactionVerb.Get, key))];
        Begin(new RandomCall(audit, isAlone: false, ++_tick), RegisterNode.Patience);
        Drain(faults: 0);
        return _history;
    }

    private void Drain(double faults)
    {
        while (_running.Count > 0)
            MoveOn(faults);
    }

    private void MoveOn(double faults)
    {
        var procedure = AnyOf(_running);
        procedure.MoveOn(_random, faults);
        if (procedure.Reply is { } reply && _unanswered.Remove(procedure, out var call))
            _history.Add(call.Record(reply, ++_tick));
        if (procedure.HasEnded)
            _running.Remove(procedure);
    }

    private void Disturb()
    {
        switch (_random.Next(100))
        {
            case 0 when _running.Count > 0:
                _stalled.Add(_running[0]);
                _running.RemoveAt(0);
                break;
            case 1:
                AnyOf(_ring.Nodes).IsDown ^= true;
                break;
            case 2 or 3 or 4:
                _ring.Nodes[0].Recover().Finish();
                break;
        }
    }

    private void BeginAny()
    {
        var isAlone = _random.Next(3) == 0;
        var keys = Keys.OrderBy(_ => _random.Next()).Take(isAlone ? 1 : _random.Next(2, 4));
        var call = new RandomCall([.. keys.Select(key => AnyOperation(key, isAlone))], isAlone, ++_tick);
        Begin(call, TimeSpan.FromMilliseconds(_random.Next(2) == 0 ? 50 : 500));
    }

    private void Begin(RandomCall call, TimeSpan timeout)
    {
        _running.Add(AnyOf(_ring.Nodes).Send(call.ToRequest(timeout)));
        _unanswered.Add(_running[^1], call);
    }

    /// <summary>A condition is on the key's present row, so that it often holds.</summary>
    private TransactionOperation AnyOperation(Key key, bool isAlone)
    {
        var put = new TransactionOperation(TransactionVerb.Put, key) { Value = Texts.Bytes($"{++_values}") };
        return _random.Next(6) switch
        {
            0 or 1 => new TransactionOperation(TransactionVerb.Get, key),
            2 => new TransactionOperation(TransactionVerb.Delete, key),
            3 or 4 => put,
            _ when !isAlone && _ring.Row(key) is { Value.IsEmpty: false } row => put with { IfValue = row.Value },
            _ => put with { Condition = Condition.Absent },
        };
    }

    private T AnyOf<T>(IReadOnlyList<T> items) => items[_random.Next(items.Count)];
}
