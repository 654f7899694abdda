using KvHttp.Batches;

namespace KvHttp.Transactions;

/// <summary>A transaction has a batch's headers and body limit, but only the default quorum.</summary>
internal sealed class TransactionCheck(HttpSettings settings, LiveRing ring) : BatchCheck(settings, ring)
{
    protected override string Name => "transaction";

    protected override string Remedy => "send a smaller transaction, and compare large values by ifMatch";

    protected override bool CanStream => false;

    public override BatchParser NewParser(EntityOptions common) => new TransactionParser(Settings, Entities, common);

    protected override ProblemDocument Malformed(string detail) => Problems.BadTransaction(detail);

    protected override ProblemDocument? Resolve(in EntityQuery query, out EntityOptions common)
    {
        common = default;
        if (Misplaced(query) is { } misplaced)
            return Problems.BadParameter(misplaced);
        if (Entities.Resolve(Operation.Get, query, out common) is { } problem)
            return problem;
        var unfit = QuorumRule.RequireDefault(
            common.Given, Ring.Copies(), Ring.Nodes(), "a transaction");
        var timeout = query.Timeout == 0 ? Settings.TransactionTimeout : common.Timeout;
        common = common with { Given = default, Timeout = timeout };
        return unfit is null ? null : Problems.BadParameter(unfit);
    }

    private static ParameterError? Misplaced(in EntityQuery query)
    {
        if (query.Ttl != 0)
            return new ParameterError("ttl", "ttl does not apply to a transaction: set it on each put");
        var (name, remedy) = query.IsIncrement
            ? (query.IncrementParameter, "give each add the field by, and any min or max")
            : (query.KeepsExpiry ? "keepExpiry" : null, "omit it");
        return name is null ? null : new ParameterError(name, $"{name} does not apply to a transaction: {remedy}");
    }
}
