using System.Text.RegularExpressions;
using Xunit.Abstractions;

namespace KvDeploy.Tests;

/// <summary>Follows docs/operate/security.md in an empty folder. A sandbox has its ports to itself.</summary>
[Needs(Need.Sandboxes, Need.Curl, Need.ShellTools)]
public sealed class SecureSetupSpecs(ITestOutputHelper output) : IAsyncLifetime
{
    private readonly SandboxHost _host = new();

    [Fact, Needs(Need.OpenSsl)]
    public async Task Three_commands_lead_from_an_empty_folder_to_a_write_on_three_secured_nodes()
    {
        var commands = Manual.Commands("operate/security.md", "Setting up");
        Assert.Equal(3, commands.Split("\n\n").Length);

        var box = await Start($"{commands} echo $KV_API_KEY > key; echo finished; wait", until: "finished");

        Assert.Contains("HTTP/1.1 201", box.Process.StandardOutput);
        const string Get = "curl -si --retry 30 --retry-delay 1 --retry-connrefused --cacert secure/ca.pem "
            + "'https://127.0.0.3:8443/v0/entity?id=greeting&ack=3'";
        Assert.EndsWith("hello\n", await box.Run(Shell($"{Get} -H \"Authorization: Bearer $(cat key)\"")));
        Assert.StartsWith("HTTP/1.1 401", await box.Run(Shell(Get)));
        foreach (var port in (int[])[8443, 4053])
        {
            Assert.Contains("Verification: OK", await box.Run(Shell(
                $"openssl s_client -connect 127.0.0.2:{port} -verify_ip 127.0.0.2 -CAfile secure/ca.pem -x509_strict "
                + "-verify_return_error -cert secure/127.0.0.1/node.pem -key secure/127.0.0.1/node.key < /dev/null")));
        }

        Assert.DoesNotContain((await box.Run(Shell("cat key"))).Trim(), box.Process.Output);
    }

    [Fact]
    public async Task A_local_ring_prints_commands_that_work_also_at_a_second_start_with_a_lost_folder()
    {
        const string Local = "exec akka-kv local --secure --data \"Ann's data\"";
        var box = await Start(Local, until: "Ctrl+C");
        var first = Printed();
        Assert.Contains("hello", await box.Run(Shell(string.Join('\n', first))));
        await _host.Remove(box);

        box = await Start($"rm -r */node2; {Local}", until: "Ctrl+C");
        Assert.Contains("hello", await box.Run(Shell(first[2])));
        var second = Printed();
        Assert.Contains("HTTP/1.1 201", await box.Run(Shell(
            $"{second[0]}; {second[1]} --fail --retry 9 --retry-all-errors; {second[3]}")));

        string[] Printed() => [.. Regex.Matches(box.Process.StandardOutput, "(?m)^  .*").Select(line => line.Value)];
    }

    public Task InitializeAsync() => _host.Open();

    public async Task DisposeAsync()
    {
        output.WriteLine(_host.Output);
        await _host.DisposeAsync();
    }

    /// <summary>Without the image's variables, as on an ordinary machine.</summary>
    private static string[] Shell(string script) => ["bash", "-ec", $"unset ${{!KV_*}}; cd /home/app; {script}"];

    private async Task<Sandbox> Start(string script, string until)
    {
        var home = await _host.Volume("home", Image.Group);
        var box = await _host.Start(new("machine", Image.User, Shell(script), [], new() { ["/home/app"] = home }));
        await Eventually.Holds(
            () => Task.FromResult(box.Process.StandardOutput), said => said.Contains(until) || box.Process.HasExited,
            $"says '{until}'", Sandbox.Limit);
        return box;
    }
}
