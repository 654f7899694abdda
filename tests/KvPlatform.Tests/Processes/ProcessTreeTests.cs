using System.Runtime.CompilerServices;
using KvPlatform.Processes;
using KvTesting.Platform;
using KvTesting.Processes;

namespace KvPlatform.Tests.Processes;

/// <summary>A script's output ends only when all its processes have, since each holds the pipe.</summary>
public sealed class ProcessTreeTests
{
    [Theory]
    [InlineData("7 (a) Z (b) S 3 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 99 0", true)]
    [InlineData("7 (sh) Z 3 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 99 0", false)]
    [InlineData("7 (threads) Z 3 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 2 0 99 0", true)]
    [InlineData("", false)]
    public void A_process_is_read_whatever_its_name_unless_it_has_ended(string stat, bool runs) =>
        Assert.Equal(runs ? new RunningProcess(7, 3, "99") : null, RunningProcess.FromStat(stat));

    [Fact]
    public void A_family_has_each_descendant_once_and_no_parent_or_sibling()
    {
        RunningProcess[] all = [new(5, 4, ""), new(1, 0, ""), new(2, 1, ""), new(3, 1, ""), new(4, 2, "")];

        Assert.Equal([2, 4, 5], RunningProcess.Families(all, one => one.Id is 2 or 5).Select(one => one.Id).Order());
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task A_descendant_is_asked_to_stop_before_it_is_killed() => Assert.Contains(
        "asked",
        await End(
            """sh -c 'trap "echo asked; exit" TERM; echo started; while :; do sleep 1; done'; :""",
            Eventually.Patience));

    [Fact, OnlyOn(Systems.Unix)]
    public async Task A_descendant_that_outlives_its_parent_and_the_grace_is_killed() => Assert.StartsWith(
        "started", await End("""env -i /bin/sh -c 'trap "" TERM; echo started; exec /bin/sleep 600'; :"""));

    /// <summary>In the midst of its exec, a process shows no environment.</summary>
    [Fact, Needs(Need.Linux)]
    public async Task One_that_had_lost_its_parent_before_is_found_by_the_mark() => Assert.StartsWith(
        "started",
        await End(
            $"(sleep 600 & cd {LinuxProcess.OfLastJob}; until grep -qx sleep comm && grep -q MARK= environ; "
            + "do :; done); echo started; exec sleep 600"));

    private static async Task<string> End(string script, TimeSpan? grace = null, [CallerMemberName] string test = "")
    {
        var mark = $"{Environment.ProcessId}{test}";
        using var shell = new ChildProcess(["-c", script], new Dictionary<string, string> { ["MARK"] = mark }, "sh");
        await Eventually.Holds(() => shell.Output.Contains("started", StringComparison.Ordinal), "the script starts");
        using var tree = new ProcessTree(shell.Id, $"MARK={mark}");

        await tree.EndAsync(grace ?? TimeSpan.FromMilliseconds(100));

        await shell.WaitForExit(Eventually.Patience);
        return shell.Output;
    }
}
