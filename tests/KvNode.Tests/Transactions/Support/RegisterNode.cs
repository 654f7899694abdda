using KvMessages;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>A node of a <see cref="RegisterRing"/>, which begins procedures. It is a replica of every key.</summary>
internal sealed class RegisterNode(RegisterRing ring, int ordinal)
{
    /// <summary>The timeout of a chore, and the usual one of a request.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly CommitRecovery _recovery = new();

    public RegisterRing Ring => ring;

    public SlotPool Slots { get; private set; } = new(ordinal);

    /// <summary>What the others believe. Its procedures go on all the same if a test moves them.</summary>
    public bool IsDown { get; set; }

    /// <summary>The keys whose majority it cannot reach. Their steps fail, but scans do not.</summary>
    public Func<Key, bool> Misses { get; set; } = _ => false;

    /// <summary>What its requests have left to the background, with the timeout.</summary>
    public Dictionary<Intent, TimeSpan> LeftToAbort { get; } = [];

    /// <inheritdoc cref="IProcedureHost.LastViews"/>
    public Entry? LastViews { get; set; }

    public void Restart() => Slots = new SlotPool(ordinal);

    public Procedure Transact(params TransactionOperation[] operations) =>
        Send(new TransactionRequest(operations, RegisterRing.Majority, Patience));

    public Procedure Send(ClientRequest request) => request is TransactionRequest transaction
        ? new Crowd(this).With(transaction).Start()
        : new Procedure(this, async (host, answer) => answer(await ServeAsync(request, host)));

    /// <summary>One round of looking for commits that stay.</summary>
    public Procedure Recover() => new(this, (host, _) => _recovery.RunAsync(new Registers(host, host.Now + Patience)));

    public Procedure SweepImages() => new(this, (host, _) => ImageSweep.RunAsync(host, Patience));

    private static async Task<ClientReply> ServeAsync(ClientRequest request, IProcedureHost host)
    {
        var registers = new Registers(host, host.Now + request.Timeout);
        if (request is ViewRequest view)
            return await new Views(registers).RunAsync(view);
        if (request is RangeEntities { Listing.View: { } id } range)
            return await new ViewPage(range, id, host).ReadAsync();
        var reply = await host.RunAsync(request);
        return reply switch
        {
            Stored { Entry.Intent: not null } met => await new BlockedRequest(request, registers).RunAsync(met),
            Stored read => read.SeenAt(host.Clock.ExpiryTime),
            _ => reply,
        };
    }
}
