#!/usr/bin/env bash
# Installs what it can of the optional programs that tests start (KvTesting/Needs/Need.cs): system packages as root on
# Debian or Ubuntu, and the rest into artifacts/tools, mostly with micromamba. A failure does not stop the tests:
# those that lack a program name it. With arguments, it installs only the packages of those names.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# KvTesting/Needs/Programs.cs looks in the same places.
tools=$PWD/artifacts/tools
PATH=$PATH:$tools/bin

wanted=$*

is_wanted() { [[ -z $wanted || " $wanted " == *" ${1%%=*} "* ]]; }
has() { command -v "$1" > /dev/null; }
has_browser() { [ -n "${KV_CHROMIUM:-}" ] || has chromium-headless-shell; }
has_postgres() { has initdb || compgen -G '/usr/lib/postgresql/*/bin/initdb' > /dev/null; }
has_typescript() { cmp -s tests/typescript/package-lock.json "$tools/typescript/installed.json"; }
has_axe() { cmp -s tests/axe/package-lock.json "$tools/axe/installed.json"; }
has_js_client() { cmp -s clients/js/package-lock.json clients/js/node_modules/installed.json; }
# A Go that is older than go.mod demands refuses this.
has_go() { PATH=$tools/bin:$PATH GOTOOLCHAIN=local go -C clients/go list -m &> /dev/null; }
# The system's packages serve only its own Python, which may not be the python3 on the PATH.
has_module() { "${KV_PYTHON:-/usr/bin/python3}" -Ic "import $1" 2> /dev/null; }
runs_on() { grep -qsx "ID=$1" /etc/os-release; }

from_apt() {
  export DEBIAN_FRONTEND=noninteractive
  # The tests start a server of their own; without this file the package starts another one, on the default port.
  if [[ " $* " == *' postgresql '* && ! -e /etc/postgresql-common/createcluster.conf ]]; then
    mkdir -p /etc/postgresql-common
    echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf
  fi
  # One unreachable source fails the update, though the others may have the packages.
  apt-get update -qq || true
  apt-get install -y -qq --no-install-recommends -o DPkg::Lock::Timeout=60 "$@"
}

# Unpacks one program, because installing the package would start a server.
from_prometheus_package() {
  local program=$1 package=prometheus folder status=0
  apt-get update -qq || true
  # Newer distributions give the program a package of its own.
  if apt-cache show "$program" 2> /dev/null | grep '^Filename:' > /dev/null; then
    package=$program
  fi
  folder=$(mktemp -d) || return
  (cd "$folder" && apt-get download -qq "$package" && dpkg-deb -x ./*.deb . \
    && mkdir -p "$tools/bin" && mv "usr/bin/$program" "$tools/bin/") || status=$?
  rm -rf "$folder"
  return $status
}

from_conda_forge() {
  local verb=install
  if [ ! -d "$tools/conda-meta" ]; then
    verb=create
    rm -rf "$tools"
  fi
  timeout 300 micromamba "$verb" -y -q -p "$tools" -c conda-forge "$@"
}

# npm_ci FOLDER RECEIPT installs what the folder's lock file pins. The receipt tells which lock file has succeeded.
npm_ci() {
  (cd "$1" && timeout 300 npm ci --engine-strict --ignore-scripts --include=dev --no-audit --no-fund \
    && cp package-lock.json "$2")
}

# In place, since the client's sources import these packages.
for_js_client() { npm_ci clients/js node_modules/installed.json; }

# For a folder of tests/.
from_npm() {
  mkdir -p "$tools/$1" && cp "tests/$1"/package*.json "$tools/$1/" && npm_ci "$tools/$1" installed.json
}

# install SOURCE PACKAGE...
install() {
  local pause output package packages=()
  for package in "${@:2}"; do
    if is_wanted "$package"; then
      packages+=("$package")
    fi
  done
  [ ${#packages[@]} -gt 0 ] || return 0
  echo "installing for the tests: ${packages[*]}"
  for pause in 0 3 10; do
    sleep "$pause"
    if output=$("$1" "${packages[@]}" 2>&1 < /dev/null); then
      return
    fi
  done
  printf '%s\n' "$output" "could not install ${packages[*]}" >&2
}

if [ "$EUID" -eq 0 ] && { runs_on debian || runs_on ubuntu; }; then
  missing=()
  # A whole browser would do, but takes twice as long. Ubuntu has Chromium only as a snap.
  has_browser || runs_on ubuntu || missing+=(chromium-headless-shell)
  has_postgres || missing+=(postgresql)
  has bwrap || missing+=(bubblewrap)
  has cc || missing+=(gcc libc6-dev)
  has curl || missing+=(curl)
  has git || missing+=(git)
  has ip || missing+=(iproute2)
  has jq || missing+=(jq)
  has mkfs.ext4 || missing+=(e2fsprogs)
  has nft || missing+=(nftables)
  has openssl || missing+=(openssl)
  for module in aiohttp build django django_redis eventlet freezegun gevent mypy pytest setuptools urllib3 vcr wheel; do
    package=python3-${module/_/-}
    ! is_wanted "$package" || has_module "$module" || missing+=("$package")
  done
  has_module ensurepip || missing+=(python3-venv)
  # The package redis-server adds only a link to a program of this one, and a service on the default port.
  has redis-server || has redis-check-rdb || missing+=(redis-tools)
  has strace || missing+=(strace)
  has systemd-analyze || missing+=(systemd)
  has zsh || missing+=(zsh)
  [ ${#missing[@]} -eq 0 ] || install from_apt "${missing[@]}"
fi

if has micromamba; then
  missing=()
  has docker-compose || missing+=(docker-compose)
  has_go || missing+=(go-nocgo)
  has helm || missing+=(kubernetes-helm)
  has etcd || missing+=(etcd)
  has kubectl || missing+=(kubernetes-client)
  # A later release may drop flags that the tests pass, or conda-forge's old etcd.
  { has kube-apiserver && has kube-controller-manager && has kube-scheduler; } || missing+=(kubernetes-server=1.34)
  has node || missing+=(nodejs=26)
  has pwsh || missing+=(powershell)
  has ruff || missing+=(ruff)
  has weed || missing+=(seaweedfs)
  [ ${#missing[@]} -eq 0 ] || install from_conda_forge "${missing[@]}"
fi

# Last, since micromamba begins by emptying artifacts/tools.
if has npm; then
  has_typescript || install from_npm typescript
  has_axe || install from_npm axe
  has_js_client || install for_js_client js-client
fi
if runs_on debian || runs_on ubuntu; then
  has promtool || install from_prometheus_package promtool
  # It is the server when it is called by that name.
  if ! has redis-server && has redis-check-rdb; then
    mkdir -p "$tools/bin"
    ln -sf "$(command -v redis-check-rdb)" "$tools/bin/redis-server"
  fi
fi
