using KvTesting.Secure;

namespace KvCluster.Tests.Data;

/// <summary>How the commands end when they get no entry. Nothing listens at their <c>KV_URL</c>.</summary>
public sealed class ExitCodeTests : IDisposable
{
    private readonly Commands _kv = Commands.WithoutRing();

    public void Dispose() => _kv.Dispose();

    [Theory]
    [InlineData("put --help", 0, "7  outcome unknown")]
    [InlineData("put k --file missing", 1, "Cannot read 'missing'")]
    [InlineData("put k", 1, "Nothing was written. Standard input is empty")]
    [InlineData("put k --strict", 1, "Nothing was written. Standard input is empty")]
    [InlineData("import --strict", 1, "because of --strict. The input is empty")]
    [InlineData("list a --prefix b", 2, "Give one prefix")]
    [InlineData("put k --if-absnt", 2, "'--if-absnt' is not an option of put")]
    [InlineData("put k v --file f", 2, "either a value or --file")]
    [InlineData("put k v --ttl 60", 2, "one positive number with one unit")]
    [InlineData("put k v --ttl 0s", 2, "must be between 1ms and")]
    [InlineData("put k v --if-absent --if-version 0000000000000001", 2, "not both")]
    [InlineData("delete k --if-version ''", 2, "16 hexadecimal digits")]
    [InlineData("increment k ''", 2, "must be a whole number")]
    [InlineData("increment k -9223372036854775809", 2, "must be a whole number")]
    [InlineData("increment k --max ''", 2, "--max is '', but must be a whole number")]
    [InlineData("increment k --min 2 --max -1", 2, "--min is 2, but must be at most --max, which is -1")]
    [InlineData("delete --help", 0, "akka-kv delete --prefix tmp/ --dry-run")]
    [InlineData("completion fish", 2, "'bash' 'zsh'")]
    [InlineData("delete --prefix", 2, "--prefix")]
    [InlineData("delete --prefix --dry-run", 2, "looks like an option")]
    [InlineData("expire k 60", 2, "one positive number with one unit")]
    [InlineData("expire k ''", 2, "one positive number with one unit")]
    [InlineData("list --delimiter ''", 2, "--delimiter is empty")]
    [InlineData("list --delimiter / --values", 2, "not both")]
    [InlineData("get ''", 2, "The key is empty")]
    [InlineData("get k \e[2J", 2, @"'\x1b[2J'")]
    [InlineData("get k --url host:1", 2, "not an HTTP URL")]
    [InlineData("list --limit 0", 2, "at least 1")]
    [InlineData("watch k --prefix p", 2, "either a key or --prefix")]
    [InlineData("put k v --timeout 200ms", 3, "--url or KV_URL")]
    [InlineData("watch k --timeout 200ms", 3, "--url or KV_URL")]
    [InlineData("status --timeout 200ms", 3, "--url or KV_URL")]
    [InlineData("status --help", 0, "9  unavailable")]
    public async Task A_command_says_why_it_ends(string arguments, int code, string message) =>
        Assert.Contains(message, (await _kv.Run(arguments)).With(code));

    [Fact]
    public async Task A_lock_with_one_url_names_no_other_nodes()
    {
        var said = (await _kv.Run("lock k --timeout 200ms -- dotnet")).With(3);

        Assert.EndsWith("If the ring is slow, raise --ttl.", said);
        Assert.DoesNotContain("Other nodes", said);
    }

    [Fact]
    public async Task A_key_that_is_too_long_is_refused() =>
        Assert.Contains("1025 bytes", (await _kv.Run("get", new string('0', 1025))).With(2));

    [Fact, OnlyOn(Systems.Linux)]
    public async Task An_argument_that_is_not_UTF8_is_refused()
    {
        using var shell = new Shell(new Uri(_kv.Variables["KV_URL"]));

        Assert.Matches("(?s)not UTF-8.*\n2$", await shell.Run(@"akka-kv put $'\xff' v; echo $?"));
    }

    [Fact]
    public async Task A_write_without_an_answer_has_an_unknown_outcome()
    {
        await using var server = new ScriptedServer("");

        Assert.Matches("may or may not be applied.*$", (await _kv.Run($"put k v --url {server.Url}")).With(7));
        Assert.EndsWith("could count twice.", (await _kv.Run($"increment k --url {server.Url}")).With(7));
    }

    [Fact]
    public async Task A_deletion_that_ends_early_says_how_many_keys_went()
    {
        await using var server = new ScriptedServer(
            ScriptedServer.Answer(200, "application/json", """{"deleted":3,"next":"p/c"}"""),
            ScriptedServer.Answer(
                403, "application/problem+json", """{"type":"urn:akka-kv:problem:x","detail":"revoked"}"""));

        Assert.Matches(
            "(?s)revoked.*Deleted at least 3 keys. It is safe to repeat the command.",
            (await _kv.Run($"delete --prefix p/ --url {server.Url}")).With(7));
        Assert.EndsWith("Nothing was deleted.", (await _kv.Run($"delete --prefix p/ --url {server.Url}")).With(4));
    }

    [Fact]
    public async Task The_message_of_a_server_stays_one_harmless_line()
    {
        await using var server = new ScriptedServer(ScriptedServer.Answer(
            400, "application/problem+json", """{"type":"urn:akka-kv:problem:x","detail":"a\u001b[2J\nb\u202e"}"""));

        Assert.EndsWith(@"a\x1b[2J\nb\u202e.", (await _kv.Run($"get k --url {server.Url}")).With(1));
    }

    [Fact, Needs(Need.Time)]
    public async Task A_secured_ring_needs_its_authority_and_a_key_with_the_role()
    {
        using var secure = new TestSecureFolder();
        var writer = secure.AddKey("app", """read = ["a/"], write = ["a/"]""");
        var port = FreePorts.Next();
        using var ring = await Cluster.Start(1, "--secure", secure.Path, "--https-port", $"{port}");
        using var shell = new Shell(new Uri($"https://localhost:{port}"));

        Assert.Equal("3 4 0 4 4 v", await shell.Run(
            $"""
            exec 2>/dev/null
            akka-kv get a/k --timeout 1s; echo -n "$? "
            akka-kv get a/k --ca {secure.CaFile}; echo -n "$? "
            export KV_CA={secure.CaFile} KV_API_KEY={writer}
            akka-kv put a/k v; echo -n "$? "
            akka-kv put b/k v; echo -n "$? "
            akka-kv status; echo -n "$? "
            akka-kv get a/k
            """));
        Assert.Contains("only with --keep-api-key", await shell.Run(
            $"KV_CA={secure.CaFile} KV_API_KEY={writer} akka-kv lock a/lock --ttl 10m -- akka-kv get a/k; true"));
    }
}
