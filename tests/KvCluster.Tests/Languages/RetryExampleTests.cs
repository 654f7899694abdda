using System.Collections.Concurrent;
using System.Net.Sockets;
using KvTesting.Network;

namespace KvCluster.Tests.Languages;

/// <summary>The manual's <c>send</c> and <c>watch</c>, against servers that fail.</summary>
[Needs(Need.Python)]
public sealed class RetryExampleTests
{
    private const int NoAnswer = 0;
    private const int Silence = -1;

    private static readonly (string Method, int Status, string Body, string Result)[] Failures =
    [
        ("GET", NoAnswer, "", "200"),
        ("DELETE", 503, """{"outcome":"not-applied"}""", "200"),
        ("DELETE", 504, """{"outcome":"not-applied"}""", "200"),
        ("DELETE", 504, """{"outcome":"unknown"}""", "unknown"),
        ("DELETE", 502, "<h1>Bad Gateway</h1>", "unknown"),
        ("DELETE", 500, "{}", "unknown"),
        ("DELETE", NoAnswer, "", "unknown"),
        ("DELETE", 429, "{}", "200"),
        ("DELETE", 400, """{"outcome":"not-applied"}""", "rejected"),
        ("DELETE", 412, "{}", "412"),
    ];

    private static readonly string Methods = string.Join(", ", Failures.Select(failure => $"'{failure.Method}'"));

    [Fact]
    public async Task No_write_that_may_have_applied_is_repeated()
    {
        var failed = new ConcurrentDictionary<string, bool>();
        using var server = Serve(request =>
        {
            if (!failed.TryAdd(request, true))
                return (200, "");
            var failure = Failures[failed.Count - 1];
            return (failure.Status, failure.Body);
        });

        var output = await Run(server.Address, $$"""
            for key, method in enumerate([{{Methods}}]):
                try:
                    print(send(method, "entity", {"id": key}).status)
                except OutcomeUnknown:
                    print("unknown")
                except Rejected:
                    print("rejected")
            """);

        Assert.Equal(Failures.Select(failure => failure.Result), output.TrimEnd().Split('\n'));
    }

    [Fact]
    public async Task A_write_whose_connection_is_refused_is_repeated_and_then_called_not_applied()
    {
        var output = await Run($"127.0.0.1:{FreePorts.Next()}", """
            try:
                send("PUT", "entity", {"id": "a"}, b"1")
            except NotApplied as error:
                print(type(error.__cause__).__name__, len(pauses))
            """);

        Assert.Equal("ConnectionRefusedError 4\n", output);
    }

    [Fact]
    public async Task A_watch_outlasts_a_restart_of_a_minute_and_reports_it()
    {
        var requests = 0;
        using var server = Serve(_ => Interlocked.Increment(ref requests) switch
        {
            1 => (200, "before"),
            <= 31 => (NoAnswer, ""),
            <= 61 => (503, "{}"),
            _ => (200, "after"),
        });

        var output = await Run(server.Address, """
            reports = []
            values = watch("a", reports.append)
            print(next(values), next(values), sum(pauses), reports.index(None))
            """);

        Assert.Equal("before after 60 60\n", output);
    }

    [Fact]
    public async Task A_watch_reports_silence_and_asks_again()
    {
        using var server = Serve(
            request => request.Contains("wait=0", StringComparison.Ordinal) ? (200, "after") : (Silence, ""));

        var output = await Run(server.Address, """
            def report(error):
                global TIMEOUT_SECONDS
                TIMEOUT_SECONDS = 60
                print(error)

            TIMEOUT_SECONDS = 1
            print(next(watch("a", report)))
            """);

        Assert.Equal("no answer: timed out\nNone\nafter\n", output);
    }

    /// <summary>The program's pauses take no time, and are listed in <c>pauses</c>.</summary>
    private static async Task<string> Run(string address, string program)
    {
        using var folder = new ScriptFolder(address);
        folder.Write("retry.py", $"""
            {LanguagesPage.Send}
            {LanguagesPage.Function("watch")}
            pauses = []
            time.sleep = pauses.append
            {program}
            """);
        return await folder.Run("retry.py");
    }

    /// <param name="choose">Gets the first line of each request.</param>
    private static Listener Serve(Func<string, (int Status, string Body)> choose) =>
        new((caller, end) => Answer(caller, choose, end));

    private static async Task Answer(
        TcpClient caller, Func<string, (int Status, string Body)> choose, CancellationToken end)
    {
        using var reader = new StreamReader(caller.GetStream());
        var head = new List<string>();
        while (await reader.ReadLineAsync(end) is { Length: > 0 } line)
            head.Add(line);
        if (head is not [var request, ..])
            return;

        var (status, body) = choose(request);
        var answer = $"HTTP/1.1 {status} Status\r\nConnection: close\r\nContent-Length: {body.Length}\r\n\r\n{body}";
        if (status == Silence)
            await reader.ReadToEndAsync(end);
        else if (status != NoAnswer)
            await caller.GetStream().WriteAsync(Encoding.ASCII.GetBytes(answer), end);
    }
}
