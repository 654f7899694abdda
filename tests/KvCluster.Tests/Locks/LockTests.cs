using System.Globalization;

namespace KvCluster.Tests.Locks;

/// <summary>Where the output must be exact, a long ttl keeps a slow answer from adding a warning.</summary>
[Collection(nameof(SharedRing))]
public sealed class LockTests(SharedRing ring) : IDisposable
{
    private readonly Commands _commands = new(ring.Cluster[0].Url);

    public void Dispose() => _commands.Dispose();

    [Fact]
    public async Task The_command_runs_under_the_lease_and_its_status_is_passed_on()
    {
        Assert.Matches(
            @":\d+ [0-9a-f]{32}$",
            await _commands.Succeed("lock held --ttl 10m -- dotnet", KvNodeBinary.Path, "get", "held"));
        (await _commands.Run("lock held --no-wait -- dotnet", KvNodeBinary.Path, "get", "held/none")).With(5);
        (await _commands.Run("get held")).With(5);
    }

    [Theory]
    [InlineData("--no-wait")]
    [InlineData("--wait 100ms")]
    public async Task The_command_does_not_run_while_another_has_the_lock(string limit)
    {
        await _commands.Succeed("put busy another --ttl 10m");

        var ending = await _commands.Run($"lock busy {limit} -- dotnet", KvNodeBinary.Path, "put", "busy/ran", "yes");

        Assert.Contains("The lock 'busy' is taken", ending.With(75));
        (await _commands.Run("get busy/ran")).With(5);
    }

    [Fact]
    public async Task A_value_that_never_expires_is_not_called_a_lease()
    {
        await _commands.Succeed("put lock-data value");

        Assert.Contains("no lease and never", (await _commands.Run("lock lock-data --no-wait -- dotnet")).With(75));
    }

    [Theory, OnlyOn(Systems.Linux)]
    [InlineData(@"X=$'\xe9' akka-kv lock bytes -- true", "In the variable X, the command gets U+FFFD")]
    [InlineData(@"akka-kv lock bytes -- echo ran $'\xe9'", "ran \uFFFD")]
    [InlineData(@"akka-kv lock bytes -- true $'\xe9'", "In its arguments, the command gets U+FFFD")]
    [InlineData(@"akka-kv lock $'\xe9' -- true", "Convert it to UTF-8")]
    [InlineData("echo true > job; chmod +x job; akka-kv lock bytes -- ./job", "#!/bin/sh")]
    public async Task What_cannot_reach_the_command_is_explained(string script, string message)
    {
        using var shell = new Shell(ring.Cluster[0].Url);

        Assert.Contains(message, await shell.Run(script));
    }

    [Fact]
    public async Task A_program_is_looked_for_before_the_ring_and_not_in_the_working_folder()
    {
        using var commands = Commands.WithoutRing();
        commands.Write("left-here", "");
        commands.Write("left-here.exe", "");

        Assert.Contains("'left-here' was not found", (await commands.Run("lock a -- left-here")).With(127));
    }

    [Fact]
    public async Task A_program_that_cannot_run_leaves_the_lock_free()
    {
        _commands.Write("text.exe", "no program");

        Assert.Contains("Cannot run", (await _commands.Run("lock unrunnable -- ./text.exe")).With(126));
        (await _commands.Run("get unrunnable")).With(5);
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task The_command_gets_its_arguments_and_streams_but_the_api_key_only_on_request()
    {
        using var shell = new Shell(ring.Cluster[0].Url);

        Assert.Equal("[][a b][$HOME *][@x][--help]\nin given none\ny\nsecret\n137", await shell.Run(
            """
            export KV_API_KEY=secret KV_TO_API_KEY=other
            akka-kv lock given --ttl 10m -- printf '[%s]' '' 'a b' '$HOME *' @x --help; echo
            echo in |
              akka-kv lock given --ttl 10m -- \
                sh -c 'read x; echo $x $KV_LOCK ${KV_API_KEY-none} $KV_TO_API_KEY >&2; yes | head -1'
            akka-kv lock given --ttl 10m --keep-api-key -- sh -c 'echo $KV_API_KEY; kill -9 $$'; echo $?
            """));
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task Rivals_take_turns_with_rising_tokens()
    {
        using var shell = new Shell(ring.Cluster[0].Url);

        var said = await shell.Run(
            """
            for i in 1 2 3; do
              akka-kv lock turns -- sh -c 'mkdir inside && akka-kv get turns > /dev/null &&
                echo $KV_FENCING_TOKEN && rmdir inside' 2> /dev/null &
            done
            wait
            """);

        var tokens = said.Split('\n').Select(line => ulong.Parse(line, CultureInfo.InvariantCulture)).ToList();
        Assert.Equal(3, tokens.Count);
        Assert.Equal(tokens.Distinct().Order(), tokens);
    }
}
