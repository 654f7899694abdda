namespace Akka.Kv.Client.Tests;

/// <summary>What a function of <c>RunTransactionAsync</c> sees, and what is sent for it.</summary>
public sealed class TransactionFunctionTests
{
    private readonly TransactingFake _store = new() { ["a"] = "10", ["b"] = "0" };
    private int _calls;

    private IKvClient Kv => _store.Client;

    [Fact]
    public async Task All_that_was_read_is_a_condition_of_the_writes_and_nothing_else_is()
    {
        var result = await Kv.RunTransactionAsync(async tx =>
        {
            var entries = await tx.GetManyAsync("a", "none", "b", "new", "a");
            tx.Delete("a");
            tx.Put("new", "1");
            tx.Put("blind", "2");
            return string.Join(',', entries.Select(entry => entry?.AsText()));
        });

        Assert.Equal("10,,0,,10", result);
        Assert.Equal(
            ["get a, get none, get b, get new", "delete a 1, put new absent, put blind, check none absent, check b 2"],
            _store.Requests);
    }

    [Fact]
    public async Task A_function_sees_its_own_writes_without_a_request()
    {
        await Kv.RunTransactionAsync(async tx =>
        {
            var value = "x"u8.ToArray();
            tx.Put("a", "first");
            tx.Put("a", value);
            value[0] = 0;
            tx.Delete("b");
            Assert.Equal("x", (await tx.GetAsync("a"))!.AsText());
            Assert.Null(await tx.GetAsync("b"));
        });

        Assert.Equal(["put a, delete b"], _store.Requests);
        Assert.Equal("x", _store["a"]);
    }

    [Fact]
    public async Task A_key_that_is_read_twice_is_the_same_and_reading_alone_needs_no_commit()
    {
        var second = await Kv.RunTransactionAsync(async tx =>
        {
            (await tx.GetAsync("a"))!.Value[0] = 0;
            _store["a"] = "changed";
            return await tx.GetAsync("a");
        });

        Assert.Equal(("10", 1UL), (second!.AsText(), second.Version.Value));
        Assert.Equal(["get a"], _store.Requests);
    }

    [Theory]
    [InlineData("a", "11")]
    [InlineData("a", null)]
    [InlineData("none", "1")]
    public async Task After_a_change_of_a_key_that_it_has_read_only_the_next_call_s_writes_apply(
        string key, string? value)
    {
        await Kv.RunTransactionAsync(async tx =>
        {
            var entry = await tx.GetAsync(key);
            if (++_calls == 1)
                _store[key] = value;
            tx.Put($"copy{_calls}", entry?.AsText() ?? "none");
        });

        Assert.Equal((2, null, value ?? "none"), (_calls, _store["copy1"], _store["copy2"]));
    }

    [Theory]
    [InlineData("lets it pass")]
    [InlineData("wraps it")]
    [InlineData("swallows it")]
    public async Task Values_that_never_coexisted_are_not_seen_whatever_becomes_of_the_read_s_exception(string handling)
    {
        var sum = await Kv.RunTransactionAsync(async tx =>
        {
            var a = int.Parse((await tx.GetAsync("a"))!.AsText());
            if (++_calls == 1)
                (_store["a"], _store["b"]) = ("3", "7");
            try
            {
                return a + int.Parse((await tx.GetAsync("b"))!.AsText());
            }
            catch (Exception e) when (handling != "lets it pass")
            {
                return handling == "wraps it" ? throw new FormatException("no sum", e) : -1;
            }
        });

        Assert.Equal(10, sum);
        Assert.Equal(["get a", "get b, check a 1", "get a", "get b, check a 3"], _store.Requests);
    }

    [Fact]
    public async Task Reads_that_overlap_check_each_other_and_those_that_wait_share_a_request()
    {
        var answers = new TaskCompletionSource();
        _store.Answers = answers.Task;

        var running = Kv.RunTransactionAsync(tx => Task.WhenAll(tx.GetAsync("a"), tx.GetAsync("b"), tx.GetAsync("c")));
        answers.SetResult();

        Assert.Equal(["10", "0", null], (await running).Select(entry => entry?.AsText()));
        Assert.Equal(["get a", "get b, get c, check a 1"], _store.Requests);
    }

    [Fact]
    public async Task A_function_that_throws_writes_nothing_and_is_not_called_again()
    {
        await Assert.ThrowsAsync<FormatException>(() => Kv.RunTransactionAsync(async tx =>
        {
            await tx.GetAsync("a");
            tx.Put("a", "0");
            throw new FormatException();
        }));

        Assert.Equal(["get a"], _store.Requests);
    }

    [Fact]
    public async Task A_function_that_returns_during_a_read_writes_nothing()
    {
        _store.Answers = new TaskCompletionSource().Task;

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => Kv.RunTransactionAsync(tx =>
        {
            tx.Put("a", "0");
            _ = tx.GetAsync("b");
            return Task.CompletedTask;
        }));

        Assert.Contains("Await each read", error.Message);
        Assert.Equal(["get b"], _store.Requests);
    }

    [Fact]
    public async Task A_transaction_cannot_be_used_after_its_function()
    {
        var ended = await Kv.RunTransactionAsync(tx => Task.FromResult(tx));

        Assert.Contains("has ended", Assert.Throws<InvalidOperationException>(() => ended.Put("a", "0")).Message);
        Assert.Throws<InvalidOperationException>(() => ended.Delete("a"));
        await Assert.ThrowsAsync<InvalidOperationException>(() => ended.GetAsync("a"));
        Assert.Empty(_store.Requests);
    }

    [Fact]
    public async Task The_call_that_would_pass_the_limit_of_keys_fails()
    {
        await Kv.RunTransactionAsync(async tx =>
        {
            await tx.GetManyAsync(Enumerable.Range(0, 127).Select(number => $"k{number}"));
            tx.Put("k0", "read before");
            tx.Put("a", "the last");

            var error = Assert.Throws<InvalidOperationException>(() => tx.Delete("b"));
            Assert.Contains("129 keys; the limit is 128", error.Message);
            await Assert.ThrowsAsync<InvalidOperationException>(() => tx.GetAsync("b"));
        });

        Assert.Equal(("the last", "0"), (_store["a"], _store["b"]));
    }

    [Fact]
    public async Task A_cancellation_keeps_the_writes_from_being_sent_and_the_function_from_being_called()
    {
        using var cancellation = new CancellationTokenSource();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(Run);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(Run);

        Assert.Equal((1, 0), (_calls, _store.Requests.Count));

        Task Run() => Kv.RunTransactionAsync(
            tx =>
            {
                tx.Put("a", $"{++_calls}");
                return cancellation.CancelAsync();
            },
            cancellationToken: cancellation.Token);
    }

    [Fact]
    public async Task A_class_from_before_transactions_says_what_it_lacks()
    {
        var error = await Assert.ThrowsAsync<NotSupportedException>(
            () => new ReleasedDecorator(Kv).RunTransactionAsync(tx => tx.GetAsync("a")));

        Assert.Contains("implement TransactAsync", error.Message);
    }
}
