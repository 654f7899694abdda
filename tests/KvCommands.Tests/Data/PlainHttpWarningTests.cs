namespace KvCommands.Tests.Data;

public sealed class PlainHttpWarningTests
{
    [Theory]
    [InlineData("http://kv.invalid:8080", "http://kv.invalid:8080")]
    [InlineData("HTTP://192.0.2.1/kv", "http://192.0.2.1")]
    [InlineData("http://[2001:db8::1]:1", "http://[2001:db8::1]:1")]
    [InlineData("http://localhost.invalid", "http://localhost.invalid")]
    [InlineData("http://127.0.0.1.invalid", "http://127.0.0.1.invalid")]
    [InlineData("http://localhost,https://a,http://b,http://c,http://b", "http://b, http://c")]
    public void One_warning_names_every_plain_url_beyond_loopback(string urls, string named)
    {
        Assert.Contains($"unencrypted to {named}. ", Warning(urls));
        Assert.DoesNotContain("sesame", Warning(urls));
    }

    [Theory]
    [InlineData("http://localhost:8080,http://LOCALHOST,http://127.0.0.1,http://127.3.2.1,http://[::1]", "sesame")]
    [InlineData("https://kv.invalid", "sesame")]
    [InlineData("http://kv.invalid", null)]
    public void Nothing_is_said_while_no_api_key_is_exposed(string urls, string? apiKey) =>
        Assert.Null(Warning(urls, apiKey));

    private static string? Warning(string urls, string? apiKey = "sesame") =>
        PlainHttpWarning.For(new KvClientOptions { ApiKey = apiKey }.WithNodes(urls), RingNaming.Usual);
}
