namespace KvNode.Tests.Settings;

public sealed class VariablesTests
{
    [Fact]
    public void Every_variable_sets_a_known_key() =>
        Assert.All(Variables.Keys.Values, key => Assert.True(ConfigLayers.Reference.HasPath(key), key));

    [Theory]
    [InlineData("Host=db;Password=a\"b#c//d$e{f}g\\h")]
    [InlineData("${HOME} ${?KV_NONE}")]
    [InlineData("two\nlines\r\nand \"\"\" more")]
    public void The_text_of_a_variable_stays_as_it_is(string text) => Assert.Equal(
        text,
        ConfigLayers.Load([], [], Variable.Of(("KV_POSTGRES", text)))
            .GetString("kv.storage.postgres.connection-string"));

    /// <summary>Docker leaves the quotes of such a file, a shell the end of a line of Windows.</summary>
    [Theory]
    [InlineData("/var/lib/kv\r")]
    [InlineData(" /var/lib/kv\t")]
    [InlineData("\"/var/lib/kv\"")]
    [InlineData("'/var/lib/kv'\r")]
    public void Quotes_and_whitespace_from_an_env_file_are_stripped(string text) => Assert.Equal(
        "/var/lib/kv", ConfigLayers.Load([], [], Variable.Of(("KV_DATA", text))).GetString("kv.node.data"));

    [Theory]
    [InlineData("EU-West.1a", "eu-west.1a")]
    [InlineData("01", "01")]
    [InlineData("Off", null)]
    public void A_zone_is_lowercased(string text, string? zone) =>
        Assert.Equal(zone, NodeSettings.Read(ConfigLayers.Load([], [], Variable.Of(("KV_ZONE", text)))).Zone);

    [Theory]
    [InlineData("")]
    [InlineData("rack 1")]
    [InlineData("a,b")]
    [InlineData("zürich")]
    [InlineData("a123456789b123456789c123456789d123456789e123456789f123456789g123")]
    public void An_empty_or_malformed_zone_is_a_fault(string text)
    {
        var config = ConfigLayers.Load([], [], Variable.Of(("KV_ZONE", text)));

        var fault = Assert.Throws<SettingsException>(() => NodeSettings.Read(config));

        Assert.EndsWith("must be 1 to 63 letters, digits, dots or hyphens, or off (KV_ZONE)", fault.Message);
    }

    [Fact]
    public void A_fault_names_the_variable()
    {
        var config = ConfigLayers.Load([], [], Variable.Of(("KV_HTTP_PORT", "many")));

        var fault = Assert.Throws<SettingsException>(() => NodeSettings.Read(config));

        Assert.Equal("kv.http.port: 'many' is not a whole number (KV_HTTP_PORT)", fault.Message);
    }
}
