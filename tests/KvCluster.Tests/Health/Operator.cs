namespace KvCluster.Tests.Health;

/// <summary>What the commands answer. Each starts a process, so they are called once the ring has noticed.</summary>
internal sealed class Operator(Situation truth)
{
    private const int Refused = 1;

    private static readonly string[] Reports = ["status", "health", "moves"];

    private Node Witness => truth.Witness;

    private Node Struck => truth.Struck[0];

    /// <summary>All at once, since some wait for a node's storage until a timeout.</summary>
    public Task AssertAnswers() => truth.Verdict == Verdict.Healthy
        ? Task.WhenAll(AssertStatus(), AssertCheck(Struck, "status"), AssertMayStop(Witness, "--wait"))
        : Task.WhenAll(AssertReports(), AssertWitnessStays(), AssertStruckNodeStops(), AssertGuards());

    private async Task AssertReports()
    {
        await AssertStatus();
        foreach (var report in Reports)
        {
            AssertTellsVerdict((await Pbm(Witness, report)).With(0));
            await AssertCheck(Witness, report);
        }

        if (Struck.IsRunning)
            await AssertCheck(Struck, "status");
    }

    private async Task AssertStatus()
    {
        using var commands = new Commands(Witness.Url);
        AssertTellsVerdict((await commands.Run("status")).With((int)truth.Verdict));
    }

    private async Task AssertCheck(Node asked, string report) =>
        AssertTellsVerdict((await Pbm(asked, report, "--check")).With((int)truth.Verdict));

    private void AssertTellsVerdict(string said)
    {
        var verdict = said.IndexOf($"The ring is {truth.Status}", StringComparison.Ordinal);
        Assert.True(verdict >= 0, said);
        if (truth.Verdict != Verdict.Healthy)
            Assert.All(truth.Struck, node => Assert.Contains(node.Address, said[verdict..]));
    }

    private async Task AssertWitnessStays()
    {
        var refusal = (await Pbm(Witness, "can-stop")).With(Refused);
        Assert.Contains("no intact majority", refusal);
        Assert.Contains(Struck.Address, refusal);
    }

    /// <summary>The chart's stop hook asks the node itself, with <c>--wait</c>.</summary>
    private Task AssertStruckNodeStops() => Task.WhenAll(truth.Answering.Take(2).Select(async asked =>
    {
        string[] subject = asked == Struck ? [] : [Struck.Address];
        if (truth.Verdict == Verdict.Degraded)
            await AssertMayStop(asked, [.. subject, "--wait"]);
        else
            Assert.Contains("no intact majority", (await Pbm(asked, ["can-stop", .. subject])).With(Refused));
    }));

    private static async Task AssertMayStop(Node asked, params string[] words) =>
        Assert.Contains("can stop:", (await Pbm(asked, ["can-stop", .. words])).With(0));

    /// <summary>Asks only what must be refused, since an accepted change would end the trial.</summary>
    private async Task AssertGuards()
    {
        switch (truth.Condition, truth.Verdict)
        {
            case (Condition.Ready, _):
                await AssertRefused("leave", Witness, "no majority that can store");
                await AssertRefused("remove", Struck, "it is not dead");
                break;
            case (Condition.NotReady, _):
                await AssertRefused("leave", Witness, "no majority that can store");
                await AssertRefused("leave", Struck, "cannot hand over its data");
                await AssertRefused("remove", Struck, "Stop it");
                break;
            case (Condition.Exited, Verdict.Degraded):
                await AssertRefused("leave", Struck, "does not answer");
                break;
            default:
                await AssertRefused("leave", Struck, "does not answer");
                await AssertRefused("remove", Struck, "not a majority");
                break;
        }
    }

    private async Task AssertRefused(string command, Node subject, string reason) =>
        Assert.Contains(reason, (await Pbm(Witness, command, subject.Address)).With(Refused));

    private static async Task<Ending> Pbm(Node asked, params string[] words)
    {
        using var pbm = new ChildProcess([KvNodeBinary.Pbm, $"127.0.0.1:{asked.PbmPort}", "kv", .. words]);
        await pbm.WaitForExit(Eventually.Patience);
        return new Ending(pbm.ExitCode, $"kv {string.Join(' ', words)} on {asked.Name}:\n{pbm.Output}");
    }
}
