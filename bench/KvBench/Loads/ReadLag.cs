using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace KvBench.Loads;

/// <summary>
/// Measures how late this process reads from its sockets, by sending bytes to itself. A <see cref="PacedLoad"/> sends
/// from a thread of its own, so it can keep its pace while answers lie unread.
/// </summary>
internal static class ReadLag
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(10);

    /// <returns>The longest lag between the ends of the two tasks.</returns>
    public static async Task<TimeSpan> Longest(Task begin, Task end)
    {
        using var socket = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        socket.Connect((IPEndPoint)socket.Client.LocalEndPoint!);
        await begin;
        var longest = TimeSpan.Zero;
        while (!end.IsCompleted)
        {
            var start = Stopwatch.GetTimestamp();
            // A read that finds its byte waiting would bypass the thread that serves the sockets.
            var reading = socket.ReceiveAsync();
            await Task.Delay(Interval);
            await socket.SendAsync(new byte[1]);
            await reading;
            var lag = Stopwatch.GetElapsedTime(start) - Interval;
            longest = lag > longest ? lag : longest;
        }

        // The caller must not continue on the thread that serves the sockets.
        await Task.Yield();
        return longest;
    }
}
