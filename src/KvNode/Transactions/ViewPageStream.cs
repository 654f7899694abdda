using KvNode.Requests;
using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>
/// Sends a <see cref="ViewPage"/> as the chunks of a range. Reading the page takes several scans, so meanwhile it sends
/// empty chunks, which keep the reader from timing out.
/// </summary>
internal sealed class ViewPageStream(TransactionContext transactions, RangeEntities request, IActorRef replyTo)
    : UntypedActor, IWithTimers
{
    /// <summary>Null while the reader has yet to ask for the next chunk.</summary>
    private IActorRef? _asker = replyTo;

    private ClientReply? _page;

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(TransactionContext transactions, RangeEntities request, IActorRef replyTo) =>
        Akka.Actor.Props.Create(() => new ViewPageStream(transactions, request, replyTo));

    protected override void PreStart()
    {
        var self = Self;
        transactions.Run(request, async host =>
        {
            try
            {
                self.Tell(new Read(await new ViewPage(request, request.Listing!.View!.Value, host).ReadAsync()), self);
            }
            catch
            {
                // The procedure's actor reports the exception.
                self.Tell(EndRange.Instance, self);
                throw;
            }
        });
        Timers.StartSingleTimer(nameof(Deadline), Deadline.Passed, (request.FirstTimeout ?? request.Timeout) / 2);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Read read:
                _page = read.Page;
                break;
            case NextChunk:
                _asker = Sender;
                Timers.StartSingleTimer(nameof(Deadline), Deadline.Passed, request.Timeout / 2);
                break;
            case Deadline when _asker is not null:
                _asker.Tell(new RangeChunk([], IsLast: false, Self, 0, 0), Self);
                _asker = null;
                Timers.StartSingleTimer(nameof(Deadline), EndRange.Instance, transactions.Ranges.Settings.IdleTimeout);
                break;
            case EndRange:
                Context.Stop(Self);
                break;
            default:
                Unhandled(message);
                break;
        }

        if (_page is null || _asker is null)
            return;
        _asker.Tell(_page, Self);
        Context.Stop(Self);
    }

    private sealed record Read(ClientReply Page);
}
