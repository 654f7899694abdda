using System.Security.Cryptography;
using KvNode.Access;
using KvNode.Admin.Pbm;

namespace Pbm.Tests;

/// <summary>The real commands of a secured node.</summary>
[InGate]
public sealed class RoleTests
{
    private const string Readers = "read write admin";
    private const string Monitors = "monitor admin";
    private const string Admins = "admin";

    /// <summary>The operands are valid, but leave a ring of one as it is; <c>SELF</c> is its node.</summary>
    private static readonly (string Allowed, string[] Commands)[] Table =
    [
        (Readers, ["kv get shop/a", "kv get -k shop/a --all-replicas", "kv owners shop/a -o json"]),
        (Admins, ["kv get other", "kv get --key shop", "kv owners -- other"]),
        (Monitors, ["kv status", "kv ring", "kv hints", "kv health", "kv plan", "kv moves", "kv can-stop"]),
        (Monitors, ["kv zones", "kv plan --zones", "kv can-stop --zone a"]),
        (Admins, ["kv zones --apply", "kv zones --force --apply"]),
        (Monitors, ["cluster show", "cluster status", "cluster leader", "cluster keepers", "cluster tail"]),
        (Monitors, ["actor hierarchy", "remote show"]),
        (Admins, ["kv flush", "kv backup relative", "kv repair", "kv accept-loss", "kv cancel", "kv copies all"]),
        (Admins, ["kv top --seconds 1", "kv slow"]),
        (Admins, ["kv join SELF", "kv leave", "kv remove SELF", "kv replace SELF SELF"]),
        (Admins, ["cluster join SELF", "cluster leave", "cluster down SELF", "cluster down-unreachable"]),
        ("nothing read write monitor admin", ["help", "help kv remove", "kv flush --help", "help kv cancel now"]),
    ];

    [Fact]
    public async Task Every_command_admits_exactly_its_roles()
    {
        await using var node = new SecuredNode();
        var admin = node.Folder.AdminKey;
        (string Role, string? Key)[] callers =
        [
            ("anonymous", null), ("unknown", "a-wrong-key"), ("nothing", node.Folder.AddKey("n", "admin = false")),
            ("read", node.Folder.AddKey("r", "read = [\"shop/\"]")),
            ("write", node.Folder.AddKey("w", "write = [\"shop/\"]")),
            ("monitor", node.Folder.AddKey("m", "monitor = true")), ("admin", admin),
        ];
        await node.StartWholeAsync();
        var self = (await node.RunAsync(admin, "kv status")).Output.Split('\n')[1].Split(' ')[0];

        foreach (var (allowed, command) in Table.SelectMany(row => row.Commands.Select(one => (row.Allowed, one))))
        {
            var ends = await Task.WhenAll(callers.Select(one => node.RunAsync(one.Key, command.Replace("SELF", self))));
            Assert.All(ends, end => Assert.True(end.ExitCode is 0 or 1 or 4, $"{command}: {end}"));
            var admitted = callers.Where((_, index) => ends[index].ExitCode != 4).Select(caller => caller.Role);
            Assert.Equal((command, allowed), (command, string.Join(' ', admitted)));
        }

        var walked = Table.SelectMany(row => row.Commands).Select(command => command.Split(' ')).ToList();
        foreach (var palette in (await node.CompleteAsync(admin, "")).Except(["help"]))
        {
            Assert.Equal(
                await node.CompleteAsync(admin, $"{palette} "),
                walked.Where(words => words[0] == palette).Select(words => words[1]).Distinct().Order());
        }

        Assert.Contains("127.0.0.1 runs \"kv copies all\" with the API key admin", node.Log);
        Assert.All(callers.Skip(1), caller => Assert.DoesNotContain(node.Log, line => line.Contains(caller.Key!)));
    }

    [Theory]
    [InlineData("monitor", true, "for all")]
    [InlineData("admin", true, "for admins")]
    [InlineData("monitor", false, "for admins")]
    public async Task An_answer_for_admins_reaches_only_those_who_may_act_as_one(string role, bool enforce, string text)
    {
        await using var node = new SecuredNode();
        var key = node.Folder.AddKey("caller", $"{role} = true");
        var answer = new Answer("for all") { ForAdmins = new("for admins") };
        var status = new NodeCommand("status", "", (_, _) => Task.FromResult(answer)).ForMonitors();
        await node.StartAsync(AccessSettings.Default with { Enforce = enforce }, new("kv") { status });

        Assert.Equal((0, text), await node.RunAsync(key, "kv status"));
    }

    [Fact]
    public async Task The_status_follows_the_files_of_a_running_node()
    {
        NodeErrors.Expect(3004);
        await using var node = new SecuredNode();
        var folder = node.Folder;
        var now = DateTimeOffset.UtcNow;
        await node.StartWholeAsync();

        var key = folder.AddKey("watcher", "monitor = true");
        var file = await File.ReadAllBytesAsync(folder.FileOf("access.conf"));
        var hash = Convert.ToHexStringLower(SHA256.HashData(file));
        folder.Use(folder.Authority.Issue(["localhost"], now, TimeSpan.FromDays(30)));
        await Shows($"{hash[..12]}  {now.AddDays(30):yyyy-MM-dd}T");

        folder.Write("access.conf", "watcher {");
        await Shows("has rejected a changed certificate or access.conf");

        Task Shows(string text) => Eventually.Holds(
            () => node.RunAsync(key, "kv status"), end => end.Output.Contains(text), text, TimeSpan.FromSeconds(30));
    }
}
