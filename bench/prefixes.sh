#!/usr/bin/env bash
# Time and peak memory of the commands on a prefix, as rows of a Markdown table. Needs GNU time and `./build.sh pack`.
# Usage: bench/prefixes.sh ENTRIES [FIRST_PORT]
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/local-ring.sh"

start_ring ring
fill_ring
measure list key/ --delimiter /
measure usage key/
measure delete --prefix key/
measure list key/
