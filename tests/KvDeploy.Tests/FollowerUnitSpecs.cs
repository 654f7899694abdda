using System.Text.RegularExpressions;
using KvTesting.Platform;

namespace KvDeploy.Tests;

/// <summary>Runs the command of <c>akka-kv-follow.service</c>, with the manual's <c>snapshot.env</c>.</summary>
public sealed class FollowerUnitSpecs
{
    private static readonly ILookup<string, string> Unit =
        Assignments(File.ReadAllText(Repository.PathOf("deploy/akka-kv-follow.service")));

    [Fact]
    public void It_is_restarted_after_all_but_a_wrong_option_and_no_other_unit_stops_it()
    {
        Assert.Equal(["always"], Unit["Restart"]);
        Assert.Equal(["0"], Unit["StartLimitIntervalSec"]);
        Assert.Equal(["2"], Unit["RestartPreventExitStatus"]);
        Assert.All(["Requires", "Requisite", "BindsTo", "PartOf", "Conflicts"], setting => Assert.Empty(Unit[setting]));
    }

    [Fact]
    public void It_names_a_limit_that_the_operator_s_options_can_replace() =>
        Assert.EndsWith("--keep-for 7d $SNAPSHOT_OPTIONS", Unit["ExecStart"].Single(), StringComparison.Ordinal);

    /// <summary>Its need puts it into the area that a change of the units runs.</summary>
    [Fact, Needs(Need.SystemdAnalyze)]
    public async Task It_exits_for_a_refused_key_marks_points_with_the_manual_s_roles_and_ends_on_SIGTERM()
    {
        using var folder = new TestFolder();
        using var ring =
            await Cluster.Start(new RingOptions { Nodes = 1, Copies = null, JoinsCluster = false, IsSecure = true });
        var variables = ManualVariables(ring, Path.Combine(folder.Path, "a place"));
        string[] check = [KvNodeBinary.Path, "snapshot", "list", variables["SNAPSHOT_PLACE"], "--max-lag", "60s"];
        Directory.CreateDirectory(variables["SNAPSHOT_PLACE"]);

        Assert.Equal(2, await ExitCodeOf(Start(new(variables) { ["SNAPSHOT_OPTIONS"] = "--keep 14" })));
        Assert.Equal(4, await ExitCodeOf(Start(variables)));
        Assert.Equal(8, await ExitCodeOf(new(check)));

        variables["KV_API_KEY"] = ring.Secure!.AddKey("snapshots", """read = [""], monitor = true""");
        using var client = ring.Secure.Client(variables["KV_API_KEY"]);
        await Eventually.Holds(
            async () => (await client.GetAsync(new Uri(ring.UrlOf(ring[0]), "v0/cluster"))).IsSuccessStatusCode,
            "the node knows the key");
        using var follower = Start(variables);
        await Eventually.Holds(
            async () => (Lag: await ExitCodeOf(new(check)), follower.Output), seen => seen.Lag == 0, "a point appears",
            Eventually.Patience, everyMs: 1000);
        follower.Send(Signal.Terminate);
        await follower.WaitForExit(Eventually.Patience);
        Assert.Equal(128 + Signal.Terminate, follower.ExitCode);
        Assert.Contains("has all writes from before the stop", follower.Output);
    }

    private static ILookup<string, string> Assignments(string text) => Regex.Matches(text, @"(?m)^(\w+)=(.*)$")
        .ToLookup(line => line.Groups[1].Value, line => line.Groups[2].Value.Trim('"'));

    /// <summary>Changed as the manual says for a folder.</summary>
    private static Dictionary<string, string> ManualVariables(Cluster ring, string place)
    {
        var variables = Assignments(Manual.Commands("operate/install.md", "Scheduling snapshots", skip: 1))
            .Where(variable => !variable.Key.StartsWith("AWS_", StringComparison.Ordinal))
            .ToDictionary(variable => variable.Key, variable => variable.Single());
        variables["SNAPSHOT_OPTIONS"] = Regex.Replace(variables["SNAPSHOT_OPTIONS"], @"--s3-region \S+", "");
        variables["SNAPSHOT_PLACE"] = place;
        variables["KV_URL"] = $"{ring.UrlOf(ring[0])}";
        variables["KV_CA"] = ring.Secure!.CaFile;
        variables["KV_API_KEY"] = new('0', 64);
        return variables;
    }

    /// <summary>Expands the variables as systemd does.</summary>
    private static ChildProcess Start(Dictionary<string, string> variables) => new(
        [
            .. Unit["ExecStart"].Single().Split(' ').SelectMany(word => word switch
            {
                "/opt/akka-kv/akka-kv" => [KvNodeBinary.Path],
                ['$', '{', .. var name, '}'] => [variables[name]],
                ['$', .. var name] => variables[name].Split(' ', StringSplitOptions.RemoveEmptyEntries),
                _ => [word],
            }),
        ],
        variables);

    private static async Task<int> ExitCodeOf(ChildProcess process)
    {
        using (process)
        {
            await process.WaitForExit(Eventually.Patience);
            return process.ExitCode;
        }
    }
}
