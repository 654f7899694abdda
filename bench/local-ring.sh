# shellcheck shell=bash
# For scripts that time commands on a fresh `akka-kv local`. Their arguments are ENTRIES [FIRST_PORT].
entries=${1:?give the number of entries}
port=${2:-18400}
node=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../artifacts/KvNode/KvNode.dll")
export KV_URL=http://127.0.0.1:$port,http://127.0.0.1:$((port + 1)),http://127.0.0.1:$((port + 2))
folder=$(mktemp -d)
ring=
cd "$folder" || exit
trap 'stop_ring; rm -rf "$folder"' EXIT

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

# Stores values of 8 bytes, a thousand in each folder of key/.
fill_ring() {
  seq -f %07.0f "$entries" | sed -E 's|(....)(...)|{"key":"key/\1/\2","value":"v&"}|' | dotnet "$node" import
}

# measure COMMAND...: a row of a Markdown table, with duration, CPU time and peak memory.
measure() {
  command time -o figures -f '%e %U %S %M' dotnet "$node" "$@" > /dev/null
  awk -v row="$* | $entries" '{ printf "| %s | %.1f s | %.1f s | %.0f MiB |\n", row, $1, $2 + $3, $4 / 1024 }' figures
}
