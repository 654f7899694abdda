using System.CommandLine;
using KvNode.Commands;

namespace KvNode.Tests.Commands;

public sealed class PrintConfigTests
{
    [Fact]
    public async Task It_prints_defaults_options_and_derived_keys_and_creates_no_data_folder()
    {
        var folder = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());

        var (exitCode, output, errors) = await PrintAsync("--data", folder, "--set", "kv.range.threads=7");

        Assert.Equal((0, ""), (exitCode, errors));
        var lines = output.ReplaceLineEndings("\n").Split('\n');
        Assert.Contains("kv.http.port = 8080", lines);
        Assert.Contains($"kv.node.data = {folder}", lines);
        Assert.Contains("akka.actor.range-dispatcher.dedicated-thread-pool.thread-count = 7", lines);
        Assert.False(Path.Exists(folder));
    }

    [Fact]
    public async Task Secrets_are_masked_in_derived_keys_too()
    {
        var (exitCode, output, _) = await PrintAsync(
            "--set", "kv.storage.provider=postgres",
            "--set", "kv.storage.postgres.connection-string=\"Host=127.0.0.1;Password=hush\"",
            "--set", "kv.telemetry.otlp-endpoint=\"http://me:hush@127.0.0.1:4318\"",
            "--set", "akka.remote.dot-netty.tcp.ssl.certificate.password=hush");

        Assert.Equal(0, exitCode);
        Assert.DoesNotContain("hush", output);
        Assert.Contains("akka.persistence.journal.sql.connection-string = Host=127.0.0.1;Password=***", output);
    }

    [Fact]
    public async Task An_invalid_configuration_is_bad_usage()
    {
        var (exitCode, output, errors) = await PrintAsync("--set", "kv.http.prot=1");

        Assert.Equal((2, ""), (exitCode, output));
        Assert.Contains("did you mean kv.http.port?", errors);
    }

    private static async Task<(int ExitCode, string Output, string Errors)> PrintAsync(params string[] options)
    {
        using StringWriter output = new(), errors = new();
        var exitCode = await CommandLine.Parse(["run", "--print-config", .. options])
            .InvokeAsync(new InvocationConfiguration { Output = output, Error = errors });
        return (exitCode, output.ToString(), errors.ToString());
    }
}
