using KvHistory.Transactions;
using KvMessages;
using KvNode.Ballots;

namespace KvNode.Tests.Transactions;

/// <summary>
/// Random calls on three keys, whose steps interleave at random. Transactions arrive in crowds with different timeouts.
/// Steps fail or are slow, procedures stall until all others have ended, nodes are wrongly taken for dead, and commits
/// are finished for coordinators that are still at work.
/// </summary>
internal sealed class RandomRun(int seed)
{
    private const int Calls = 24;
    private const int AtOnce = 4;

    private static readonly Key[] Keys = [Key.Of("a"), Key.Of("b"), Key.Of("c")];
    private static readonly int[] Milliseconds = [50, 400, 500, 1000];

    private readonly Random _random = new(seed);
    private readonly double _faults = seed % 3 * 0.03;
    private readonly RegisterRing _ring = new();
    private readonly List<Procedure> _running = [];
    private readonly List<Procedure> _stalled = [];
    private readonly List<(RandomCall Call, Func<ClientReply?> Reply)> _unanswered = [];
    private readonly List<Crowd> _crowds = [];
    private readonly List<RecordedCall> _history = [];
    private long _tick;
    private int _values;

    /// <summary>How many groups had several transactions.</summary>
    public int SharedGroups => _crowds.Sum(crowd => crowd.Sizes.Count(size => size > 1));

    /// <summary>How many groups had a pivot.</summary>
    public int Pivots => _crowds.Sum(crowd => crowd.Pivots);

    /// <returns>All calls. The last one has read all keys, without faults.</returns>
    public IReadOnlyList<RecordedCall> Run()
    {
        if (seed % 2 == 0)
            _ring.CopyOf = key => new LocalCopy(_ring.Row(key), IsInStep: true);
        for (var begun = 0; begun < Calls || _running.Count > 0;)
        {
            if (begun < Calls && _running.Count < AtOnce)
                begun += _random.Next(3) == 0 ? BeginPlain() : BeginCrowd(_random.Next(1, 4));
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
        foreach (var answered in _unanswered.FindAll(one => one.Reply() is not null))
        {
            _unanswered.Remove(answered);
            _history.Add(answered.Call.Record(answered.Reply()!, ++_tick));
        }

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

    /// <returns>The number of calls.</returns>
    private int BeginPlain()
    {
        Begin(new RandomCall([AnyOperation(AnyOf(Keys), isAlone: true)], isAlone: true, ++_tick), AnyTimeout());
        return 1;
    }

    /// <returns>The number of calls.</returns>
    private int BeginCrowd(int size)
    {
        var crowd = new Crowd(AnyOf(_ring.Nodes));
        foreach (var index in Enumerable.Range(0, size))
        {
            var keys = Keys.OrderBy(_ => _random.Next()).Take(_random.Next(1, 4));
            var call = new RandomCall([.. keys.Select(key => AnyOperation(key, false))], isAlone: false, ++_tick);
            crowd.With((TransactionRequest)call.ToRequest(AnyTimeout()));
            _unanswered.Add((call, () => crowd.Replies[index]));
        }

        _crowds.Add(crowd);
        _running.Add(crowd.Start());
        return size;
    }

    private void Begin(RandomCall call, TimeSpan timeout)
    {
        var procedure = AnyOf(_ring.Nodes).Send(call.ToRequest(timeout));
        _running.Add(procedure);
        _unanswered.Add((call, () => procedure.Reply));
    }

    private TimeSpan AnyTimeout() => TimeSpan.FromMilliseconds(AnyOf(Milliseconds));

    /// <summary>A condition is on the key's present row, so that it often holds.</summary>
    private TransactionOperation AnyOperation(Key key, bool isAlone)
    {
        var put = new TransactionOperation(TransactionVerb.Put, key) { Value = Texts.Bytes($"{++_values}000") };
        return _random.Next(isAlone ? 6 : 9) switch
        {
            >= 6 => new TransactionOperation(TransactionVerb.Add, key) { By = ++_values },
            0 or 1 => new TransactionOperation(TransactionVerb.Get, key),
            2 => new TransactionOperation(TransactionVerb.Delete, key),
            3 or 4 => put,
            _ when !isAlone && _ring.Row(key) is { Value.IsEmpty: false } row => put with { IfValue = row.Value },
            _ => put with { Condition = Condition.Absent },
        };
    }

    private T AnyOf<T>(IReadOnlyList<T> items) => items[_random.Next(items.Count)];
}
