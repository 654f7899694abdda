#!/usr/bin/env bash
# ./build.sh [build | run | test | bench | pack] [arguments]      needs the .NET 10 SDK
#
#   build   builds everything (Release)
#   run     builds the node and starts a cluster of three on this machine; arguments as for `akka-kv local`
#   test    builds and runs the tests that need only the SDK; the last line is `N passed, N failed, N skipped`.
#           --all adds those that need root, tools, older releases or much time, and installs the tools (tests/install.sh);
#           --rest runs only what --all adds. --quick leaves out those that start rings of nodes; --only=NAME takes the
#           projects with NAME in their name
#   bench   builds and runs the benchmarks, on the node as it is packed; arguments as for bench/KvBench
#   pack    makes the node and pbm as .NET tools in artifacts/packages, as one folder with a runtime of its own in
#           artifacts/standalone, and as one without in artifacts/KvNode and artifacts/Pbm
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_SKIP_FIRST_TIME_EXPERIENCE=1

# Nothing here asks for input. A job in the background that touches the terminal's would be stopped.
cake() (
  # Compilers and tests end before profiling their hot code pays off, and spend much of their time writing new code.
  # They recompile only what was called 0x400 times.
  export DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 DOTNET_TC_CallCountThreshold=400
  dotnet tool restore --verbosity quiet
  dotnet cake --verbosity=quiet --target="$@"
) < /dev/null

target=${1:-build}
[ $# -eq 0 ] || shift
case $target in
  build | pack)
    cake "$target" "$@"
    ;;
  test)
    case " $* " in *' --all '* | *' --rest '*) tests/install.sh ;; esac
    cake test "$@"
    ;;
  run)
    cake node
    # The node takes this process's place, so that Ctrl+C and SIGTERM reach it and nothing else.
    exec dotnet src/KvNode/bin/Release/net10.0/KvNode.dll local "$@"
    ;;
  bench)
    cake bench
    exec dotnet bench/KvBench/bin/Release/net10.0/KvBench.dll "$@"
    ;;
  *)
    sed -n '2,12s/^# \{0,1\}//p' build.sh >&2
    exit 2
    ;;
esac
