#!/usr/bin/env bash
# tests/Released/peer.sh COMMIT      builds Peer/ with that commit's client and extensions into
#                                    artifacts/released/COMMIT-peer, unless the same source is built there
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
commit=${1:?which commit?}
built=artifacts/released/$commit-peer
sum=$(cat tests/Released/Peer/*.cs | cksum)
[ ! -f "$built/source.sum" ] || [ "$(cat "$built/source.sum")" != "$sum" ] || exit 0
rm -rf "$built"
source tests/Released/cache.sh
name=$commit-peer-${sum// /-}
! from_cache "$name" "$built" || exit 0

mkdir -p artifacts/released
work=$(mktemp -d "$PWD/$built.XXXXXX")
trap 'rm -rf "$work"' EXIT
git archive "$commit" | tar -x -C "$work"
cp -r tests/Released/Peer "$work/Peer"
cat > "$work/Peer/Peer.csproj" << 'PROJECT'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <UseAppHost>false</UseAppHost>
  </PropertyGroup>
  <ItemGroup>
    <ProjectReference Include="../src/Akka.Kv.Extensions/Akka.Kv.Extensions.csproj" />
    <Using Include="Akka.Kv.Client" />
    <Using Include="Microsoft.Extensions.DependencyInjection" />
  </ItemGroup>
</Project>
PROJECT
# The version would otherwise come from the enclosing repository.
dotnet build "$work/Peer" --configuration Release --output "$work/built" --nologo --verbosity quiet \
  -nodeReuse:false -p:RunAnalyzers=false -p:MinVerVersionOverride="1.1.0-$commit"
echo "$sum" > "$work/built/source.sum"
mv "$work/built" "$built"
to_cache "$name" "$built"
