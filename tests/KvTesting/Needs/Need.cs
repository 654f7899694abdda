namespace KvTesting.Needs;

/// <summary>What a test may need besides the .NET SDK. Each implies Linux, bash and GNU coreutils.</summary>
public enum Need
{
    Bubblewrap,
    CCompiler,
    Chromium,
    Curl,
    DockerCompose,
    Git,
    Helm,
    Jq,
    OpenSsl,
    Postgres,
    PowerShell,
    Promtool,
    Redis,
    Ruff,
    SeaweedFs,
    SystemdAnalyze,

    /// <summary>The axe-core that tests/axe pins.</summary>
    Axe,

    /// <summary><see cref="Programs.Go"/>, as recent as clients/go demands.</summary>
    Go,

    /// <summary>Node.js, npm, and the packages that clients/js pins.</summary>
    JavaScript,

    /// <summary><see cref="Programs.Python"/>, with the libraries that the tests of clients/python use.</summary>
    Python,

    /// <summary>What builds a wheel, and installs it into a virtual environment.</summary>
    PythonPackaging,

    /// <summary>Node.js, and the packages that tests/typescript pins.</summary>
    TypeScript,

    /// <summary>With <c>script</c>, to type into it.</summary>
    Zsh,

    /// <summary><c>awk</c>, <c>cmp</c>, <c>find</c>, <c>grep</c>, <c>sed</c> and <c>xargs</c>.</summary>
    ShellTools,

    /// <summary><c>script</c>, which runs a command in a terminal.</summary>
    Terminal,

    /// <summary>Kubernetes' servers, with etcd, <c>kubectl</c>, Helm, and the released charts from git.</summary>
    Kubernetes,

    /// <summary>Git, and the released commits to build from.</summary>
    Releases,

    /// <summary>A C compiler on Linux, for the libraries that delay syncs and set clocks.</summary>
    SlowDisks,

    Linux,
    Ipv6,
    Mounts,

    /// <summary>An ext4 image, mounted through a loop device.</summary>
    LoopDevices,

    /// <summary><c>strace</c>, attached to a process that it did not start.</summary>
    Tracing,

    NetworkNamespaces,

    /// <summary><c>bwrap</c> in network namespaces, which stands in for containers.</summary>
    Sandboxes,

    /// <summary>What <c>./build.sh pack</c> makes.</summary>
    Packages,

    /// <summary>The test takes long or starts many processes, and a quicker one covers its feature.</summary>
    Time,
}
