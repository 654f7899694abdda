namespace KvMutants.Table;

/// <summary>Bugs in what the operations of a batch share: the asks and the timer.</summary>
internal static class BatchMutants
{
    private const string Coordinator = "src/KvNode/Requests/Batches/BatchCoordinator.cs";
    private const string Ask = "src/KvNode/Requests/Batches/NodeAsk.cs";
    private const string Fence = "src/KvNode/Peers/RingFence.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "batch-replies-matched-in-order",
            "A node's reply is taken for that of the batch's oldest open request",
            new Edit(
                Ask,
                "OnReply(number,",
                "OnReply(Math.Max(0, _calls.FindIndex(call => call is not null)),"))
        {
            HasBatches = true,
            Limit = 5,
        },
        new(
            "batch-deadline-ends-one-operation",
            "A batch's deadline ends only the first of its open operations",
            new Edit(
                Coordinator,
                "Advance(index, scheduled.Message);",
                "Advance(index, scheduled.Message); if (scheduled.Message is Deadline) break;"))
        {
            HasBatches = true,
            Says = "has not answered within",
            Limit = 15,
        },
        new(
            "batch-keeps-late-answers",
            "Answers that arrive while the batch's coordinator is busy are passed on only with the next one",
            new Edit(Ask, "case Ready:", "case Ready: _isCoordinatorReady = true; return; case null:"))
        {
            HasBatches = true,
            IsCalm = true,
            Says = "no progress",
            Limit = 10,
        },
        new(
            "late-batch-write-stamped",
            "A write that was held up after its start gets a version although its client has given up",
            new Edit("src/KvNode/Requests/Writes/IWriteClock.cs", "LatestTime > notAfter", "notAfter < 0"))
        {
            Test = "PlainWriteTests.A_write_gets_no_version_once_its_sender_has_given_up",
        },
        new(
            "list-admitted-by-its-first",
            "A replica that is being refilled counts for a key, since the list's first key may be served",
            new Edit(
                Fence,
                "if (Admit(request, sender) is not { } asker)",
                "if (Admit(list.Items[0].Request, sender) is not { } asker)"))
        {
            Test = "RingFenceTests.Each_request_of_a_list_is_admitted_alone_and_the_admitted_ones_stay_together",
        },
        new(
            "list-answered-past-the-fence",
            "The answers to a list count although the key's replicas have changed",
            new Edit(Fence, "admitted.Add((request, asker));", "admitted.Add((request, sender));"))
        {
            Test = "RingFenceTests.Each_answer_to_a_list_counts_once_and_only_in_the_ring_that_admitted_it",
        },
    ];
}
