// What the build says to a command that it cannot follow.

const string Usage = """
    ./build.sh [build | run | test | bench | pack | pack-js | pack-python | pack-go | docs | release | upload] [arguments]

    Needs the .NET 11 SDK; on Windows, use build.cmd.

      build   builds everything (Release)
      run     builds the node and starts a cluster of three on this machine; arguments as for `akka-kv local`
      test    builds and runs the quick tests, which need only the SDK; the last line is `N passed, N failed, N skipped`.
              --gate       adds what every change must pass: analyzers, rings, the simulation, crashes and an upgrade
              --all        runs every test; --rest leaves out the quick ones
              --area NAME  runs commands, deploy, long, packages, postgres, releases, s3 or web, which the gate leaves out
              --only NAME  takes the projects with NAME in their name; alone, it runs their tests that need only the SDK
              --gate, --all and --area install the tools that they need (tests/install.sh); the last two need Linux
      bench   builds and runs the benchmarks, on the node as it is packed; arguments as for bench/KvBench
      pack    makes the node and pbm as .NET tools in artifacts/packages, as one folder with a runtime of its own in
              artifacts/standalone, and as one without in artifacts/KvNode and artifacts/Pbm.
              --runtime=RID makes only artifacts/standalone-RID, and an archive of it in artifacts/archives. RID is
              linux-x64, linux-arm64, linux-musl-x64, win-x64, osx-arm64, several of them with commas, or all
      pack-js makes the client for Node.js as a tarball in artifacts/js, or in --output=FOLDER. It needs npm
      pack-python
              makes the client for Python as a wheel and a source archive in artifacts/python, or in --output=FOLDER.
              It needs python3, or the Python in KV_PYTHON, with the packages build, setuptools and wheel
      pack-go makes the client for Go as an archive of its module in artifacts/go, or in --output=FOLDER
      docs    makes the manual and the reference of the .NET packages into a site with search, in artifacts/site.
              It downloads docfx
      release gathers the packages, archives, chart, site and checksums of the commit's tag in artifacts/release.
              It needs git, helm, npm and Python, and publishes nothing. The chart names the image KV_IMAGE, if set
      upload  attaches those files to the tag's release on GitHub, with gh. It pushes the packages if KV_NUGET_SOURCE and
              KV_NUGET_KEY are set, and an image if KV_IMAGE is
    """;

// Not an exception: Cake would add lines of its own, and end with 1.
void Refuse(string advice)
{
    Console.Error.WriteLine(advice);
    Environment.Exit(2);
}
