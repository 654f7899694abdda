namespace Pbm.Tests;

/// <summary>Commands that a node carries out for <c>pbm</c>.</summary>
public sealed class CommandTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    [Theory]
    [InlineData("text echo -m hello", 0, "hello")]
    [InlineData("text echo hello", 0, "hello")]
    [InlineData("text echo -M \"say \\\"hi\\\"\" --loud", 0, "SAY \"HI\"")]
    [InlineData("text echo --loud true", 0, "TRUE")]
    [InlineData("text echo @file", 0, "@file")]
    [InlineData("text echo /?", 0, "/?")]
    [InlineData("text echo -5", 0, "-5")]
    [InlineData("text echo -- -o", 0, "-o")]
    [InlineData("text json", 0, "one")]
    [InlineData("text json -o json", 0, "1")]
    [InlineData("text echo json -o json", 0, "{\"command\":\"text echo json\",\"lines\":[\"json\"]}")]
    [InlineData("text fail", 1, "it broke")]
    [InlineData("text refuse", 1, "not today")]
    [InlineData("text", 2, "text needs a command: count, echo, fail, idle, json, refuse")]
    [InlineData("text sing", 2, "text has no command 'sing'; available: count, echo, fail, idle, json, refuse")]
    [InlineData("song sing", 2, "pbm has no command 'song'; available: help, text")]
    [InlineData("text echo", 2, "echo needs --message: what to say")]
    [InlineData("text echo -m", 2, "echo needs --message: what to say")]
    [InlineData("text echo a -m b", 2, "--message was given 2 times")]
    [InlineData("text echo a b", 2, "Unrecognized command or argument 'b'.")]
    [InlineData("help song", 2, "pbm has no command 'song'; available: help, text")]
    public async Task A_command_is_carried_out_or_the_reason_is_given(string command, int exitCode, string output)
    {
        NodeErrors.Expect("it broke");
        await using var node = await TestNode.StartAsync();
        Assert.Equal((exitCode, output), await node.RunAsync(command));
    }

    [Theory]
    [InlineData("help", "text  Commands that are tried")]
    [InlineData("help text", "echo <message>  Says the same again")]
    [InlineData("help text echo", "what to say")]
    [InlineData("text echo --help", "what to say")]
    public async Task Help_explains_what_the_node_has(string command, string part)
    {
        await using var node = await TestNode.StartAsync();
        var (exitCode, help) = await node.RunAsync(command);
        Assert.Equal(0, exitCode);
        Assert.Contains(part, help, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "help text")]
    [InlineData("t", "text")]
    [InlineData("text ", "count echo fail idle json refuse")]
    [InlineData("text e", "echo")]
    [InlineData("text echo --l", "--loud")]
    [InlineData("help t", "text")]
    [InlineData("help text c", "count")]
    [InlineData("song ", "")]
    public async Task Words_are_completed_with_what_the_node_has(string line, string words)
    {
        await using var node = await TestNode.StartAsync();
        using var client = new NodeClient(new PbmOptions(node.Url, null, []), TextWriter.Null, TextWriter.Null);
        Assert.Equal(words, string.Join(' ', await client.CompleteAsync(line)));
    }

    [Fact]
    public async Task A_command_that_goes_on_ends_when_its_client_wants_no_more()
    {
        await using var node = await TestNode.StartAsync();
        using var enough = new CancellationTokenSource();
        var counted = node.RunAsync("text count", interrupt: enough.Token);
        await CountsAsync(node, 1);
        await enough.CancelAsync();
        Assert.Equal(0, (await counted).ExitCode);
        await CountsAsync(node, 0);
    }

    [Fact]
    public async Task A_command_that_takes_too_long_is_given_up()
    {
        await using var node = await TestNode.StartAsync();
        // The headers have to arrive within the same time.
        Assert.Equal((1, "The command did not finish within 5 s"), await node.RunAsync("text idle", timeout: 5));
    }

    [Fact]
    public async Task A_node_that_stops_ends_its_commands_and_frees_its_port()
    {
        var node = await TestNode.StartToStopAsync();
        var counted = node.RunAsync("text count");
        await CountsAsync(node, 1);
        await node.DisposeAsync();
        var (exitCode, output) = await counted.WaitAsync(Limit);
        Assert.Equal(1, exitCode);
        Assert.EndsWith("the node is stopping", output, StringComparison.Ordinal);

        await using var next = await TestNode.StartAsync(TestNode.Settings with { Port = node.Url.Port });
        Assert.Equal((0, "hello"), await next.RunAsync("text echo hello"));
    }

    [Fact]
    public async Task A_failed_connection_has_its_own_exit_code()
    {
        var node = await TestNode.StartToStopAsync();
        await node.DisposeAsync();
        var (exitCode, output) = await node.RunAsync("text echo hello");
        Assert.Equal(3, exitCode);
        Assert.StartsWith($"Cannot connect to {node.Address}: ", output, StringComparison.Ordinal);
    }

    private static Task CountsAsync(TestNode node, int clients) => Eventually.Holds(
        () => Task.FromResult(node.Text.Counting), counting => counting == clients, $"{clients} counting", Limit);
}
