using KvCommands.Locks;

namespace KvCommands.Tests.Locks;

public sealed class LockOptionsTests
{
    [Fact]
    public void All_after_the_dashes_belongs_to_the_command()
    {
        var settings = Read("a -- grep --ttl 1m -- --no-wait");

        Assert.Equal("grep --ttl 1m -- --no-wait", string.Join(' ', settings.Command));
        Assert.Equal(
            ("a", TimeSpan.FromSeconds(15), Timeout.InfiniteTimeSpan), (settings.Name, settings.Ttl, settings.Wait));
    }

    [Fact]
    public void A_name_that_looks_like_an_option_follows_dashes_of_its_own()
    {
        var settings = Read("--no-wait -- -x -- ls -l");

        Assert.Equal(("-x", "ls -l"), (settings.Name, string.Join(' ', settings.Command)));
    }

    [Theory]
    [InlineData("a ls", "lock NAME -- COMMAND")]
    [InlineData("-- sudo reboot", "lock NAME -- COMMAND")]
    [InlineData("-- sudo -- reboot", "lock NAME -- COMMAND")]
    [InlineData("-- -x --", "lock NAME -- COMMAND")]
    [InlineData("a b -- ls", "lock NAME -- COMMAND")]
    [InlineData("a --wait 1s --no-wait -- ls", "either --wait or --no-wait")]
    [InlineData("a --ttl 999ms -- ls", "at least 1s")]
    public void A_line_that_may_not_mean_what_it_says_is_refused(string line, string advice) =>
        Assert.Contains(advice, Assert.Throws<CommandFailure>(() => Read(line)).Message);

    [Theory]
    [InlineData("1s")]
    [InlineData("1d")]
    public void A_command_is_killed_before_its_lease_can_expire(string ttl)
    {
        var settings = Read($"a --ttl {ttl} -- ls");

        Assert.True(settings.Grace > TimeSpan.Zero && settings.Grace < settings.Lease.SafetyMargin);
    }

    private static LockSettings Read(string line) =>
        LockCommand.SettingsIn(LockCommand.Create().Parse(line.Split(' ')));
}
