using Akka.Configuration;

namespace KvNode.Tests.Settings;

public sealed class EffectiveConfigTests
{
    [Fact]
    public void Each_value_has_a_line()
    {
        var described = EffectiveConfig.Describe(ConfigurationFactory.ParseString(
            "a { port = 1, list = [x, \"y z\"], none = [], text = \"two\\nlines\" }"));

        Assert.Equal("a.list = [x, y z]\na.none = []\na.port = 1\na.text = two lines", described);
    }

    [Fact]
    public void The_defaults_have_no_changes() => Assert.Empty(ChangesOf());

    [Fact]
    public void Changes_are_the_keys_with_another_value_or_without_a_default() => Assert.Equal(
        "akka.loglevel = DEBUG\nkv.http.port = 1\nkv.ring.nodes = [a:1, b:1]",
        ChangesOf("kv.http.port=1", "kv.log.level=info", "akka.loglevel=DEBUG", "kv.ring.nodes=[\"a:1\", \"b:1\"]"));

    [Fact]
    public void A_changed_secret_is_listed_and_masked()
    {
        var config = ConfigurationFactory.ParseString("a { password = hush, link = \"Host=db;Password=hush\" }");
        var defaults = ConfigurationFactory.ParseString("a { password = other, link = none }");

        Assert.Equal(
            "a.link = Host=db;Password=***\na.password = ***", EffectiveConfig.DescribeChanges(config, defaults));
    }

    [Theory]
    [InlineData("a.certificate.password", "hush", "***")]
    [InlineData("a.api-token", "hush", "***")]
    [InlineData("a.connection", "Host=db;Password=hush;Port=5432", "Host=db;Password=***;Port=5432")]
    [InlineData("a.connection", "Host=db;PSW='hush;hush';Port=1", "Host=db;PSW=***;Port=1")]
    [InlineData("a.connection", "Host=db;Pwd='hush''hush';Port=1", "Host=db;Pwd=***;Port=1")]
    [InlineData("a.connection", "Host=db;Password = \"hush;\"\"hush\";Port=1", "Host=db;Password = ***;Port=1")]
    [InlineData("a.connection", "Host=db;Password=hush;hush", "Host=db;Password=***")]
    [InlineData("a.endpoint", "http://me:hush@host:4318", "http://me:***@host:4318")]
    [InlineData("a.endpoint", "http://host:4318", "http://host:4318")]
    [InlineData("a.otlp-endpoint", "http://host:4318", "http://host:4318")]
    [InlineData("a.otlp-endpoint", "https://hush@host/otlp?key=hush", "https://***@host/otlp?***")]
    [InlineData("a.otlp-endpoint", "me:hu/s@h@host", "***@host")]
    [InlineData("a.otlp-endpoint", "http://host?user=me@home&key=hush", "http://***")]
    public void Secrets_are_masked(string path, string value, string expected) =>
        Assert.Equal(expected, Secrets.Masked(path, value));

    [Fact]
    public void Secrets_from_variables_are_masked_too()
    {
        var config = ConfigLayers.Load(
            [], ["akka.x.password=${SECRET}"],
            Variable.Of(("SECRET", "hush"), ("KV_POSTGRES", "Host=db;Password=hush")));

        var described = EffectiveConfig.Describe(config);

        Assert.DoesNotContain("hush", described);
        Assert.Contains("akka.x.password = ***", described);
    }

    private static string ChangesOf(params string[] assignments) =>
        EffectiveConfig.DescribeChanges(ConfigLayers.Load([], assignments, Variable.Of()), ConfigLayers.Reference);
}
