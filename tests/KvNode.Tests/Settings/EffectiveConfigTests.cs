using Akka.Configuration;
using KvNode.Settings;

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
    public void What_came_from_a_variable_is_masked_too()
    {
        var config = ConfigLayers.Load(
            [], ["akka.x.password=${SECRET}"],
            Variable.Of(("SECRET", "hush"), ("KV_POSTGRES", "Host=db;Password=hush")));

        var described = EffectiveConfig.Describe(config);

        Assert.DoesNotContain("hush", described);
        Assert.Contains("akka.x.password = ***", described);
    }
}
