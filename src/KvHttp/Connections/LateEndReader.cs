using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using KvPlatform.Loops;

namespace KvHttp.Connections;

/// <summary>
/// Reports the end of the input only after the caller has examined all earlier bytes. Kestrel's body readers treat the
/// end as a disconnect, even when the whole body arrived with it. It also keeps a request for the loop's next turn if
/// it is there already when the last one is answered, or a client that pipelines requests could keep the loop.
/// </summary>
internal sealed class LateEndReader(PipeReader inner, ConnectionSlot slot) : PipeReader
{
    private NextTurn<ReadResult>? _nextTurn;

    /// <summary>True when the caller has examined all bytes of the last read.</summary>
    private bool _wantsMore = true;

    /// <summary>True when unconsumed bytes remain: the next request, if this one is complete.</summary>
    public bool HasRest { get; private set; }

    /// <summary>The bytes of the read that the caller is examining; empty between reads.</summary>
    public ReadOnlySequence<byte> Current { get; private set; }

    public override bool TryRead(out ReadResult result)
    {
        if (!inner.TryRead(out result))
            return false;
        result = Seen(result);
        return true;
    }

    public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        var read = inner.ReadAsync(cancellationToken);
        if (!read.IsCompletedSuccessfully)
            return WaitAsync(read);
        var seen = Seen(read.Result);
        return !slot.IsBusy && Loop.Current is { } loop ? (_nextTurn ??= new()).Yield(loop, seen) : new(seen);
    }

    public override void AdvanceTo(SequencePosition consumed)
    {
        AdvanceTo(consumed, consumed);
    }

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        _wantsMore = examined.Equals(Current.End);
        HasRest = !consumed.Equals(Current.End);
        Current = default;
        inner.AdvanceTo(consumed, examined);
    }

    public override void CancelPendingRead() => inner.CancelPendingRead();

    public override void Complete(Exception? exception = null) => inner.Complete(exception);

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<ReadResult> WaitAsync(ValueTask<ReadResult> read) => Seen(await read);

    private ReadResult Seen(ReadResult result)
    {
        Current = result.Buffer;
        return result.IsCompleted && !result.Buffer.IsEmpty && !_wantsMore
            ? new ReadResult(result.Buffer, result.IsCanceled, isCompleted: false)
            : result;
    }
}
