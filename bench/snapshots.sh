#!/usr/bin/env bash
# Time and peak memory of `akka-kv snapshot`, as rows of a Markdown table. Needs GNU time and `./build.sh pack`.
# Usage: bench/snapshots.sh ENTRIES [FIRST_PORT]
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/local-ring.sh"

start_ring source
fill_ring
measure snapshot save place
stop_ring
measure snapshot verify place
start_ring target
measure snapshot restore place
dotnet "$node" snapshot list place >&2
