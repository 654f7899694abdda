using System.Collections.Concurrent;
using System.Net.Sockets;
using KvTesting.Network;

namespace KvCluster.Tests.Languages;

/// <summary>The manual's <c>send</c>, against a server that fails each request once and then answers 200.</summary>
public sealed class RetryExampleTests
{
    private const int NoAnswer = 0;

    private static readonly (string Method, int Status, string Body, string Result)[] Failures =
    [
        ("GET", NoAnswer, "", "200"),
        ("DELETE", 503, """{"outcome":"not-applied"}""", "200"),
        ("DELETE", 504, """{"outcome":"not-applied"}""", "200"),
        ("DELETE", 504, """{"outcome":"unknown"}""", "unknown"),
        ("DELETE", 502, "<h1>Bad Gateway</h1>", "unknown"),
        ("DELETE", 500, "{}", "unknown"),
        ("DELETE", NoAnswer, "", "unknown"),
        ("DELETE", 400, "{}", "refused"),
        ("DELETE", 412, "{}", "412"),
    ];

    private static readonly string Methods = string.Join(", ", Failures.Select(failure => $"'{failure.Method}'"));

    private readonly ConcurrentDictionary<string, bool> _failed = new();

    [Fact]
    [Needs(Need.TypeScript)]
    public Task TypeScript_repeats_no_write_that_may_have_applied() => AssertResults("retry.ts", $$"""
        {{LanguagesPage.Send("ts")}}
        for (const [id, method] of [{{Methods}}].entries()) {
          console.log(await send(method, 'entity', { id: `${id}` }).then(
            answer => `${answer.status}`, error => (error instanceof OutcomeUnknown ? 'unknown' : 'refused')));
        }
        """);

    [Fact]
    [Needs(Need.Python)]
    public Task Python_repeats_no_write_that_may_have_applied() => AssertResults("retry.py", $$"""
        {{LanguagesPage.Send("python")}}
        for key, method in enumerate([{{Methods}}]):
            try:
                print(send(method, "entity", {"id": key}).status)
            except OutcomeUnknown:
                print("unknown")
            except RuntimeError:
                print("refused")
        """);

    private async Task AssertResults(string file, string program)
    {
        using var server = new Listener(Answer);
        using var folder = new ScriptFolder(server.Address);
        folder.Write(file, program);

        Assert.Equal(Failures.Select(failure => failure.Result), (await folder.Run(file)).TrimEnd().Split('\n'));
    }

    private async Task Answer(TcpClient caller, CancellationToken end)
    {
        using var reader = new StreamReader(caller.GetStream());
        var head = new List<string>();
        while (await reader.ReadLineAsync(end) is { Length: > 0 } line)
            head.Add(line);
        if (head is not [var request, ..])
            return;

        var (status, body) = (200, "");
        if (_failed.TryAdd(request, true))
        {
            var failure = Failures[_failed.Count - 1];
            (status, body) = (failure.Status, failure.Body);
        }

        var answer = $"HTTP/1.1 {status} Status\r\nConnection: close\r\nContent-Length: {body.Length}\r\n\r\n{body}";
        if (status != NoAnswer)
            await caller.GetStream().WriteAsync(Encoding.ASCII.GetBytes(answer), end);
    }
}
