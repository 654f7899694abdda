using KvCommands.Bulk.Import;
using KvCommands.Copies;
using KvCommands.Tests.Bulk;
using KvCommands.Tests.Snapshots;

namespace KvCommands.Tests.Copies;

/// <summary>A ring with three pages of entries under <c>a/</c>, and an empty ring.</summary>
public abstract class CopyTest
{
    protected const int Count = 2500;

    protected CopyTest()
    {
        (Views, TargetViews) = (new(Source), new(Target));
        for (var i = 0; i < Count; i++)
            Source.Values[$"a/{i:D4}"] = $"{i}";
    }

    internal FakeRing Source { get; } = new() { Identity = "source" };

    internal FakeRing Target { get; } = new() { Identity = "target" };

    internal FakeViews Views { get; }

    internal FakeViews TargetViews { get; }

    internal SkippingClock Time { get; } = new(timer => timer.State is Task, Samples.Now);

    internal StringWriter Said { get; } = new();

    /// <summary>That of the latest copy.</summary>
    internal string Aftermath { get; private set; } = "";

    /// <param name="withinRing">As without <c>--to-url</c>.</param>
    internal async Task<Tally> Copy(
        string from = "a/", string to = "a/", CopySettings? settings = null, bool withinRing = false)
    {
        var options = new KvClientOptions { TimeProvider = Time }.WithNodes(Source.Urls);
        using var sourceClient = new KvClient(options, new HttpClient(Views));
        using var targetClient = TargetViews.Connect();
        using RingProbe sourceProbe = Source.Probe(), targetProbe = Target.Probe();
        var source = new CopyEnd(sourceClient, sourceProbe, from);
        var copier = new Copier(
            source, withinRing ? source with { Prefix = to } : new(targetClient, targetProbe, to),
            (settings ?? new()) with { Timeout = TimeSpan.Zero }, new(Said, false, Time), Time);
        try
        {
            return await copier.RunAsync();
        }
        finally
        {
            Aftermath = copier.Aftermath;
        }
    }

    /// <returns>The failure's message.</returns>
    internal static async Task<string> Fails(int code, Task copy)
    {
        var failure = await Assert.ThrowsAsync<CommandFailure>(() => copy);
        Assert.Equal(code, failure.Code);
        return failure.Message;
    }
}
