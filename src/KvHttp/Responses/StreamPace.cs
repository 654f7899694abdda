using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace KvHttp.Responses;

/// <summary>
/// Gives the reader of a streamed answer the time that <see cref="HttpSettings.MinDataRate"/> allows for its bytes.
/// Kestrel does not count bytes that are written in place, unless it frames the chunks itself. It would allow each
/// flush of them only the grace period, so the time is passed on as a longer grace period.
/// </summary>
internal sealed class StreamPace(HttpContext context, HttpSettings settings)
{
    /// <summary>Keeps Kestrel's arithmetic far from an overflow.</summary>
    private static readonly TimeSpan MaxGrace = TimeSpan.FromDays(1);

    private readonly long _start = settings.TimeProvider.GetTimestamp();

    /// <summary>When a reader at the minimum rate has read all bytes so far, in seconds since the start.</summary>
    private double _due;

    private long _counted;

    /// <summary>Call it before each flush.</summary>
    /// <param name="written">The bytes of the body so far.</param>
    public void Allow(long written)
    {
        if (context.Features.Get<IHttpMinResponseDataRateFeature>() is not { MinDataRate: { } limit } feature)
            return;
        // Time carries over, since a flush also waits for earlier bytes that are still in the sockets' buffers.
        var now = settings.TimeProvider.GetElapsedTime(_start).TotalSeconds;
        _due = Math.Max(_due, now) + ((written - _counted) / limit.BytesPerSecond);
        _counted = written;
        var left = TimeSpan.FromSeconds(Math.Min(_due - now, MaxGrace.TotalSeconds));
        var grace = left > settings.MinDataRateGrace ? left : settings.MinDataRateGrace;
        feature.MinDataRate = new MinDataRate(limit.BytesPerSecond, grace);
    }
}
