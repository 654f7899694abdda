using CliWrap;
using KvTesting.Processes;

namespace Pbm.Tests;

/// <summary>The program as scripts use it.</summary>
public sealed class ProcessTests
{
    [Fact]
    public async Task Exit_codes_tell_what_happened()
    {
        NodeErrors.Expect("it broke");
        await using var node = await TestNode.StartToStopAsync();
        Assert.Equal((0, "hello world\n", ""), await Run("", node.Address, "text", "echo", "-m", "hello world"));
        Assert.Equal((1, "", "it broke\n"), await Run("", node.Address, "text", "fail"));
        Assert.Equal(2, (await Run("", node.Address, "text", "sing")).ExitCode);
        Assert.Equal(2, (await Run("", "--verbose")).ExitCode);
        await node.DisposeAsync();
        Assert.Equal(3, (await Run("", node.Address, "text", "echo")).ExitCode);
    }

    [Fact]
    public async Task Commands_come_through_a_pipe()
    {
        NodeErrors.Expect("it broke");
        await using var node = await TestNode.StartAsync();
        Assert.Equal(
            (1, "one\n{\"command\":\"text echo two\",\"lines\":[\"two\"]}\n", "it broke\n"),
            await Run("text echo one\n\ntext fail\ntext echo two -o json\nexit\ntext echo three\n", node.Address));
    }

    private static async Task<(int ExitCode, string Output, string Errors)> Run(string input, params string[] arguments)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "Pbm.dll");
        var result = await (input | Cli.Wrap("dotnet").WithArguments([program, .. arguments]))
            .TryAsync(TimeSpan.FromSeconds(30));
        return (result.ExitCode, Lines(result.StandardOutput), Lines(result.StandardError));
    }

    private static string Lines(string text) => text.Replace(Environment.NewLine, "\n", StringComparison.Ordinal);
}
