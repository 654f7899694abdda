// Says which tests belong to each tier and area; tests/README.md explains them.
// Each set is what the earlier ones leave, so no test can fall between two of them.

// Tests that need more than the SDK, and what is prepared for them. Tools are packages of tests/install.sh.
sealed record Selection(Filter Tests, string Tools)
{
    public bool Packs { get; init; }

    public string[] Releases { get; init; } = [];
}

static class Tiers
{
    private const string LastRelease = "ac782fd";

    // Today's nodes must refuse the one before the last.
    private static readonly string[] Releases = ["f22d68b", LastRelease];

    private const string PythonTools =
        "python3-aiohttp python3-django python3-django-redis python3-eventlet python3-freezegun python3-gevent "
        + "python3-mypy python3-pytest python3-urllib3 python3-vcr ruff";

    private static readonly Filter InGate = Filter.Trait("Tier", "Gate");
    private static readonly Filter Web = Filter.Name("KvWeb.Tests.");
    private static readonly Filter NeedsMore = Filter.Needs("More") | Web;

    public static readonly Filter NeedsOnlySdk = !NeedsMore;

    // The first tier builds only these projects, and runs these of their tests.
    public static readonly Dictionary<string, Filter> First = new()
    {
        ["KvNode.Tests"] = !InGate,
        ["KvHttp.Tests"] = !InGate,
        ["KvClient.Tests"] = !InGate & !Filter.Name(".Live."),
        ["KvCommands.Tests"] = !InGate,
        ["Pbm.Tests"] = !InGate,
        ["KvManual.Tests"] = !InGate,
        ["KvMessages.Tests"] = !InGate,
        ["KvPlatform.Tests"] = !InGate,
        ["KvAspire.Tests"] = !InGate,
        ["KvCluster.Tests"] = Filter.Name("HintTests.A_node_killed_under_write_load"),
    };

    private static readonly Filter Deploy =
        Filter.Needs("Helm", "DockerCompose", "Kubernetes", "Sandboxes", "SystemdAnalyze", "Promtool");

    private static readonly Filter Packages =
        Filter.Needs("Packages", "Redis", "JavaScript", "TypeScript", "Python", "Go")
        | (NeedsMore & Filter.Name(".Generated."));

    private static readonly Filter S3 = Filter.Needs("SeaweedFs");

    private static readonly Filter Shell =
        Filter.Needs("ShellTools", "Curl", "Jq", "Terminal", "Zsh", "PowerShell", "OpenSsl", "Bubblewrap");

    public static readonly SortedDictionary<string, Selection> Areas = new()
    {
        ["commands"] = new(Shell & !(Deploy | Web | Packages | S3), "bubblewrap curl jq openssl powershell zsh"),
        ["deploy"] = new(
            Deploy,
            "bubblewrap curl docker-compose etcd git iproute2 kubernetes-client kubernetes-helm kubernetes-server "
            + "nftables openssl promtool systemd"),
        ["long"] = new(
            Filter.Needs("Time", "Mounts", "SlowDisks", "NetworkNamespaces") & !(Packages | Filter.Needs("Releases")),
            "e2fsprogs gcc iproute2 libc6-dev nftables postgresql strace"),
        ["packages"] = new(
            Packages & !Filter.Needs("Releases"),
            $"curl gcc git go-nocgo js-client libc6-dev nodejs redis-tools typescript {PythonTools} "
            + "python3-build python3-setuptools python3-venv python3-wheel")
        {
            Packs = true,
        },
        ["postgres"] = new(Filter.Needs("Postgres"), "e2fsprogs postgresql"),
        ["releases"] = new(Filter.Needs("Releases"), "gcc git js-client libc6-dev nodejs") { Releases = Releases },
        ["s3"] = new(S3, "curl seaweedfs"),
        ["web"] = new(Web, "axe chromium-headless-shell curl nodejs"),
    };

    public static readonly Selection Gate = new(
        NeedsMore & (InGate | !Filter.Any(Areas.Values.Select(area => area.Tests))),
        $"curl e2fsprogs git go-nocgo js-client nodejs postgresql redis-tools strace {PythonTools}")
    {
        Packs = true,
        Releases = [LastRelease],
    };

    // Without names, the script installs everything.
    public static readonly Selection All = new(NeedsMore, Tools: "") { Packs = true, Releases = Releases };

    public static Filter FirstOf(string project) => NeedsOnlySdk & First[project];

    public static Filter AfterFirstOf(string project) =>
        First.TryGetValue(project, out var first) ? NeedsOnlySdk & !first : NeedsOnlySdk;
}
