using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace KvBench;

/// <summary>Three etcd nodes on this machine, which run the same load for comparison.</summary>
internal sealed class EtcdRing
{
    private const int Members = 3;

    private readonly int[] _clients = [.. Ports()];
    private readonly int[] _peers = [.. Ports()];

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
        string.Join(',', Enumerable.Range(0, Members).Select(other => $"{NameOf(other)}={UrlOf(_peers[other])}")),
    ];

    /// <summary>For <see cref="Filler"/>.</summary>
    public static HttpRequestMessage Put(string key, string value) => new(HttpMethod.Post, "/v3/kv/put")
    {
        Content = new StringContent($$"""{"key":"{{Encode(key)}}","value":"{{Encode(value)}}"}"""),
    };

    private static IEnumerable<int> Ports() => Enumerable.Range(0, Members).Select(_ => Cluster.FreePort());

    private static string NameOf(int member) => string.Create(CultureInfo.InvariantCulture, $"etcd{member + 1}");

    private static string UrlOf(int port) => string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{port}");

    private static string Encode(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
}
