using System.Text;
using CliWrap;
using KvTesting.Network;

namespace KvDeploy.Tests;

/// <summary>The network, names and volumes of sandboxes. Each start gets a new address; no packet can leave.</summary>
internal sealed class SandboxHost : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private readonly List<NetworkNamespace> _spaces = [];
    private readonly List<Sandbox> _started = [];
    private readonly Dictionary<string, string> _addresses = new() { ["localhost"] = "127.0.0.1" };

    /// <summary>Has the bridge. Clients and probes come from here.</summary>
    public NetworkNamespace Hub => _spaces[0];

    public string Output => string.Join('\n', _started.Select(box => $"--- {box.Address}\n{box.Process.Output}"));

    /// <summary>Points a name at an address, as a stale DNS cache may.</summary>
    public void Resolve(string host, string address)
    {
        _addresses[host] = address;
        WriteHosts();
    }

    public async Task Open()
    {
        _spaces.Add(await NetworkNamespace.Create());
        // Without a hardware address of its own, a bridge changes it as ports come and go.
        await Hub.Configure(
            "link add switch address 02:00:00:00:00:01 up type bridge", "address add 192.0.2.254/24 dev switch");
    }

    public async Task<Sandbox> Start(SandboxSpec spec)
    {
        var address = $"192.0.2.{_spaces.Count}";
        var space = await NetworkNamespace.Create();
        _spaces.Add(space);
        await Hub.Configure($"link add to{address} up master switch type veth peer name wire netns {space.Name}");
        await space.Configure($"address add {address}/24 dev wire", "link set wire up", "link set lo up");
        _addresses[spec.Host] = address;
        _started.Add(new(space, address, spec with { Mounts = new(spec.Mounts) { ["/etc/hosts"] = WriteHosts() } }));
        return _started[^1];
    }

    /// <summary>Afterwards its name still resolves, to an address that is silent.</summary>
    public async Task Remove(Sandbox box)
    {
        if (!box.Process.HasExited)
            await box.Stop();
        await Hub.Configure($"link delete to{box.Address}");
    }

    /// <summary>A folder like a new file system that a group may write to. It is made at its first use.</summary>
    public async Task<string> Volume(string name, string group)
    {
        var path = Path.Combine(_folder.Path, name);
        await Cli.Wrap("install").WithArguments(["-d", "-m", "2775", "-g", group, path]).ExecuteAsync();
        await Cli.Wrap("install").WithArguments(["-d", "-m", "700", $"{path}/lost+found"]).ExecuteAsync();
        return path;
    }

    public void DeleteVolume(string name) => Directory.Delete(Path.Combine(_folder.Path, name), recursive: true);

    public RawClient ClientOf(Sandbox box) => new(new Uri($"http://{box.Address}:8080"), Hub.Connect);

    /// <summary>Whether a GET succeeds on a new connection.</summary>
    public async Task<bool> Answers(Sandbox box, int port, string path)
    {
        using var http = new HttpClient(new SocketsHttpHandler { ConnectCallback = Hub.Connect, UseProxy = false });
        try
        {
            using var response = await http.GetAsync($"http://{box.Address}:{port}{path}");
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    public async ValueTask DisposeAsync()
    {
        _started.ForEach(box => box.Dispose());
        foreach (var space in _spaces)
            await space.DisposeAsync();
        _folder.Dispose();
    }

    /// <summary>In place and without truncating, since running nodes have it mounted. The text never shrinks.</summary>
    private string WriteHosts()
    {
        using var file = File.OpenWrite(Path.Combine(_folder.Path, "hosts"));
        // A pod's name without its first label is the headless service, which has the addresses of all pods.
        var lines = _addresses.Select(name => $"{name.Value} {name.Key} {name.Key.Split('.', 2)[^1]}\n");
        file.Write(Encoding.ASCII.GetBytes(string.Concat(lines)));
        return file.Name;
    }
}
