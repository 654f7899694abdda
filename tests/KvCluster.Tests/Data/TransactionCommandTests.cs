namespace KvCluster.Tests.Data;

[Collection(nameof(SharedRing))]
public sealed class TransactionCommandTests(SharedRing ring) : IDisposable
{
    private const string Transact = "transaction --file steps.json --timeout 1m";

    private readonly Commands _kv = new(ring.Cluster[0].Url);

    public void Dispose() => _kv.Dispose();

    [Fact]
    public async Task It_prints_each_result_and_names_a_false_condition()
    {
        await ring.Client.PutAsync("steps/old", "a\tb"u8.ToArray());
        _kv.Write(
            "steps.json",
            """
            {"operations":[
              {"op":"get","key":"steps/old"},
              {"op":"put","key":"steps/new","text":"x","ifNoneMatch":"*"}]}
            """);

        Assert.Matches(
            """^{"key":"steps/old","value":"a\\tb","version":"\w{16}"}\n{"key":"steps/new","version":"\w{16}"}$""",
            await _kv.Succeed($"{Transact} --json"));
        Assert.Matches(
            @"the key 'steps/new' of operations\[1\] has version \w{16}; expected no value\.$",
            (await _kv.Run(Transact)).With(6));
        var gets = """{"operations":[{"op":"get","key":"steps/old"},{"op":"get","key":"steps/none"}]}"""u8.ToArray();
        Assert.Equal("steps/old\ta\\tb\nsteps/none", (await _kv.Pipe(gets, "transaction --timeout 1m")).With(0));
    }

    [Fact]
    public async Task Adds_print_their_sums_until_one_meets_its_bound()
    {
        _kv.Write(
            "steps.json",
            """{"operations":[{"op":"add","key":"steps/debt","by":-3},{"op":"add","key":"steps/n","by":3,"max":5}]}""");

        Assert.Equal("steps/debt\t-3\nsteps/n\t3", await _kv.Succeed(Transact));
        Assert.EndsWith(
            "'steps/n' of operations[1] is 3, and adding 3 would pass max 5.", (await _kv.Run(Transact)).With(6));
    }

    [Fact]
    public async Task A_key_that_appears_twice_is_bad_usage()
    {
        _kv.Write("steps.json", """{"operations":[{"op":"get","key":"steps/a"},{"op":"delete","key":"steps/a"}]}""");

        Assert.Contains("operations[1] has the key of operations[0]", (await _kv.Run(Transact)).With(2));
    }

    [Theory]
    [InlineData("""{"op":"delete","key":"steps/a"}""")]
    [InlineData("""{"op":"add","key":"steps/a","by":1}""")]
    public async Task Without_an_answer_the_outcome_is_unknown(string operation)
    {
        await using var server = new ScriptedServer("");
        _kv.Write("steps.json", $$"""{"operations":[{{operation}}]}""");

        Assert.Contains("All or none of it applies", (await _kv.Run($"{Transact} --url {server.Url}")).With(7));
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task The_fence_of_a_lock_holds_only_for_its_own_turn()
    {
        using var shell = new Shell(ring.Cluster[0].Url);

        Assert.Equal("0 6 The lock was lost\nfirst", await shell.Run(
            """
            cat > publish << 'END'
            [ -e fence ] || printf %s "$KV_FENCE" > fence
            printf '{"operations":[%s,{"op":"put","key":"steps/page","text":"%s"}]}' "$(cat fence)" "$1" |
              akka-kv transaction --timeout 1m 2> errors
            END
            for turn in first second; do akka-kv lock 'steps/"lock"' --ttl 10m -- sh publish $turn; echo -n "$? "; done
            grep -o 'The lock was lost' errors
            akka-kv get steps/page
            """));
    }
}
