using System.Diagnostics;
using System.Net.Sockets;
using KvBench.Clients;

namespace KvBench.Comparison;

/// <summary>
/// A closed loop on one thread, the same for every store: a connection sends its next request when the last is
/// answered. With the same seed, each connection asks the same keys and values in the same order.
/// </summary>
internal sealed class LoadGenerator : IDisposable
{
    private readonly Dictionary<Socket, Caller> _callers = [];

    public LoadGenerator(Workload load, Func<StoreClient> connect, int seed)
    {
        for (var number = 0; number < load.Connections; number++)
        {
            var client = connect();
            _callers[client.Wire.Socket] = new Caller(client, load, number, new Random(seed * 1_000 + number));
        }
    }

    /// <summary>Sends requests for so long. The window ends when the last of them is answered.</summary>
    /// <exception cref="TimeoutException">The store has stopped answering.</exception>
    public void Run(TimeSpan length, Tally tally, CancellationToken cancellation)
    {
        var (clock, before) = (Stopwatch.StartNew(), Environment.CpuUsage.TotalTime);
        foreach (var caller in _callers.Values)
            caller.Send();
        var (waiting, readable) = (_callers.Keys.ToList(), new List<Socket>());
        while (waiting.Count > 0)
        {
            cancellation.ThrowIfCancellationRequested();
            readable.Clear();
            readable.AddRange(waiting);
            Socket.Select(readable, null, null, Wire.Patience);
            if (readable.Count == 0)
                throw new TimeoutException($"the store has answered nothing for {Wire.Patience.TotalSeconds} s");
            foreach (var socket in readable)
            {
                var caller = _callers[socket];
                if (!caller.Receive(tally))
                    continue;
                if (clock.Elapsed < length)
                    caller.Send();
                else
                    waiting.Remove(socket);
            }
        }

        tally.EndWindow(clock.Elapsed, Environment.CpuUsage.TotalTime - before);
    }

    public void Dispose()
    {
        foreach (var caller in _callers.Values)
            caller.Dispose();
    }

    private sealed class Caller(StoreClient client, Workload load, int number, Random random) : IDisposable
    {
        private long _sentAt;

        /// <summary>Whether the last request has succeeded: a conditional write needs its version.</summary>
        private bool _knowsVersion;

        /// <summary>A plain write stands in for a conditional one to learn the version, and is no success.</summary>
        private bool _isStandIn;

        public void Send()
        {
            var request = load.Next(number, random);
            _isStandIn = request is PutIfUnchanged && !_knowsVersion;
            _sentAt = Stopwatch.GetTimestamp();
            client.Send(_isStandIn ? ((PutIfUnchanged)request).Put : request);
        }

        /// <returns>Whether the request is answered.</returns>
        public bool Receive(Tally tally)
        {
            if (client.Receive() is not { } answer)
                return false;
            _knowsVersion = answer.Failure is null;
            if (answer.Failure is not null)
                tally.AddFailure(answer.Failure);
            else if (!_isStandIn)
                tally.AddSuccess(Stopwatch.GetElapsedTime(_sentAt));
            return true;
        }

        public void Dispose() => client.Dispose();
    }
}
