#!/usr/bin/env bash
# bench/KvCaller/released.sh COMMIT dotnet|js|python      builds that commit's client, unless it is built, and prints
#                                                         its folder. The one for .NET has the caller too
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
commit=${1:?which commit?}
language=${2:?which language?}
name=$commit-client-$language
[ "$language" != dotnet ] || name+=-$(cat bench/KvCaller/{Program.cs,KvCaller.csproj} | cksum | tr ' ' -)
built=$PWD/artifacts/released/$name
echo "$built"
[ ! -d "$built" ] || exit 0
source tests/Released/cache.sh
! from_cache "$name" "$built" || exit 0

mkdir -p artifacts/released
work=$(mktemp -d "$built.XXXXXX")
trap 'rm -rf "$work"' EXIT
git archive "$commit" | tar -x -C "$work"
case $language in
  dotnet)
    mkdir -p "$work/bench/KvCaller"
    cp bench/KvCaller/{Program.cs,KvCaller.csproj} "$work/bench/KvCaller"
    # The version would otherwise come from the enclosing repository.
    dotnet build "$work/bench/KvCaller" --configuration Release --output "$work/built" --nologo --verbosity quiet \
      -nodeReuse:false -p:RunAnalyzers=false -p:MinVerVersionOverride="1.1.0-$commit"
    ;;
  js)
    mv "$work/clients/js" "$work/built"
    options=(--ignore-scripts --prefer-offline --no-audit --no-fund)
    (cd "$work/built" && npm ci "${options[@]}" && npm run build && npm prune --omit=dev "${options[@]}")
    ;;
  python)
    mv "$work/clients/python/src" "$work/built"
    ;;
  *)
    echo "The language must be dotnet, js or python, not '$language'."
    exit 2
    ;;
esac >&2
mv "$work/built" "$built"
to_cache "$name" "$built"
