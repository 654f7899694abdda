#!/usr/bin/env bash
# bench/start.sh ROUNDS PROGRAM...      starts each program in turn on an empty folder, and prints its median time to be ready
# A program is an akka-kv or a KvNode.dll.
set -euo pipefail
rounds=${1:?how many rounds?}
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# In milliseconds.
time_of_start() {
  local command=("$1") began node
  [[ $1 != *.dll ]] || command=(dotnet "$1")
  rm -rf "$work/data" "$work/log"
  mkfifo "$work/log"
  began=$(date +%s%3N)
  "${command[@]}" run --data "$work/data" --http-port 0 --remote-port 0 --pbm-port 0 2> "$work/log" &
  node=$!
  grep -q 'Ready at' "$work/log" || { echo "$1 did not start" >&2; exit 1; }
  echo $(($(date +%s%3N) - began))
  kill -KILL $node
  wait $node 2> /dev/null || true
}

for ((round = 0; round < rounds; round++)); do
  for ((i = 1; i <= $#; i++)); do
    time_of_start "${!i}" >> "$work/$i"
  done
done

for ((i = 1; i <= $#; i++)); do
  echo "$(sort -n "$work/$i" | sed -n "$(((rounds + 1) / 2))p") ms  ${!i}"
done
