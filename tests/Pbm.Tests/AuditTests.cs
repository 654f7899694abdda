using System.Text.Json.Nodes;
using KvNode.Admin.Pbm;

namespace Pbm.Tests;

public sealed class AuditTests
{
    [Theory]
    [InlineData("text echo hi", "ok")]
    [InlineData("text refuse", "failed")]
    [InlineData("text fail", "unknown")]
    public async Task A_command_is_recorded_at_its_start_and_its_end(string command, string outcome)
    {
        NodeErrors.Expect(34);
        await using var node = new SecuredNode();
        await node.StartAsync();

        await node.RunAsync(node.Folder.AdminKey, command);

        Assert.Equal([$"admin|127.0.0.1|{command}|started", $"admin|127.0.0.1|{command}|{outcome}"], RecordsOf(node));
    }

    [Fact]
    public async Task Refusals_are_recorded_but_reports_and_help_are_not()
    {
        await using var node = new SecuredNode();
        var monitor = node.Folder.AddKey("m", "monitor = true");
        var palette = node.Text.Create();
        palette.Add(new NodeCommand("status", "", (_, _) => Task.FromResult(new Answer("fine"))).ForMonitors());
        await node.StartAsync(palette: palette);

        foreach (var command in new[] { "text status", "help text echo", "text echo hi" })
            await node.RunAsync(monitor, command);
        await node.RunAsync("a-wrong-key", "text echo hi");

        Assert.Equal(["m|127.0.0.1|text echo hi|refused", "|127.0.0.1||refused"], RecordsOf(node));
    }

    [Fact]
    public async Task The_refusal_of_an_expired_api_key_names_it()
    {
        await using var node = new SecuredNode();
        var expired = node.Folder.AddKey("old", "admin = true", DateTimeOffset.UtcNow.AddDays(-1));
        await node.StartAsync();

        await node.RunAsync(expired, "text echo hi");

        Assert.Equal(["old|127.0.0.1||refused"], RecordsOf(node));
    }

    private static IEnumerable<string> RecordsOf(SecuredNode node) =>
        from line in node.Log
        where line.StartsWith('{')
        let json = JsonNode.Parse(line)!
        select $"{json["apiKey"]}|{json["client"]}|{json["command"]}|{json["outcome"]}";
}
