namespace KvMutants.Table;

/// <summary>Bugs in forwarding a transaction to the node where its rivals meet.</summary>
internal static class ForwardMutants
{
    private const string Folder = "src/KvNode/Transactions/Forwarding/";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "lost-forward-repeated",
            "The origin runs a writing transaction whose answer is lost",
            new Edit(Folder + "ForwardRules.cs", "null => !request.Writes,", "null => true,"))
        {
            Test = "ForwardRulesTests.The_origin_runs_only_what_cannot_have_written",
        },
        new(
            "forward-taken-twice",
            "A target runs each copy of a forward that the network has duplicated",
            new Edit(Folder + "Arrivals.cs", "forward.Number <= highest", "forward.Number < highest"))
        {
            Test = "ArrivalsTests.Only_the_first_copy_of_a_forward_counts_in_any_order",
        },
        new(
            "slow-target-chosen",
            "Rivals meet on the first owner, however slow it is",
            new Edit(Folder + "ForwardRules.cs", "(2 * quickest) + Jitter", "(2 * quickest) + (1000 * Jitter)"))
        {
            Test = "ForwardRulesTests.All_nodes_pass_over_one_that_is_much_slower_than_another",
        },
    ];
}
