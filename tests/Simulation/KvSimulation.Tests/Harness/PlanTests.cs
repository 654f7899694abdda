namespace KvSimulation.Tests.Harness;

public sealed class PlanTests
{
    [Fact]
    public void The_same_options_make_the_same_plan()
    {
        var options = new RunOptions { Seed = 7 };

        Assert.Equal(Lines(Plan.Of(options)), Lines(Plan.Of(options)));
        Assert.NotEqual(Lines(Plan.Of(options)), Lines(Plan.Of(options with { Seed = 8 })));
    }

    [Fact]
    public void What_goes_wrong_does_not_change_what_the_clients_want()
    {
        var options = new RunOptions { Seed = 7 };
        var quiet = Plan.Of(options with { Faults = FaultKinds.None });

        Assert.Empty(quiet.Faults);
        Assert.Equal(quiet.Operations, Plan.Of(options).Operations);
    }

    [Theory]
    [InlineData(nameof(FaultKinds.Crash))]
    [InlineData(nameof(FaultKinds.Power))]
    [InlineData(nameof(FaultKinds.Pause))]
    [InlineData(nameof(FaultKinds.Partition))]
    [InlineData(nameof(FaultKinds.Network))]
    [InlineData(nameof(FaultKinds.Clock))]
    [InlineData(nameof(FaultKinds.Disk))]
    [InlineData(nameof(FaultKinds.Stop))]
    [InlineData(nameof(FaultKinds.Rolling))]
    [InlineData(nameof(FaultKinds.Congestion))]
    [InlineData(nameof(FaultKinds.Ring))]
    [InlineData(nameof(FaultKinds.FarClock))]
    [InlineData(nameof(FaultKinds.Lag))]
    [InlineData(nameof(FaultKinds.Doubt))]
    public void Only_what_was_asked_for_goes_wrong(string name)
    {
        var kind = Enum.Parse<FaultKinds>(name);
        var faults = Plan.Of(new RunOptions { Seed = 3, Faults = kind, Length = TimeSpan.FromMinutes(5) }).Faults;

        Assert.NotEmpty(faults);
        Assert.All(faults, planned => Assert.Equal(kind, planned.Fault.Kind));
    }

    [Theory]
    [InlineData(nameof(FaultKinds.NewDisks), 1)]
    [InlineData(nameof(FaultKinds.Folder), 3)]
    [InlineData(nameof(FaultKinds.Rollback), 1)]
    [InlineData(nameof(FaultKinds.Copies), 3)]
    [InlineData(nameof(FaultKinds.Disaster), 2)]
    public void Each_routine_is_drawn_with_its_kind_where_members_change(string name, int steps)
    {
        var kind = Enum.Parse<FaultKinds>(name);
        var options = MemberProfile.Of(3) with { Faults = kind, Length = TimeSpan.FromMinutes(5) };
        var changes = Plan.Of(options).Faults.Select(planned => Assert.IsType<MemberChange>(planned.Fault)).ToList();

        Assert.All(changes, change => Assert.Equal(kind, change.Kind));
        Assert.Equal(steps, changes.DistinctBy(change => change.Step).Count());
        Assert.Empty(Plan.Of(options with { Members = null }).Faults);
    }

    [Fact]
    public void Gradual_faults_leave_the_sudden_ones_as_they_are()
    {
        var options = new RunOptions { Seed = 7 };

        var all = Plan.Of(options);
        var sudden = all.Elements.Where(element =>
            element is not PlannedFault planned || FaultKinds.Sudden.HasFlag(planned.Fault.Kind));

        Assert.NotEqual(all.Elements.Count, sudden.Count());
        Assert.Equal(
            Lines(all with { Elements = [.. sudden] }), Lines(Plan.Of(options with { Faults = FaultKinds.Sudden })));
    }

    [Fact]
    public void Batches_only_add_operations_and_have_each_key_once()
    {
        var options = new RunOptions { Seed = 7, Conditions = ConditionUse.Mixed };
        var (plain, batched) = (Plan.Of(options), Plan.Of(options with { HasBatches = true }));
        var batches = PlannedBatch.Gather([.. batched.Requests]).OfType<PlannedBatch>().ToList();

        Assert.Empty(plain.Operations.Except(batched.Operations.Select(one => one with { Batch = null })));
        Assert.Equal(plain.Faults.Select(fault => $"{fault}"), batched.Faults.Select(fault => $"{fault}"));
        Assert.Distinct(batched.Elements.Select(element => element.Number));
        Assert.NotEmpty(batches);
        Assert.All(batches, batch => Assert.Distinct(batch.Operations.Select(one => one.Key)));
    }

    [Fact]
    public void What_a_shrinker_leaves_of_a_batch_is_still_one_batch()
    {
        var plan = Plan.Of(new RunOptions { Seed = 7, HasBatches = true });
        var whole = PlannedBatch.Gather([.. plan.Requests]).OfType<PlannedBatch>().MaxBy(one => one.Operations.Count)!;
        var rest = whole.Operations.Where(one => one.Number != one.Batch).Skip(1).ToList();

        Assert.Equal(rest, Assert.IsType<PlannedBatch>(Assert.Single(PlannedBatch.Gather(rest))).Operations);
    }

    [Fact]
    public void A_node_alone_has_no_network_that_could_be_bad()
    {
        const FaultKinds OfLinks = FaultKinds.Partition | FaultKinds.Network | FaultKinds.Congestion;

        Assert.Empty(Plan.Of(new RunOptions { Seed = 3, Nodes = 1, Faults = OfLinks }).Faults);
    }

    [Fact]
    public void Names_are_unique_and_everything_lies_within_the_time()
    {
        var options = new RunOptions { Seed = 11, Length = TimeSpan.FromMinutes(2) };
        var elements = Plan.Of(options).Elements;

        Assert.Equal(elements.Count, elements.Select(element => element.Number).Distinct().Count());
        Assert.All(elements, element => Assert.InRange(element.At, TimeSpan.Zero, options.Length));
        Assert.Equal(elements.OrderBy(element => element.At), elements);
    }

    [Fact]
    public void Keys_of_conditional_writes_have_only_quorum_requests()
    {
        var plan = Plan.Of(
            new RunOptions { Seed = 5, Conditions = ConditionUse.Mixed, Length = TimeSpan.FromMinutes(5) });
        var writes = plan.Operations.Where(operation => operation.Condition != PlannedCondition.None).ToList();
        var keys = writes.Select(write => write.Key).ToHashSet();

        Assert.Equal(ConditionPlanner.Keys, keys.Order(StringComparer.Ordinal));
        Assert.All(plan.Operations.Where(one => keys.Contains(one.Key)), one => Assert.True(one.Quorum.IsMajority));
    }

    [Fact]
    public void Each_seed_has_a_profile_of_its_own()
    {
        var profiles = Enumerable.Range(1, 100).Select(seed => Profile.Of((ulong)seed)).ToList();

        Assert.Equal([1, 3, 5], profiles.Select(profile => profile.Nodes).Distinct().Order());
        Assert.Equal([1, 2, 3], profiles.Select(profile => profile.HotKeys).Distinct().Order());
        Assert.Equal(Enum.GetValues<ConditionUse>(), profiles.Select(one => one.Conditions).Distinct().Order());
        Assert.Equal(profiles[6].Describe(), Profile.Of(7).Describe());
        Assert.All(profiles, profile => Assert.InRange(profile.Clients * profile.Rate, 12, 36));
    }

    private static IEnumerable<string> Lines(Plan plan) => plan.Elements.Select(element => element.ToString());
}
