namespace KvCommands.Tests.Data;

/// <summary>Where the released output of <c>--json</c> differs from that of an export.</summary>
public sealed class JsonRowTests
{
    [Theory]
    [InlineData("C3A40A", @"""value"":""ä\n""", @"""value"":""ä\n""")]
    [InlineData("1B", @"""value"":""\u001B""", @"""valueBase64"":""Gw==""")]
    [InlineData("FF", @"""valueBase64"":""/w==""", @"""valueBase64"":""/w==""")]
    public void Only_an_export_writes_control_characters_as_Base64(string hex, string printed, string exported)
    {
        var entry = new KvEntry("k", Convert.FromHexString(hex), default, null);

        Assert.Equal($$"""{"key":"k",{{printed}},"version":"0000000000000000"}""", Row.Of(entry).ToLine(asJson: true));
        Assert.Equal($$"""{"key":"k",{{exported}}}""" + "\n", Export(entry));
    }

    [Theory]
    [InlineData(0, "00Z", "00.000Z")]
    [InlineData(120, "00.12Z", "00.120Z")]
    public void Only_an_export_keeps_the_trailing_zeros_of_a_time(int milliseconds, string printed, string exported)
    {
        var entry = new KvEntry("k", [], default, DateTimeOffset.FromUnixTimeMilliseconds(milliseconds));

        Assert.Contains($"\"expiresAt\":\"1970-01-01T00:00:{printed}\"", Row.Of(entry).ToLine(asJson: true));
        Assert.Contains($"\"expiresAt\":\"1970-01-01T00:00:{exported}\"", Export(entry));
    }

    private static string Export(KvEntry entry)
    {
        using var writer = EntryWriter.For(FileFormat.Jsonl);
        writer.Write(entry);
        return Encoding.UTF8.GetString(writer.Lines.ToArray());
    }
}
