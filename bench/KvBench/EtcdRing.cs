using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;

namespace KvBench;

/// <summary>The ports and settings of a cluster of etcd on this machine.</summary>
internal sealed class EtcdRing(int members)
{
    private readonly int[] _clients = Ports(members);
    private readonly int[] _peers = Ports(members);

    public static bool IsInstalled
    {
        get
        {
            try
            {
                using var etcd = Process.Start(
                    new ProcessStartInfo("etcd", "--version") { RedirectStandardOutput = true })!;
                etcd.WaitForExit();
                return etcd.ExitCode == 0;
            }
            catch (Win32Exception)
            {
                return false;
            }
        }
    }

    /// <summary>Where the node with this number takes requests.</summary>
    public int PortOf(int member) => _clients[member];

    /// <summary>What <c>etcd</c> is to run for a member.</summary>
    /// <param name="member">Its number.</param>
    /// <param name="data">Its folder.</param>
    public string[] ArgumentsOf(int member, string data) =>
    [
        "--name", NameOf(member), "--data-dir", data, "--log-level", "error",
        "--listen-client-urls", UrlOf(_clients[member]), "--advertise-client-urls", UrlOf(_clients[member]),
        "--listen-peer-urls", UrlOf(_peers[member]), "--initial-advertise-peer-urls", UrlOf(_peers[member]),
        "--initial-cluster",
        string.Join(',', Enumerable.Range(0, members).Select(other => $"{NameOf(other)}={UrlOf(_peers[other])}")),
        // Large values would fill the default quota of 2 GiB between two compactions. This is 8 GiB.
        "--quota-backend-bytes", "8589934592",
        // Compactions run between the windows, where no request needs their pauses.
        "--experimental-compaction-batch-limit", "100000",
        // They leave many free pages, which the default list is slow to search.
        "--experimental-backend-bbolt-freelist-type", "map",
    ];

    public static string NameOf(int member) => string.Create(CultureInfo.InvariantCulture, $"etcd{member + 1}");

    private static int[] Ports(int count) => [.. Enumerable.Range(0, count).Select(_ => FreePorts.Next())];

    private static string UrlOf(int port) => string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{port}");
}
