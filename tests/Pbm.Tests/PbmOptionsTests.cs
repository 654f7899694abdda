using System.Net.Security;
using KvNode.Settings;

namespace Pbm.Tests;

public sealed class PbmOptionsTests
{
    [Fact]
    public void Without_a_host_it_calls_where_a_node_listens_by_default()
    {
        var node = NodeSettings.Read(ConfigLayers.Reference).Pbm;
        var options = PbmOptions.Read([], _ => null, TextWriter.Null, TextWriter.Null, out _)!;
        Assert.Equal($"{node.Host}:{node.Port}", options.Address);
    }

    [Theory]
    [InlineData("", "127.0.0.1:9110", "")]
    [InlineData("cluster show", "127.0.0.1:9110", "cluster show")]
    [InlineData("10.0.0.1 cluster show", "10.0.0.1:9110", "cluster show")]
    [InlineData("localhost", "localhost:9110", "")]
    [InlineData("db1:9111 cluster show -o json", "db1:9111", "cluster show -o json")]
    [InlineData("[::1]:9111 help", "[::1]:9111", "help")]
    [InlineData("[::1] help", "[::1]:9110", "help")]
    [InlineData("::1 help", "[::1]:9110", "help")]
    [InlineData("LocalHost help", "localhost:9110", "help")]
    [InlineData("--timeout 5 db1:9111 kv get --timeout 7", "db1:9111", "kv get --timeout 7")]
    public void The_host_comes_first_then_the_command(string line, string host, string command)
    {
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var options = PbmOptions.Read(words, _ => null, TextWriter.Null, TextWriter.Null, out _)!;
        Assert.Equal((host, command), (options.Address, string.Join(' ', options.Command)));
    }

    [Theory]
    [InlineData("--timeout", "Required argument missing for option: '--timeout'.")]
    [InlineData("--timeout soon", "--timeout needs a positive number of seconds")]
    [InlineData("--ca", "Required argument missing for option: '--ca'.")]
    [InlineData("--ca missing.pem help", "Cannot use 'missing.pem' (--ca or KV_CA): Could not find")]
    [InlineData("--ca Pbm.dll help", "Cannot use 'Pbm.dll' (--ca or KV_CA): no PEM certificate found")]
    [InlineData("--verbose", "pbm has no option --verbose")]
    [InlineData("db1:port", "'db1:port' is not a valid host:port")]
    [InlineData("db1:70000", "'db1:70000' is not a valid host:port")]
    [InlineData(":9110", "':9110' is not a valid host:port")]
    public void Bad_usage_is_explained(string line, string fault)
    {
        using var errors = new StringWriter();
        Assert.Null(PbmOptions.Read(line.Split(' '), _ => null, TextWriter.Null, errors, out var exitCode));
        Assert.Equal(2, exitCode);
        Assert.StartsWith(fault, errors.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("127.0.0.1", "secret")]
    [InlineData("localhost", "secret")]
    [InlineData("::1", "secret")]
    [InlineData("https://db1", "secret")]
    [InlineData("10.0.0.1", null)]
    [InlineData("localhost.example.com", null)]
    public void The_API_key_travels_only_over_TLS_or_loopback(string host, string? sent)
    {
        var options = PbmOptions.Read(
            [host], name => name == "KV_API_KEY" ? "\"secret\"\r\n" : "", TextWriter.Null, TextWriter.Null, out _)!;
        Assert.Equal(sent, options.KeyToSend);
        Assert.DoesNotContain("secret", options.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("127.0.0.1", true, true)]
    [InlineData("127.0.0.1", false, false)]
    [InlineData("db1", true, false)]
    public void Another_name_is_accepted_only_on_loopback_from_a_given_authority(string host, bool ca, bool accepted)
    {
        var options = new PbmOptions(new Uri($"https://{host}"), null, []) { Authorities = ca ? [] : null };
        Assert.Equal(accepted, NodeTrust.IsAcceptable(options, SslPolicyErrors.RemoteCertificateNameMismatch));
    }

    [Theory]
    [InlineData("--help", "cluster show")]
    [InlineData("--version", ".")]
    public void Help_and_version_exit_with_0(string option, string told)
    {
        using var output = new StringWriter();
        Assert.Null(PbmOptions.Read([option], _ => null, output, TextWriter.Null, out var exitCode));
        Assert.Equal(0, exitCode);
        Assert.Contains(told, output.ToString(), StringComparison.Ordinal);
    }
}
