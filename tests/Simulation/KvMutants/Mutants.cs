using KvMutants.Table;

namespace KvMutants;

/// <summary>All seeded bugs.</summary>
internal static class Mutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        .. WriteMutants.All, .. ReadMutants.All, .. ReplicaMutants.All, .. StorageMutants.All, .. ClockMutants.All,
        .. LookupMutants.All,
        .. PostgresMutants.All,
        .. MoveMutants.All, .. RepairMutants.All, .. ExpiryMutants.All, .. OperatorMutants.All, .. WatchMutants.All,
        .. PromiseMutants.All, .. BallotMutants.All, .. IncrementMutants.All, .. ProgressMutants.All,
        .. ZoneMutants.All, .. BatchMutants.All, .. ListingMutants.All, .. GroupMutants.All, .. ForwardMutants.All,
        .. TransactionMutants.All, .. OutcomeMutants.All, .. ViewMutants.All, .. VetoMutants.All,
        .. EarlyPrepareMutants.All,
        .. HealthMutants.All, .. OverloadMutants.All, .. VerdictMutants.All, .. CopyMutants.All,
        .. LeaseMutants.All, .. LedgerMutants.All, .. EvidenceMutants.All, .. BlindSpotMutants.All,
        .. BackupMutants.All,
    ];

    public static Mutant Named(string name) => All.Single(mutant => mutant.Name == name);
}
