using System.Diagnostics.Metrics;
using KvHttp.Audit;
using KvHttp.Connections;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Traffic;
using KvMessages.Sampling;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;

namespace KvHttp.Tests.Requests;

public sealed class FastRequestTests
{
    private static readonly Key Written = Key.Of("k");

    /// <summary>The slow request shows that the same steps do lead to a record.</summary>
    [Theory]
    [InlineData(249, false)]
    [InlineData(250, true)]
    public void Only_a_slow_request_allocates_for_its_trail_and_its_record(int milliseconds, bool isSlow)
    {
        var time = new FakeTimeProvider();
        var traffic = new TrafficRecorder(time);
        var records = 0;
        traffic.Slow.Added += _ => records++;
        var exchange = Begin(Listener.Settings with { TimeProvider = time }, traffic);
        time.Advance(TimeSpan.FromMilliseconds(milliseconds));
        Run(exchange);

        var before = GC.GetAllocatedBytesForCurrentThread();
        Run(exchange);
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.Equal((isSlow, isSlow ? 2 : 0), (allocated > 0, records));
    }

    private static void Run(Exchange exchange)
    {
        var wait = TimeSpan.FromMilliseconds(10);
        exchange.Trail.Begin();
        exchange.Trail.AddBody(wait);
        exchange.Trail.AddAdmission(wait);
        var waits = new StoreWaits { BusyKey = wait };
        waits.AddSilence(wait, ReplicaSet.First(3).Without(0));
        exchange.Trail.Ref.Report(Written, waits, []);
        exchange.Trail.Ref.ReportBusyKey(wait);
        exchange.MarkReady();
        exchange.Meter.End(exchange);
    }

    private static Exchange Begin(HttpSettings settings, TrafficRecorder traffic)
    {
        // A disposed meter measures nothing, whichever other test listens.
        var meter = new Meter("none");
        meter.Dispose();
        var (time, log) = (settings.TimeProvider, NodeErrors.Loggers.CreateLogger("http"));
        var connection = new DefaultConnectionContext();
        connection.Features.Set(new ConnectionSlot(connection, new ConnectionLimit(settings, meter, log), time));
        var exchange = new Exchange(
            settings, new RequestMeter(time, traffic, meter), new SlipRecorder(time, meter, log), new OpenConnections(),
            new RingName(() => 0), new Auditor(settings, NodeErrors.Loggers));
        _ = Exchange.Each(() => exchange)(static _ => Task.CompletedTask)(connection);
        var context = new DefaultHttpContext { Request = { Method = "PUT", QueryString = new("?id=k") } };
        exchange.Begin(context, "/v0/entity");
        return exchange;
    }
}
