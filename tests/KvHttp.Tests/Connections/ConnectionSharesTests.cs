using System.Diagnostics.Metrics;
using KvHttp.Connections;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvHttp.Tests.Connections;

/// <summary>Who gets a slot at the connection limit.</summary>
public sealed class ConnectionSharesTests : IDisposable
{
    private const int Max = 96;
    private const int Spare = 8;

    private readonly FakeTimeProvider _time = new();
    private readonly Meter _meter = new("test");
    private readonly ConnectionLimit _limit;

    public ConnectionSharesTests() => _limit = new ConnectionLimit(
        Listener.Settings with { MaxConnections = Max, SpareConnections = Spare, TimeProvider = _time },
        _meter, NullLogger.Instance);

    public void Dispose() => _meter.Dispose();

    [Fact]
    public void A_flood_replaces_its_own_idle_connection_but_not_that_of_a_small_client()
    {
        var modest = Request("modest");
        var flood = Requests("flood", Max - 1);
        Idle([modest]);
        Assert.True(Request("flood").IsSpare);

        Idle([flood[7]]);

        Assert.Equal((false, true, false), (Request("flood").IsSpare, flood[7].IsSpare, modest.IsSpare));
    }

    [Fact]
    public void A_small_client_replaces_the_idle_connection_of_a_smaller_one()
    {
        Requests("small", 4);
        Idle([.. Enumerable.Range(4, Max - 4).Select(i => Request($"client{i}"))]);

        Assert.False(Request("small").IsSpare);
    }

    [Fact]
    public async Task A_newcomer_displaces_a_flood_until_it_has_half_as_many()
    {
        var flood = Requests("flood", Max);

        while (!Request("newcomer").IsSpare)
        {
            var displaced = Assert.Single(flood, slot => slot.IsSpare);
            flood.Remove(displaced);
            await _limit.Release(_ => Task.CompletedTask)(displaced.Connection);
        }

        Assert.Equal(Max * 2 / 3, flood.Count);
        Assert.True(Request("flood").IsSpare);
    }

    [Fact]
    public void Displaced_requests_leave_half_of_the_spare_slots()
    {
        var flood = Requests("flood", Max);

        Requests("newcomer", Spare);

        Assert.Equal(Spare / 2, flood.Count(slot => slot.IsSpare));
    }

    [Fact]
    public void A_watch_is_displaced_only_after_its_end()
    {
        var (watches, flood) = (Requests("watcher", Max / 2), Requests("flood", Max / 2));
        watches.ForEach(slot => slot.BeginWatch());

        Requests("newcomer", 2);
        Assert.Equal(2, flood.Count(slot => slot.IsSpare));

        Idle([watches[0]]);
        Request("newcomer");
        Assert.True(watches[0].IsSpare);
    }

    private void Idle(List<ConnectionSlot> slots)
    {
        slots.ForEach(slot => slot.EndRequest());
        _time.Advance(ConnectionShares.MinIdle);
    }

    private List<ConnectionSlot> Requests(string client, int count) =>
        [.. Enumerable.Range(0, count).Select(_ => Request(client))];

    /// <returns>A new connection with a request in progress; spare if that is refused.</returns>
    private ConnectionSlot Request(string client)
    {
        var connection = new DefaultConnectionContext();
        Assert.True(_limit.TryAdd(connection));
        var slot = connection.Features.GetRequiredFeature<ConnectionSlot>();
        slot.BeginRequest(client);
        if (slot.IsSpare)
            _limit.TryPromote(slot);
        return slot;
    }
}
