using System.Text.Json.Nodes;
using KvNode.Access;
using KvTesting.Secure;
using Microsoft.Extensions.Logging.Testing;

namespace KvNode.Tests.Access;

public sealed class KeyAuditTests
{
    [Fact]
    public void Each_change_of_an_API_key_is_recorded_once_and_only_by_its_name()
    {
        using var folder = new TestSecureFolder();
        var log = new FakeLogger();
        var time = TimeProvider.System;
        var access = NodeAccess.Load(AccessSettings.Default with { Folder = folder.Path }, "localhost", time)!;
        new KeyAudit(access, log, time).Start();

        string[] files =
            [Shop('a', "read"), "# a comment\n" + Shop('a', "read"), "shop {", Shop('a', "write"), Shop('b', "write")];
        foreach (var file in files)
        {
            folder.Write("access.conf", file);
            access.ReloadNow();
        }

        var lines = log.Collector.GetSnapshot().Select(line => line.Message).ToList();
        Assert.Equal(
            ["load admin", "add shop", "remove admin", "change shop", "change shop"],
            lines.Select(line => JsonNode.Parse(line)!).Select(json => $"{json["operation"]} {json["name"]}"));
        Assert.All(lines, line => Assert.DoesNotMatch("[0-9a-f]{12}", line));
    }

    private static string Shop(char digit, string role) =>
        $"shop {{ sha256 = \"{new string(digit, 64)}\", {role} = [\"shop/\"] }}";
}
