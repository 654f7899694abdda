using KvCommands.Copies;
using KvCommands.Tests.Snapshots;

namespace KvCommands.Tests.Copies;

/// <summary>A copy that succeeds has split no transaction of either ring.</summary>
public sealed class CopyTransactionTests : CopyTest
{
    [Theory]
    [InlineData("0000", false)]
    [InlineData("1500", false)]
    [InlineData("2499", true)]
    public async Task A_resumed_copy_names_a_copied_key_that_the_source_has_lost_and_fails(string name, bool overwrites)
    {
        var settings = new CopySettings(overwrites ? ExistingKeys.Overwrite : ExistingKeys.Refuse) { Resume = true };
        await Copy(to: "b/");
        Source.Values.Remove($"a/{name}");
        Source.Values["a/1000+"] = "moved";

        Assert.Contains("1 entry that the source lacks", await Fails(1, Copy(to: "b/", settings: settings)));
        Assert.Contains($"'b/{name}' is in the destination", Said.ToString());

        Target.Values.Remove($"b/{name}");
        await Copy(to: "b/", settings: settings);
        Assert.Equal(Source.Values.Values, Target.Values.Values);
    }

    [Fact]
    public async Task A_copied_key_that_expires_a_moment_after_its_source_is_no_surplus()
    {
        Target.RingTime = Samples.Now;
        (Target.Values["a/gone"], Target.Expiries["a/gone"]) = ("v", Samples.Now.ToUnixTimeMilliseconds() + 500);

        Assert.Equal(Count, (await Copy(settings: new() { Resume = true })).Written);
    }

    [Fact]
    public async Task A_copied_key_whose_newer_value_expires_before_it_is_written_is_a_surplus()
    {
        Target.RingTime = Samples.Now;
        (Target.Values["a/0000"], Source.Expiries["a/0000"]) = ("old", Samples.Now.ToUnixTimeMilliseconds() - 1);

        await Fails(1, Copy(settings: new() { Resume = true }));
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(3600, true)]
    public async Task A_copied_key_fails_a_resume_if_its_expiry_is_later_than_a_slow_write_explains(
        int seconds, bool fails)
    {
        (Views.AreNeeded, Target.RingTime) = (true, Samples.Now);
        var end = Samples.Now.AddHours(1).ToUnixTimeMilliseconds();
        (Source.Expiries["a/0000"], Target.Expiries["a/0000"]) = (end, end + (1000 * seconds));
        Target.Values["a/0000"] = "0";

        var failure = await Record.ExceptionAsync(() => Copy(settings: new() { Resume = true }));

        Assert.Equal(fails ? 1 : null, ((CommandFailure?)failure)?.Code);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    [InlineData(2, false)]
    public async Task It_fails_if_a_transaction_has_found_a_value_from_before_the_copy_created_the_key(
        int version, bool fails)
    {
        (TargetViews.AreNeeded, TargetViews.Images["a/0007"], TargetViews.ImageVersion) = (true, false, version);

        var failure = await Record.ExceptionAsync(() => Copy());

        Assert.Equal(fails ? 1 : null, ((CommandFailure?)failure)?.Code);
        Assert.Equal(fails, Said.ToString().Contains("A transaction has written the key 'a/0007'"));
    }

    [Fact]
    public async Task A_transaction_that_ends_just_before_the_view_opens_makes_the_destination_count_as_taken()
    {
        TargetViews.AreNeeded = true;
        TargetViews.Fault = call =>
        {
            if (call == "open")
                Target.Values["a/renamed"] = "v";
            return null;
        };

        Assert.Contains("already has keys", await Fails(1, Copy()));
        Assert.Single(Target.Values);
    }

    [Fact]
    public async Task Overwriting_fails_only_if_a_transaction_of_the_destination_writes_a_key_of_the_source()
    {
        (TargetViews.AreNeeded, TargetViews.Images["a/own"]) = (true, false);
        await Copy(settings: new(ExistingKeys.Overwrite));

        TargetViews.Images["a/0007"] = false;

        Assert.Contains("written 1 entry during", await Fails(1, Copy(settings: new(ExistingKeys.Overwrite))));
        Assert.Contains("'a/0007'", Said.ToString());
        Assert.Empty(TargetViews.Open);
    }
}
