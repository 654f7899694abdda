using KvMessages.Sampling;

namespace KvHttp.Load;

/// <summary>What a request takes of a <see cref="FairWindow"/>.</summary>
/// <param name="Cost">The bytes of its values, and a <see cref="Unit"/> for each step.</param>
/// <param name="Requests">How many requests it may have open at one replica.</param>
/// <param name="Trips">How often in a row it waits for the replicas.</param>
internal readonly record struct Work(long Cost, int Requests = 1, int Trips = 1)
{
    /// <inheritdoc cref="LoadCounts.Unit"/>
    public const int Unit = LoadCounts.Unit;

    /// <summary>What a page or a chunk costs besides its bytes.</summary>
    public const int Scan = 8 * Unit;

    /// <summary>Its reads and its ballots for the intents, the decision and the values.</summary>
    private const int TransactionTrips = 8;

    /// <summary>It may wait for other requests of its keys.</summary>
    public bool HasBallots { get; init; }

    /// <summary>A transaction that writes.</summary>
    public bool IsTransaction { get; init; }

    /// <summary>A batch can make do with less, by running fewer operations at once.</summary>
    public bool IsDivisible { get; init; }

    /// <summary>A scan that has memory already. It does not queue behind those that may wait for that memory.</summary>
    public bool HoldsMemory { get; init; }

    public Target Target { get; init; }

    /// <summary>The limit of this kind of work; null = it has none of its own.</summary>
    public Ceiling? Ceiling { get; init; }

    /// <summary>The permits of the <see cref="Ceiling"/> that each of the <see cref="Requests"/> takes.</summary>
    public int Weight { get; init; } = 1;

    public int Permits => Ceiling is null ? 0 : Requests * Weight;

    public bool LacksPermits => Ceiling?.CanSpare(Permits, HoldsMemory) == false;

    public bool IsLarge => Cost > 2 * Unit + MemoryBudget.SmallValue;

    /// <param name="size">The bytes that the answer is expected to have.</param>
    public static Work OfRead(long size) => new(Unit + size);

    /// <summary>A page is fetched in more than one part.</summary>
    /// <param name="size">The most bytes that the scan may read.</param>
    public static Work OfScan(RangeEntities request, long size, Ceiling ceiling) =>
        new(Scan + size, Trips: 2) { Target = Target.Of(request), Ceiling = ceiling };

    /// <summary>A ballot has two phases, and a large value first asks for the key's version.</summary>
    public static Work OfWrite(int size, bool needsBallot) => needsBallot
        ? new(2 * Unit + size, Trips: 2) { HasBallots = true }
        : new(Unit + size, Trips: size > MemoryBudget.SmallValue ? 2 : 1);

    /// <summary>Each written key takes two ballots with its value, but one after the other.</summary>
    public static Work Of(TransactionRequest request) => new(
        request.Operations.Sum(operation => CostInTransaction(operation.Writes, operation.Value.Length)),
        request.Operations.Sum(operation => operation.Writes ? 2 : 1) + (request.Writes ? 2 : 0),
        request.Writes ? TransactionTrips : 2)
    {
        HasBallots = true,
        IsTransaction = request.Writes,
    };

    public static long CostInTransaction(bool writes, int size) => writes ? 2L * (Unit + size) : Unit;
}
