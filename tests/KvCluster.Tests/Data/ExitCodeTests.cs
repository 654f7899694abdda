using KvTesting.Secure;

namespace KvCluster.Tests.Data;

/// <summary>How the commands end when they get no entry. Nothing listens at their <c>KV_URL</c>.</summary>
public sealed class ExitCodeTests : IDisposable
{
    private readonly Shell _shell = new(new($"http://127.0.0.1:{FreePorts.Next()}"));

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("put --help", 0, "7  outcome unknown")]
    [InlineData("put k --file missing", 1, "Cannot read 'missing'")]
    [InlineData("put k --if-absnt", 2, "'--if-absnt' is not an option of put")]
    [InlineData("put k v --file f", 2, "either a value or --file")]
    [InlineData("put k v --ttl 60", 2, "needs a number and a unit")]
    [InlineData("put k v --ttl 0s", 2, "must be between 1ms and")]
    [InlineData("put k v --if-absent --if-version 0000000000000001", 2, "not both")]
    [InlineData(@"put $'\xff' v", 2, "not UTF-8")]
    [InlineData("delete k --if-version ''", 2, "16 hexadecimal digits")]
    [InlineData("increment k ''", 2, "must be a whole number")]
    [InlineData("increment k -9223372036854775809", 2, "must be a whole number")]
    [InlineData("get ''", 2, "The key is empty")]
    [InlineData("get $(printf %01025d 0)", 2, "1025 bytes")]
    [InlineData(@"get k $'\e[2J'", 2, @"'\x1b[2J'")]
    [InlineData("get k --url host:1", 2, "not an HTTP URL")]
    [InlineData("list --limit 0", 2, "at least 1")]
    [InlineData("watch k --prefix p", 2, "either a key or --prefix")]
    [InlineData("put k v --timeout 200ms", 3, "--url or KV_URL")]
    [InlineData("watch k --timeout 200ms", 3, "--url or KV_URL")]
    public async Task A_command_says_why_it_ends(string arguments, int code, string message)
    {
        var said = await _shell.Run($"akka-kv {arguments}; echo $?");

        Assert.Contains(message, said);
        Assert.EndsWith($"\n{code}", said);
    }

    [Fact]
    public async Task A_write_without_an_answer_has_an_unknown_outcome()
    {
        await using var server = new ScriptedServer("");

        Assert.Matches("may or may not be applied.*\n7$", await _shell.Run(
            $"akka-kv put k v --url {server.Url}; echo $?"));
        Assert.EndsWith("could count twice.\n7", await _shell.Run($"akka-kv increment k --url {server.Url}; echo $?"));
    }

    [Fact]
    public async Task The_message_of_a_server_stays_one_harmless_line()
    {
        await using var server = new ScriptedServer(ScriptedServer.Answer(
            400, "application/problem+json", """{"type":"urn:akka-kv:problem:x","detail":"a\u001b[2J\nb\u202e"}"""));

        Assert.EndsWith(@"a\x1b[2J\nb\u202e." + "\n1", await _shell.Run($"akka-kv get k --url {server.Url}; echo $?"));
    }

    [Fact, Needs(Need.Time)]
    public async Task A_secured_ring_needs_its_authority_and_a_key_with_the_role()
    {
        using var secure = new TestSecureFolder();
        var (writer, port) = (secure.AddKey("app", """read = ["a/"], write = ["a/"]"""), FreePorts.Next());
        using var ring = await Cluster.Start(1, "--secure", secure.Path, "--https-port", $"{port}");
        _shell.Variables["KV_URL"] = $"https://localhost:{port}";

        Assert.Equal("3 4 0 4 v", await _shell.Run(
            $"""
            exec 2>/dev/null
            akka-kv get a/k --timeout 1s; echo -n "$? "
            akka-kv get a/k --ca {secure.CaFile}; echo -n "$? "
            export KV_CA={secure.CaFile} KV_API_KEY={writer}
            akka-kv put a/k v; echo -n "$? "
            akka-kv put b/k v; echo -n "$? "
            akka-kv get a/k
            """));
    }
}
