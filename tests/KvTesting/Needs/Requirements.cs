using System.Net;
using System.Net.NetworkInformation;
using CliWrap;
using KvTesting.Processes;

namespace KvTesting.Needs;

/// <summary>How each need is detected. Privileges are tried out, since root in a container may lack them.</summary>
internal static class Requirements
{
    // The recipes use %header{}.
    private const string CurlIsRecent =
        """read -r _ version _ < <(curl --version); printf '%s\n' 7.84 "$version" | sort -CV""";

    private const string HasReleases = "git cat-file -e " + KvTesting.Releases.LastRelease.Commit + "^{commit}";

    private const string HasAxe = "cmp tests/axe/package-lock.json artifacts/tools/axe/installed.json";

    private const string HasJavaScript = "cmp clients/js/package-lock.json clients/js/node_modules/installed.json";

    private const string HasTypeScript =
        "cmp tests/typescript/package-lock.json artifacts/tools/typescript/installed.json";

    private const string CanCompile = "cc -E - <<< '#include <stdio.h>'";

    private const string CanMount =
        """disk=$(mktemp -d); trap 'rmdir "$disk"' EXIT; mount -t tmpfs tmpfs "$disk"; umount -l "$disk" """;

    private const string CanMountImage =
        """
        disk=$(mktemp -d); trap 'rmdir "$disk"; rm "$disk.img"' EXIT
        truncate -s 8M "$disk.img"; mkfs.ext4 -q "$disk.img"; mount -o loop "$disk.img" "$disk"; umount "$disk"
        """;

    private const string CanTrace =
        "sleep 60 & strace -p $! 2>&1 | { read -r said; kill -KILL $!; [[ $said = *attached ]]; }";

    private const string CanFilterNamespace =
        """
        name=kv-probe-$$-$RANDOM
        ip netns add $name
        trap 'ip netns delete $name' EXIT
        ip -n $name link add switch type bridge
        ip -n $name link add one type veth peer name other
        ip netns exec $name nft 'add table ip probe; add chain ip probe input { type filter hook input priority 0; }'
        """;

    private const string CanSandbox = "bwrap --unshare-pid --unshare-uts --ro-bind / / --proc /proc --dev /dev true";

    private static readonly Requirement Linux = new("Linux", OperatingSystem.IsLinux);

    private static readonly Requirement Root = new("root", () => Environment.IsPrivilegedProcess, Linux);

    private static readonly Requirement Namespaces = new(
        "network namespaces with veth and nftables (in a container: --privileged)", Succeeds(CanFilterNamespace),
        Root, Apt("ip", "iproute2"), Apt("nft", "nftables"));

    private static readonly Requirement Bubblewrap = new(
        "PID and mount namespaces (root, and in a container --privileged)", Succeeds(CanSandbox),
        Apt("bwrap", "bubblewrap"));

    private static readonly Requirement CCompiler =
        new("a C compiler (apt install gcc libc6-dev)", Succeeds(CanCompile), Linux);

    private static readonly Requirement Git = Apt("git", "git");

    private static readonly Requirement Releases = new(
        "the released commits (a full git clone)", Succeeds(HasReleases), Git, Apt("tar", "tar"));

    private static readonly Requirement Helm = CondaForge("helm", "kubernetes-helm");

    private static readonly Requirement Kubernetes = new(
        "Kubernetes' servers (micromamba install -c conda-forge kubernetes-server)",
        Succeeds("hash kube-apiserver kube-controller-manager kube-scheduler"),
        CondaForge("etcd", "etcd"), CondaForge("kubectl", "kubernetes-client"), Helm, Releases);

    private static readonly Dictionary<Need, Requirement> All = new()
    {
        [Need.Axe] = new("axe-core (tests/install.sh, with npm)", Succeeds(HasAxe)),
        [Need.Bubblewrap] = Bubblewrap,
        [Need.CCompiler] = CCompiler,
        [Need.Chromium] = new(
            "Chromium (apt install chromium-headless-shell, or set KV_CHROMIUM)", () => Programs.Chromium is not null),
        [Need.Curl] = new("curl 7.84 or later (apt install curl)", Succeeds(CurlIsRecent)),
        [Need.DockerCompose] = CondaForge("docker-compose", "docker-compose"),
        [Need.Git] = Git,
        [Need.Go] = new(
            "the Go of clients/go/go.mod, or a later one (micromamba install -c conda-forge go-nocgo)",
            () => Programs.Go is not null && GoTool.In(GoTool.ClientFolder, "list", "-m").Try().IsSuccess),
        [Need.Helm] = Helm,
        [Need.Jq] = Apt("jq", "jq"),
        [Need.JavaScript] = new(
            "the packages of clients/js (tests/install.sh, with Node.js 26 or later)", Succeeds(HasJavaScript),
            CondaForge("npm", "nodejs")),
        [Need.Kubernetes] = Kubernetes,
        [Need.OpenSsl] = Apt("openssl", "openssl"),
        [Need.Postgres] = new("PostgreSQL (apt install postgresql)", () => Programs.PostgresFolder is not null, Linux),
        [Need.PowerShell] = CondaForge("pwsh", "powershell"),
        [Need.Promtool] = new("promtool (tests/install.sh, or a release of Prometheus)", Has("promtool")),
        [Need.Python] = PythonWith(
            "aiohttp, django, django_redis, eventlet, freezegun, gevent, mypy, pytest, urllib3, vcr"),
        [Need.PythonPackaging] = PythonWith("build, ensurepip, setuptools, wheel"),
        [Need.Redis] = new("Redis (apt install redis-server)", () => Programs.Redis is not null),
        [Need.Ruff] = CondaForge("ruff", "ruff"),
        [Need.SeaweedFs] = CondaForge("weed", "seaweedfs"),
        [Need.SystemdAnalyze] = Apt("systemd-analyze", "systemd"),
        [Need.TypeScript] = new(
            "the TypeScript tools (tests/install.sh, with npm and Node.js 26 or later)", Succeeds(HasTypeScript),
            CondaForge("node", "nodejs")),
        [Need.Zsh] = new("zsh (apt install zsh)", Has("zsh"), Apt("script", "bsdutils")),
        [Need.ShellTools] = new(
            "awk, cmp, find, grep, sed and xargs (apt install mawk diffutils findutils grep sed)",
            Succeeds("hash awk cmp find grep sed xargs")),
        [Need.Terminal] = new("script (apt install bsdutils)", Has("script"), Linux),
        [Need.Releases] = Releases,
        [Need.SlowDisks] = CCompiler,
        [Need.Linux] = Linux,
        [Need.Ipv6] = new("IPv6 on the loopback interface", HasIpv6Loopback),
        [Need.Mounts] = new(
            "permission to mount (in a container: --privileged)", Succeeds(CanMount), Root, Apt("mount", "mount")),
        [Need.LoopDevices] = new(
            "loop devices (in a container: --privileged)", Succeeds(CanMountImage),
            Root, Apt("mount", "mount"), Apt("mkfs.ext4", "e2fsprogs")),
        [Need.Tracing] = new(
            "permission to trace processes (root, with CAP_SYS_PTRACE)", Succeeds(CanTrace), Apt("strace", "strace")),
        [Need.NetworkNamespaces] = Namespaces,
        [Need.Sandboxes] = new("setpriv (apt install util-linux)", Has("setpriv"), Namespaces, Bubblewrap),
        [Need.Packages] = new(
            "the packages (./build.sh pack)", () => Directory.Exists(Repository.PathOf("artifacts/packages"))),
        [Need.Time] = new("time", () => true),
    };

    /// <summary>The probes, and the tests that have needs, use bash and GNU's tools.</summary>
    public static Requirement Of(Need need) => OperatingSystem.IsLinux() ? All[need] : Linux;

    private static Requirement Apt(string program, string package) =>
        new($"{program} (apt install {package})", Has(program));

    private static Requirement CondaForge(string program, string package) =>
        new($"{program} (micromamba install -c conda-forge {package})", Has(program));

    private static Requirement PythonWith(string modules) => new(
        $"Python with {modules} (tests/install.sh, or set KV_PYTHON)",
        Succeeds($"'{Programs.Python}' -Ic 'import {modules}'"));

    private static Func<bool> Has(string program) => () => Programs.Find(program) is not null;

    private static Func<bool> Succeeds(string script) => () => Cli.Wrap("bash")
        .WithArguments(["-ec", $"exec &> /dev/null; {script}"]).WithWorkingDirectory(Repository.Root).Try().IsSuccess;

    private static bool HasIpv6Loopback() => IPGlobalProperties.GetIPGlobalProperties().GetUnicastAddresses()
        .Any(own => own.Address.Equals(IPAddress.IPv6Loopback));
}
