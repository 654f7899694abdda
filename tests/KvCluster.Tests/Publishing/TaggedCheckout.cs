using CliWrap;
using CliWrap.Buffered;

namespace KvCluster.Tests.Publishing;

/// <summary>The build's scripts and the chart in a repository of their own, which has the tag v1.2.0.</summary>
public sealed class TaggedCheckout : IDisposable
{
    public const string Image = "registry.invalid/team/akka-kv";

    // Its release has the real chart, and an empty file for the packages, which take minutes to build.
    private const string BuildScript =
        """
        #load "build/usage.cake"
        #load "build/programs.cake"
        #load "build/pack.cake"
        #load "build/javascript.cake"
        #load "build/python.cake"
        #load "build/archive.cake"
        #load "build/go.cake"
        #load "build/docs.cake"
        #load "build/chart.cake"
        #load "build/release.cake"
        #load "build/upload.cake"
        const string Configuration = "Release";
        Task("upload").Does(UploadRelease);
        Task("release").Does(() =>
        {
            CleanDirectory(ReleaseFolder);
            PackChart(ReleaseVersion(), Variable("KV_IMAGE"), ReleaseFolder);
            System.IO.File.WriteAllText($"{ReleaseFolder}/Akka.Kv.1.2.0.nupkg", "");
            System.IO.File.WriteAllText(Checksums, ChecksumsOf(ReleaseFiles()));
        });
        RunTarget(Argument<string>("target"));
        """;

    // Stands in for gh and docker. It answers questions from variables, and records every change.
    private const string StandIn =
        """
        #!/usr/bin/env bash
        case $2 in
          view) [ -n "$RELEASE" ] && echo "$RELEASE" ;;
          imagetools) [ "$REGISTRY" = has-image ] ;;
          *) echo "${0##*/} $*" >> artifacts/changes; [ "$2 $REGISTRY" != 'build refuses' ] ;;
        esac
        """;

    private readonly TestFolder _folder = new();

    private readonly Lazy<string> _setup;

    // Lazy, since a fixture is also created where its tests are skipped.
    public TaggedCheckout() => _setup = new(SetUp);

    /// <summary>The calls of gh and docker with which the last script has published something.</summary>
    public string[] Changes => File.ReadAllLines(Path.Combine(_folder.Path, "artifacts/changes"));

    public BufferedCommandResult Run(string script, int exitCode = 0)
    {
        _ = _setup.Value;
        var result = Bash($": > artifacts/changes; {script}").Try();
        Assert.True(result.ExitCode == exitCode, $"{result.ExitCode}: {result.StandardOutput}{result.StandardError}");
        return result;
    }

    public void Dispose() => _folder.Dispose();

    private string SetUp()
    {
        File.WriteAllText(Path.Combine(_folder.Path, "build.cake"), BuildScript);
        File.WriteAllText(Path.Combine(_folder.Path, "gh"), StandIn);
        return Bash(
            """
            (cd "$SOURCE"; cp -r --parents .config .gitignore build.sh build/*.cake deploy/helm "$OLDPWD")
            chmod +x gh; cp gh docker
            git init -q; git add .; git -c user.name=test -c user.email=test@example.com commit -qm test; git tag v1.2.0
            ./build.sh release >&2
            """).Succeed();
    }

    private Command Bash(string script) => Cli.Wrap("bash")
        .WithArguments(["-ec", script]).WithWorkingDirectory(_folder.Path)
        .WithEnvironmentVariables(new Dictionary<string, string?>
        {
            ["PATH"] = $"{_folder.Path}:{Environment.GetEnvironmentVariable("PATH")}",
            ["SOURCE"] = Repository.Root,
            ["GIT_CONFIG_GLOBAL"] = "/dev/null",
            ["CAKE_SETTINGS_ENABLESCRIPTCACHE"] = "true",
            ["CAKE_PATHS_CACHE"] = "artifacts/cache",
            ["KV_IMAGE"] = Image,
            ["KV_NUGET_SOURCE"] = "",
            ["KV_NUGET_KEY"] = "",
            ["RELEASE"] = "",
            ["REGISTRY"] = "",
        });
}
