#!/usr/bin/env bash
# Time and peak memory of `akka-kv snapshot`, as rows of a Markdown table. Needs GNU time and `./build.sh pack`.
# Usage: bench/snapshots.sh ENTRIES [FIRST_PORT]
set -euo pipefail
entries=${1:?give the number of entries}
port=${2:-18400}
node=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../artifacts/KvNode/KvNode.dll")
export KV_URL=http://127.0.0.1:$port,http://127.0.0.1:$((port + 1)),http://127.0.0.1:$((port + 2))
folder=$(mktemp -d)
ring=
cd "$folder"

start_ring() {
  dotnet "$node" local --data "$1" --http-port "$port" --remote-port $((port + 10)) --pbm-port $((port + 20)) > "$1.log" 2>&1 &
  ring=$!
  for url in ${KV_URL//,/ }; do
    dotnet "$node" list --url "$url" --timeout 1m || { cat "$1.log" >&2; exit 1; }
  done
}

stop_ring() {
  if [[ $ring ]] && kill "$ring"; then wait "$ring"; fi
  ring=
}

measure() {
  command time -o figures -f '%e %U %S %M' dotnet "$node" snapshot "$1" place > /dev/null
  awk -v row="$1 | $entries" '{ printf "| %s | %.1f s | %.1f s | %.0f MiB |\n", row, $1, $2 + $3, $4 / 1024 }' figures
}

trap 'stop_ring; rm -rf "$folder"' EXIT
start_ring source
seq -f %07.0f "$entries" | sed 's|.*|{"key":"key/&","value":"v&"}|' | dotnet "$node" import
measure save
stop_ring
measure verify
start_ring target
measure restore
dotnet "$node" snapshot list place >&2
