using System.Text.RegularExpressions;
using KvHttp.Reports;

namespace KvHttp.Tests.Reports;

/// <summary>The files of the web page, as the listener serves them.</summary>
public sealed partial class WebTests : IAsyncLifetime
{
    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync();

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Fact]
    public async Task The_page_and_all_that_it_names_are_served_by_the_node()
    {
        var left = new Queue<string>(["/"]);
        var seen = new Dictionary<string, string?>();
        while (left.TryDequeue(out var path))
        {
            if (seen.ContainsKey(path))
                continue;
            var answer = await _listener.SendAsync("GET", path);
            Assert.True(answer.Status == 200, $"{path}: {answer.Status} {answer.Text}");
            seen[path] = answer["Content-Type"];
            foreach (Match name in Reference().Matches(answer.Text))
                left.Enqueue(new Uri(new Uri("http://kv" + path), name.Groups[1].Value).AbsolutePath);
        }

        Assert.Equal("text/html; charset=utf-8", seen["/"]);
        Assert.Equal("text/css; charset=utf-8", seen["/web/style.css"]);
        Assert.Equal("text/javascript; charset=utf-8", seen["/web/main.js"]);
        Assert.Equal(WebFiles.Load().Select(file => file.Path).Where(path => !path.StartsWith("/openapi")).Order(),
            seen.Keys.Order());
    }

    [Fact]
    public async Task Every_file_names_its_charset()
    {
        foreach (var (path, _) in WebFiles.Load())
            Assert.EndsWith("; charset=utf-8", (await _listener.SendAsync("GET", path))["Content-Type"]);
    }

    [Fact]
    public async Task A_browser_may_load_nothing_from_elsewhere_and_nobody_may_frame_the_page()
    {
        var page = await _listener.SendAsync("GET", "/");

        Assert.StartsWith("default-src 'none';", page["Content-Security-Policy"]);
        Assert.DoesNotContain("unsafe", page["Content-Security-Policy"]);
        Assert.Equal(("DENY", "no-referrer"), (page["X-Frame-Options"], page["Referrer-Policy"]));
        Assert.Contains("frame-ancestors 'none'", page["Content-Security-Policy"]);
        Assert.Equal("nosniff", page["X-Content-Type-Options"]);
    }

    [Fact]
    public async Task A_browser_that_has_the_file_gets_no_body_again()
    {
        var first = await _listener.SendAsync("GET", "/web/main.js");
        var second = await _listener.SendAsync("GET", "/web/main.js", null, "If-None-Match: " + first["ETag"]);
        var other = await _listener.SendAsync("GET", "/web/dom.js", null, "If-None-Match: " + first["ETag"]);

        Assert.Equal("no-cache", first["Cache-Control"]);
        Assert.Equal((304, first["ETag"], ""), (second.Status, second["ETag"], second.Text));
        Assert.Equal(200, other.Status);
    }

    [Fact]
    public async Task HEAD_returns_the_length_and_other_methods_are_not_allowed()
    {
        var get = await _listener.SendAsync("GET", "/");
        var head = await _listener.SendAsync("HEAD", "/");
        var post = await _listener.SendAsync("POST", "/", "v");

        Assert.Equal((200, get["Content-Length"]), (head.Status, head["Content-Length"]));
        Assert.Equal((405, "GET, HEAD"), (post.Status, post["Allow"]));
        post.Problem();
    }

    /// <summary>What a page loads (not where its links lead), and what a module imports.</summary>
    [GeneratedRegex("""(?:<(?:link|script)\b[^>]*(?:href|src)="|from ')([^"']+)["']""")]
    private static partial Regex Reference();
}
