#!/usr/bin/env bash
# Installs what the tests start and the .NET SDK does not bring: a browser, curl, openssl, strace, ip, nft, bwrap, and PostgreSQL.
# Where it cannot, since this is not root on Debian or a package does not come, it says what to install.
set -euo pipefail

has() { command -v "$1" > /dev/null; }

# As tests/KvWeb.Tests/Chromium.cs looks for one.
has_browser() { [ -n "${KV_CHROMIUM:-}" ] || has chromium || has chromium-browser || has google-chrome || has chrome; }

# As tests/TestPostgres/PostgresBinaries.cs looks for one.
has_postgres() { has initdb || compgen -G '/usr/lib/postgresql/*/bin/initdb' > /dev/null; }

is_root_on_debian() { [ "$(id -u)" -eq 0 ] && grep -qsx 'ID=debian' /etc/os-release; }

install() {
  export DEBIAN_FRONTEND=noninteractive
  # The tests start a server of their own; without this file the package starts another one, on the default port.
  if [[ " $* " == *' postgresql '* && ! -e /etc/postgresql-common/createcluster.conf ]]; then
    mkdir -p /etc/postgresql-common
    echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf
  fi
  apt-get update -qq && apt-get install -y -qq --no-install-recommends "$@"
}

missing=()
has_browser || missing+=(chromium)
has curl || missing+=(curl)
has openssl || missing+=(openssl)
has strace || missing+=(strace)
has ip || missing+=(iproute2)
has nft || missing+=(nftables)
has bwrap || missing+=(bubblewrap)
has_postgres || missing+=(postgresql)
[ ${#missing[@]} -gt 0 ] || exit 0

if is_root_on_debian; then
  echo "installing for the tests: ${missing[*]}"
  if output=$(install "${missing[@]}" 2>&1 < /dev/null); then
    exit 0
  fi
  echo "$output" >&2
fi
echo "some tests will fail or be skipped: install ${missing[*]} (Debian's names)" >&2
