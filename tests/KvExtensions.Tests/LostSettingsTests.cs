using System.Globalization;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;

namespace KvExtensions.Tests;

/// <summary>In a script, <c>A1</c> puts the key A with version and value 1, and <c>-A</c> deletes it.</summary>
public sealed class LostSettingsTests : IDisposable
{
    private readonly Channel<KvChange?> _changes = Channel.CreateUnbounded<KvChange?>();
    private readonly Channel<bool> _applied = Channel.CreateUnbounded<bool>();
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly FakeTimeProvider _time = new();
    private readonly ConfigurationManager _settings = new();

    public LostSettingsTests()
    {
        Queue("reset A1 B2 synced");
        _settings.AddKv(
            StandIn.For((_, arguments) => Watch((CancellationToken)arguments[1]!)), "config/",
            options =>
            {
                options.OnError = error => _errors.Enqueue(error.Message);
                options.TimeProvider = _time;
            });
    }

    private string Settings =>
        string.Join(' ', _settings.AsEnumerable().Select(pair => pair.Key + pair.Value).Order());

    public void Dispose() => _settings.Dispose();

    [Theory]
    [InlineData("reset synced", "A1 B2", 1)]
    [InlineData("reset synced reset synced", "A1 B2", 1)]
    [InlineData("reset synced A3 synced", "A3 B2", 1)]
    [InlineData("reset A3 synced", "A3 B2", 1)]
    [InlineData("reset A3 reset A3 synced", "A3 B2", 1)]
    [InlineData("reset A3 synced reset A3 synced", "A3 B2", 1)]
    [InlineData("reset synced A3 B4 synced -B synced", "A3", 1)]
    [InlineData("reset synced -B synced", "A1", 1)]
    [InlineData("reset synced reset A1 B2 synced reset A1 synced", "A1", 1)]
    [InlineData("reset synced A3 B4 synced reset synced", "A3 B4", 2)]
    [InlineData("reset A3 B4 synced", "A3 B4", 0)]
    [InlineData("reset A1 synced", "A1", 0)]
    [InlineData("-A synced -B synced", "", 0)]
    [InlineData("-A -B synced reset synced", "", 0)]
    public async Task A_setting_goes_only_if_its_key_was_deleted(string script, string settings, int reports)
    {
        await Play(script);

        Assert.Equal((settings, reports), (Settings, _errors.Count));
        Assert.All(_errors, error => Assert.Contains("lost the settings under 'config/'", error));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task A_lost_setting_expires_in_time_although_ring_time_was_ahead(int leadInDays)
    {
        var written = _time.GetUtcNow().AddDays(leadInDays);
        var version = new KvVersion((ulong)written.ToUnixTimeMilliseconds() << 20);
        _changes.Writer.TryWrite(new KvChange.Put(new("config/C", [(byte)'3'], version, written.AddHours(1))));
        await Play("synced reset synced");

        _time.Advance(TimeSpan.FromMinutes(59));
        await Play("synced");
        Assert.Equal("A1 B2 C3", Settings);

        _time.Advance(TimeSpan.FromMinutes(1));
        await Play("synced");
        Assert.Equal("A1 B2", Settings);
    }

    private static KvChange ChangeOf(string step) => step switch
    {
        "reset" => new KvChange.Reset(),
        "synced" => new KvChange.Synced(),
        ['-', var name] => new KvChange.Delete($"config/{name}"),
        _ => new KvChange.Put(new KvEntry(
            $"config/{step[0]}", [(byte)step[1]], new(ulong.Parse(step[1..], CultureInfo.InvariantCulture)))),
    };

    private void Queue(string script)
    {
        foreach (var step in script.Split(' '))
            _changes.Writer.TryWrite(ChangeOf(step));
    }

    private async Task Play(string script)
    {
        Queue(script);
        _changes.Writer.TryWrite(null);
        await _applied.Reader.ReadAsync().AsTask().WaitAsync(Eventually.Patience);
    }

    /// <remarks>Null is reached only when the provider has dealt with all changes before it.</remarks>
    private async IAsyncEnumerable<KvChange> Watch([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var change in _changes.Reader.ReadAllAsync(cancellationToken).ConfigureAwait(false))
        {
            if (change is null)
                _applied.Writer.TryWrite(true);
            else
                yield return change;
        }
    }
}
