using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>
/// Chooses ports below those that systems hand out by themselves, so that no connection takes one while its node is
/// stopped, or between two runs.
/// </summary>
internal static class Ports
{
    private const int First = 20_000;
    private const int End = 32_000;
    private const int Tries = 1000;

    private static readonly ConcurrentDictionary<int, bool> Taken = new();

    public static int Take()
    {
        for (var i = 0; i < Tries; i++)
        {
            // Unseeded on purpose: two AppHosts that start together must not choose alike.
            var port = RandomNumberGenerator.GetInt32(First, End);
            if (Taken.TryAdd(port, true) && IsFree(port))
                return port;
        }

        throw new InvalidOperationException(
            $"None of {Tries} ports between {First} and {End} was free. End the programs that hold them.");
    }

    /// <summary>A ring knows its members by their addresses, so these ports last as long as its data.</summary>
    /// <exception cref="InvalidOperationException">The folder is of another number of nodes.</exception>
    public static int[] OfMembers(string folder, int count)
    {
        var file = Path.Combine(folder, "member-ports");
        if (!File.Exists(file))
            Save(file, Enumerable.Range(0, count).Select(_ => Take()));
        int[] ports = [.. File.ReadAllLines(file).Select(line => int.Parse(line, CultureInfo.InvariantCulture))];
        if (ports.Length != count)
        {
            throw new InvalidOperationException(
                $"{folder} holds a ring of {ports.Length} nodes, but the AppHost asks for {count}. "
                + $"Ask for {ports.Length}, choose another folder, or delete this one to start empty.");
        }

        Array.ForEach(ports, port => Taken.TryAdd(port, true));
        return ports;
    }

    private static void Save(string file, IEnumerable<int> ports)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        using (var stream = File.Create($"{file}.new"))
        {
            stream.Write(Encoding.ASCII.GetBytes(string.Join('\n', ports)));
            stream.Flush(flushToDisk: true);
        }

        File.Move($"{file}.new", file);
    }

    private static bool IsFree(int port)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException e) when (
            e.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied)
        {
            return false;
        }
    }
}
