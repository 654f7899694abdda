using KvCommands.Bulk.Import;

namespace KvCommands.Tests.Bulk;

/// <summary>The ring begins with a value under the key "a", which is "YQ==" in Base64.</summary>
public sealed class BlankingTests
{
    private const string KeysOnly = """{"header":{},"kvs":[{"key":"YQ=="},{"key":"Yg=="}]}""";

    private readonly FakeRing _ring = new() { Values = { ["a"] = "old" } };

    [Theory]
    [InlineData(KeysOnly)]
    [InlineData("""[{"key":"a","flags":0,"value":null}]""")]
    [InlineData("key,value\nb,\na,")]
    public async Task An_input_without_values_blanks_none(string input)
    {
        var error = await Assert.ThrowsAsync<CommandFailure>(() => Import(input));

        Assert.Contains("would blank the value of the key 'a'", error.Message);
        Assert.Empty(_ring.Puts);
    }

    [Fact]
    public async Task A_key_in_a_later_batch_is_protected_too()
    {
        var rows = string.Concat(Enumerable.Range(0, 2500).Select(i => $"k{i},\n"));

        await Assert.ThrowsAsync<CommandFailure>(() => Import($"key,value\n{rows}a,"));

        Assert.Equal("old", _ring.Values["a"]);
    }

    [Theory]
    [InlineData("""{"header":{},"kvs":[{"key":"YQ=="},{"key":"Yg==","value":"eA=="}]}""", "a= b=x")]
    [InlineData("""{"key":"a","value":""}""", "a=")]
    [InlineData("key,value\nb,", "a=old b=")]
    public async Task An_empty_value_is_imported_if_it_is_meant_or_replaces_none(string input, string result)
    {
        await Import(input);

        Assert.Equal(result, Content());
    }

    [Theory]
    [InlineData(true, "a= b=")]
    [InlineData(false, "a=old b=")]
    public async Task The_user_chooses_between_blanking_and_importing_only_new_keys(bool blanks, string result)
    {
        await Import(KeysOnly, new(NoOverwrite: !blanks) { AllowBlanking = blanks });

        Assert.Equal(result, Content());
    }

    private string Content() => string.Join(' ', _ring.Values.Select(entry => $"{entry.Key}={entry.Value}"));

    private async Task Import(string input, ImportSettings? settings = null)
    {
        var time = TimeProvider.System;
        using var client = _ring.Connect();
        using var probe = _ring.Probe();
        using var progress = new Progress(TextWriter.Null, isTerminal: false, time);
        using var checkpoints = new Checkpoints(file: null, settings ??= new(), probe, progress.Note, time);
        await new Importer(client, settings, checkpoints, progress, new(client, time))
            .RunAsync(Inputs.Read(input), resume: false, () => null);
    }
}
