using KvNode.Access;

namespace KvNode.Tests.Commands.Secure;

public sealed class KeyCommandsTests : SecureCommandTest
{
    private string Keys => At("access.conf");

    [Fact]
    public async Task A_key_reaches_every_host_and_its_removal_leaves_the_comments()
    {
        await Run("init --hosts a,b");
        await File.AppendAllTextAsync(Keys, "# Ask Ann first.");
        var before = await File.ReadAllTextAsync(Keys);

        var (key, _) = await Run("key add shop --write shop/ --read config/ --monitor --read-all");
        Assert.All(["a", "b"], host => Assert.Equal("shop", Load(host).Keys.Find(key)!.Name));
        Assert.Equal(
            "admin  admin\nshop   monitor, write \"shop/\", read \"config/\", read everything",
            (await Run("key list")).Output);

        Assert.DoesNotContain("Warning", (await Run("key remove shop")).Notes);
        Assert.All(["a", "b"], host => Assert.Equal(before + "\n", File.ReadAllText(At($"{host}/access.conf"))));
    }

    [Fact]
    public async Task A_key_with_a_lifetime_works_and_is_listed_with_its_date()
    {
        await Run("init --hosts a");
        var earliest = DateTimeOffset.UtcNow.AddDays(90).AddSeconds(-1);

        var (key, notes) = await Run("key add ci --monitor --expires 90d");

        var expires = Load("a").Keys.Find(key)!.Expires!.Value;
        Assert.InRange(expires, earliest, DateTimeOffset.UtcNow.AddDays(90));
        Assert.Contains($"expires on {expires:u}", notes);
        Assert.Equal($"admin  admin\nci     monitor; expires on {expires:u}", (await Run("key list")).Output);
    }

    [Fact]
    public async Task An_expired_key_is_listed_as_such_and_counts_as_no_admin()
    {
        await Run("init --hosts a");
        var old = new AccessEntry("old", new('a', 64)) { Admin = true, Expires = DateTimeOffset.UnixEpoch };
        await File.AppendAllTextAsync(Keys, AccessFile.Format(old));

        Assert.Contains("last admin", (await Run("key remove admin")).Notes);
        Assert.Equal("old  admin; expired on 1970-01-01 00:00:00Z", (await Run("key list")).Output);
    }

    [Theory]
    [InlineData("@scope/")]
    [InlineData("a,b")]
    [InlineData(" ${HOME} ü\n")]
    [InlineData("\"], admin = true, read = [\"")]
    public async Task A_prefix_is_stored_as_given_also_in_a_folder_without_certificates(string prefix)
    {
        await Run("key add app --write", prefix);

        Assert.Equal([prefix], Assert.Single(AccessFile.Read(Keys)).Write);
    }

    [Theory]
    [InlineData("--read")]
    [InlineData("--write")]
    public async Task Only_an_option_of_its_own_grants_all_entries(string option)
    {
        await Run("init --hosts a");

        await AssertRefused($"its value is empty. To grant all entries, use {option}-all", $"key add app {option} ");
        await Run($"key add app {option}-all");

        Assert.Contains($"app    {option[2..]} everything", (await Run("key list")).Output);
    }

    [Theory]
    [InlineData("key add app", "needs a role")]
    [InlineData("key add a/b --admin", "letters")]
    [InlineData("key add --admin --wirte", "not an option")]
    [InlineData("key add admin --monitor", "already has")]
    [InlineData("key add app --read --monitor", "--monitor")]
    [InlineData("key add app --admin --expires 90ms", "at least 1s")]
    [InlineData("key remove app", "no key named")]
    public async Task Bad_input_changes_nothing(string command, string reason)
    {
        await Run("init --hosts a");

        await AssertRefused(reason, command);
    }

    [Fact]
    public async Task A_broken_or_missing_master_copy_does_not_spread()
    {
        await Run("init --hosts a");

        await File.AppendAllTextAsync(Keys, "app {");
        await AssertRefused(Keys, "key add other --admin");
        await AssertRefused(Keys, "host a");
        File.Delete(Keys);
        await AssertRefused(Keys, "key add other --admin");
    }

    [Fact]
    public async Task Removing_the_last_admin_warns_and_leaves_a_valid_file()
    {
        await Run("init --hosts a");

        Assert.Contains("last admin", (await Run("key remove admin")).Notes);
        Assert.Empty(Load("a").Keys.Keys);
    }

    [Fact]
    public async Task Concurrent_runs_lose_no_key()
    {
        await Run("init --hosts a");

        var runs = await Task.WhenAll(Enumerable.Range(0, 8).Select(i => Task.Run(() => Run($"key add k{i} --admin"))));

        Assert.All(runs, run => Assert.NotNull(Load("a").Keys.Find(run.Output)));
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task A_changed_file_keeps_its_mode_its_owner_and_its_link()
    {
        var (key, _) = await Run("init --hosts a");
        File.Move(At("a/access.conf"), At("../live.conf"));
        File.CreateSymbolicLink(At("a/access.conf"), "../../live.conf");
        await Tool("chmod", "640 ../live.conf");
        if (Environment.IsPrivilegedProcess)
            await Tool("chown", "1654:1655 ../live.conf");
        var before = await Rights();

        await Run("key remove admin");

        Assert.Equal(before, await Rights());
        Assert.Equal("../../live.conf", new FileInfo(At("a/access.conf")).LinkTarget);
        Assert.Null(Load("a").Keys.Find(key));

        // Unlike stat, ls has the same options and columns in GNU and BSD.
        async Task<(string Mode, string Owner, string Group)> Rights()
        {
            var columns = (await Tool("ls", "-ln ../live.conf")).Split(' ', StringSplitOptions.RemoveEmptyEntries);
            return (columns[0][..10], columns[2], columns[3]);
        }
    }
}
