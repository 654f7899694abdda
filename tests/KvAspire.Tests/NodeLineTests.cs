using Akka.Kv.Aspire.Hosting;
using Microsoft.Extensions.Logging;

namespace KvAspire.Tests;

public sealed class NodeLineTests
{
    [Theory]
    [InlineData("info    Node[1]: an error is no error", LogLevel.Information)]
    [InlineData("warning Node[2]: slow", LogLevel.Warning)]
    [InlineData("error   Node[3]: broken", LogLevel.Error)]
    public void An_entry_has_its_own_level_and_loses_its_time(string text, LogLevel level) =>
        Assert.Equal((level, text), NodeLine.Read($"2026-01-02T03:04:05.678Z {text}", LogLevel.Debug));

    [Theory]
    [InlineData("   at Node.Start()", LogLevel.Error, LogLevel.Error)]
    [InlineData("the error count = 0", LogLevel.Information, LogLevel.Information)]
    [InlineData("", LogLevel.Information, LogLevel.Information)]
    [InlineData("Unhandled exception. System.Exception", LogLevel.Information, LogLevel.Error)]
    public void Another_line_continues_its_entry_unless_it_is_a_crash(string line, LogLevel before, LogLevel level) =>
        Assert.Equal((level, line), NodeLine.Read(line, before));
}
