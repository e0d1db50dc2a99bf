#!/usr/bin/env bash
# deps.sh [--list] [GROUP]: takes a group from the table below, or all. Installs the packages of
# that group that are missing, and prints nothing if none is. It never removes a package. Without
# apt it installs nothing, and fails with a list if something that the build needs is missing.
#
#   --list    prints the group's package names on this system
#   --conda   prints the group's package names on conda-forge
#
# This is the only list of packages. GOSSIPOD_DEPS=skip turns the check off.
set -euo pipefail
set -f  # the table contains patterns
export LC_ALL=C
project=$(dirname "$0")/..

# Columns: group; apt package; program; conda-forge package; purpose.
#
# The apt column holds alternatives, a|b, each with an optional minimum version. Any of them is
# accepted if installed; otherwise the first that apt offers is installed. In a name, # stands for
# the highest version number. If the program is on PATH and new enough, the package is not needed.
packages() {
  cat <<'LIST'
build g++>=16             c++          gxx            the compiler; $CXX replaces it
build binutils            ar           -              for a compiler that is not Debian's
build cmake>=4.4          cmake        cmake          the build
build ninja-build         ninja        ninja          what CMake drives
build pkg-config          pkg-config   pkg-config     finds c-ares, liburing and RE2
build libasio-dev         -            asio           the Asio backend; headers only
build liburing-dev        -            liburing       the io_uring backend
build libssl-dev>=3       -            openssl        AES-GCM and TLS
build libzstd-dev         -            -              static linking: OpenSSL may need it
build libc-ares-dev       -            c-ares         host names of seeds
build libre2-dev          -            re2            filters of Serf's queries
build libboost-dev>=1.77|libboost#-dev>=1.74 - libboost-headers  Beast; Boost.Asio in make check
build zlib1g-dev          -            zlib           CRC-32
build libcli11-dev        -            cli11          the command's options
build nlohmann-json3-dev  -            nlohmann_json  the command's --json; golden vectors
deb   debhelper           dh           -              make deb
demo  python3>=3.15       python3      python         make demo-page
test  libgtest-dev        -            gtest          GoogleTest
test  git                 git          -              tests of the project's tools
test  python3>=3.15       python3      python         tools and tests
test  python3-venv        ensurepip    -              cffi and other packages from PyPI
test  ca-certificates     -            -              PyPI and Go modules use TLS
test  openssl             openssl      openssl        certificates for tests
test  libgnutls30t64|libgnutls30 - -          a TLS server without secure renegotiation
test  libfmt-dev          -            fmt            gossipod/fmt.h
test  ccache              -            -              compiler cache; optional without apt
docs  doxygen             doxygen      -              make reference
check clang-format-22     -            -              make format
check groff-base          groff        -              checks the man page
check clang-22            -            clangxx        fuzz targets, and more warnings
check libclang-rt-22-dev  -            -              libFuzzer and the sanitizers of that Clang
check clang-tidy-22       -            -              make lint
check node-typescript     tsc          -              make lint: the types of the status page
check abigail-tools       abidiff      -              the check of the C ABI
check llvm-22             -            -              llvm-symbolizer; make coverage
check golang-go           -            -              builds the memberlist peer
check golang-github-hashicorp-memberlist-dev - -      that peer's library
check nftables            nft          -              packet loss and network partitions
check iproute2            ip           -              network namespaces and interfaces
check socat               socat        -              a UDP proxy in front of a member
check dnsmasq-base        dnsmasq      -              a real DNS server
check serf                serf         -              a real Serf agent
check systemd             systemd-analyze -           checks the agent's unit
check prometheus          prometheus   -              scrapes the agent and its targets; promtool
check prometheus-alertmanager prometheus-alertmanager - a program built on memberlist
check haproxy             haproxy      -              finds its servers through the agent's DNS
check nginx               nginx        -              the same, and a proxy for the status page
check unbound             unbound      -              forwards the agent's domain
check bind9-dnsutils      dig          -              queries the agent's DNS
check curl                curl         -              requests on the agent's Unix socket
check chromium            -            -              shows the status page
check chromium-driver     -            -              drives it
check fonts-dejavu-core   -            -              fonts for its screenshots
check libspdlog-dev       -            spdlog         gossipod/spdlog.h
slow  systemd-container   systemd-nspawn -            boots systemd in make check-slow
bare  mmdebstrap          mmdebstrap   -              a bare Debian: tools/bare.sh, make deb-check
bare  ccache              ccache       -              its cache is shared with the bare system
ports qemu-user           qemu-aarch64 -              runs programs of other architectures
bench pngquant            pngquant     -              compresses the picture of the status page
bench libbenchmark-dev    -            benchmark      Google Benchmark
bench openssl             openssl      -              certificates; "openssl speed", for comparison
bench golang-go           go           -              builds bench/peer
bench cargo-web|cargo     cargo        -              builds bench/chitchat
bench libzmq3-dev         -            -              ZeroMQ, for comparison
bench serf                serf         -              a real Serf agent
bench nftables            nft          -              packet loss
bench iproute2            ip           -              the network namespace for packet loss
kube  -                   -            kubernetes-server  checks the manifests in make nightly
kube  -                   -            kubernetes-client  the same
kube  -                   -            etcd           the same
plots python3>=3.15       python3      -              bench/plot.py and bench/run.py
plots python3-venv        ensurepip    -              its matplotlib, from PyPI
plots ca-certificates     -            -              PyPI and Go modules use TLS
LIST
}

fail() {
  printf 'tools/deps.sh: %s\n' "$1" >&2
  if [ $# -gt 1 ]; then printf '  %s\n' "${@:2}" >&2; fi
  exit 1
}

rows() {
  packages | awk -v groups="^($groups)\$" -v action="$action" \
    '$1 ~ groups && ($2 == "-" ? action == "--conda" : !seen[$2]++) {print $2, $3, $4}'
}

# --- Versions ------------------------------------------------------------------------------------

# is_new_enough <version> <name[>=minimum]>
is_new_enough() {
  [[ $2 != *'>='* ]] || printf '%s\n' "${2#*>=}" "${1#*:}" | sort --version-sort --check=quiet
}

# has_program <program> <name[>=minimum]>
has_program() {
  local words=$1
  if [ "$1" = ensurepip ]; then python3 -c 'import ensurepip' 2>/dev/null && return; fi
  if [ "$1" = c++ ]; then words=${CXX:-c++}; fi
  [ "$1" != - ] && command -v "${words%% *}" >/dev/null || return 1
  [[ $2 == *'>='* ]] || return 0
  [[ $($words --version 2>/dev/null | sed 's/([^)]*)//g') =~ \ ([0-9]+\.[0-9.]+) ]] &&
    is_new_enough "${BASH_REMATCH[1]}" "$2"
}

# --- With apt ------------------------------------------------------------------------------------

# installed <regex>, offered <regex>: "name version" of each package with such a name.
installed() { grep -E "^$1 " <<<"$installed_packages" || true; }
offered() { grep -E "^$1 " <<<"$offered_packages" || true; }

read_installed() {
  local format='${db:Status-Status} ${Architecture} ${Package} ${Version}\n'
  installed_packages=$(dpkg-query -W -f="$format" |
    awk -v native="$(dpkg --print-architecture)" \
      '$1 == "installed" && ($2 == native || $2 == "all") {print $3, $4}')
}

read_offered() {
  offered_packages=$(apt-cache dumpavail |
    awk '/^Package: / {name = $2} /^Version: / {print name, $2}')
}

# choose installed|offered <alternatives>: prints the best such package; fails if there is none.
choose() {
  local alternative pattern name version
  for alternative in ${2//|/ }; do
    pattern=${alternative%>=*}
    pattern=${pattern//+/[+]}
    pattern=${pattern//[#]/[0-9.]+}
    while read -r name version; do
      if is_new_enough "$version" "$alternative"; then
        echo "$name"
        return 0
      fi
    done < <("$1" "$pattern" | sort --version-sort --reverse)
  done
  return 1
}

install_with_apt() {
  local wanted program name missing=() names=() unavailable=()
  read_installed
  while read -r wanted program _; do
    choose installed "$wanted" >/dev/null || has_program "$program" "$wanted" ||
      missing+=("$wanted")
  done < <(rows)
  if [ ${#missing[@]} = 0 ]; then return; fi

  if [ "$(id -u)" != 0 ]; then
    fail "packages are missing. To install them: sudo tools/deps.sh $group" \
      "${missing[@]%%|*}" "(To try without them, set GOSSIPOD_DEPS=skip; see docs/building.md.)"
  fi

  log=$(mktemp)
  trap 'rm -f "$log"' EXIT
  export DEBIAN_FRONTEND=noninteractive
  local apt=(apt-get -o Acquire::Retries=3 -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0
    -o APT::Get::AutomaticRemove=false)
  # A broken third-party source must not stop an installation that does not use it.
  "${apt[@]}" update >"$log" 2>&1 || true
  read_offered
  for wanted in "${missing[@]}"; do
    if name=$(choose offered "$wanted"); then names+=("$name"); else unavailable+=("$wanted"); fi
  done

  if [ ${#names[@]} -gt 0 ]; then
    echo "installing: ${names[*]}"
    if ! "${apt[@]}" install -y --no-remove --no-install-recommends "${names[@]}" &>>"$log"; then
      cat "$log" >&2
      fail "apt could not install these packages, see above. No package was removed."
    fi
    grep 'newly installed' "$log" || true
    disable_servers "${names[@]}"
  fi
  if [ ${#unavailable[@]} -gt 0 ]; then
    grep -E '^(E|W): ' "$log" >&2 || true
    fail "apt offers no suitable version of these. See docs/building.md for other ways:" \
      "${unavailable[@]%%|*}"
  fi
}

# Debian starts the servers that it installs. The tests start their own.
disable_servers() {
  local name
  for name in "$@"; do
    case $name in haproxy | nginx | prometheus | prometheus-alertmanager | unbound)
      invoke-rc.d "$name" stop >/dev/null 2>&1 || true
      update-rc.d "$name" disable >/dev/null 2>&1 || true
      ;;
    esac
  done
}

# --- Without apt ---------------------------------------------------------------------------------

check_without_apt() {
  local wanted program missing=() tests=OFF
  while read -r wanted program _; do
    if [ "$program" != - ] && ! has_program "$program" "$wanted"; then
      missing+=("$program (Debian: $wanted)")
    fi
  done < <(rows)
  if [ ${#missing[@]} -gt 0 ]; then
    fail "these programs are missing or too old; docs/building.md also lists the libraries:" \
      "${missing[@]}"
  fi

  if [[ ! build =~ ^($groups)$ ]]; then return; fi
  if [[ test =~ ^($groups)$ ]]; then tests=ON; fi
  folder=$(mktemp -d)
  trap 'rm -rf "$folder"' EXIT
  # The search for RE2 can be slow, so only the build itself requires it.
  cmake -S "$project" -B "$folder" -G Ninja -DGOSSIPOD_TESTS=$tests -DGOSSIPOD_RE2=OFF >/dev/null ||
    fail "install what CMake lists above, or add its folder to the variable CMAKE_PREFIX_PATH."
}

# --- Main ----------------------------------------------------------------------------------------

has_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }

list_names() {
  local wanted
  if has_apt; then read_installed && read_offered; fi
  while read -r wanted _; do
    choose installed "$wanted" || choose offered "$wanted" || echo "${wanted%%[>|]*}"
  done < <(rows)
}

installed_packages=""
offered_packages=""
action=install
case ${1:-} in --list | --conda)
  action=$1
  shift
  ;;
esac
group=${1:-all}
case $group in
  build | bare | kube) groups=$group ;;
  deb | demo | test | plots) groups="build|$group" ;;
  bench) groups="build|bench|plots" ;;
  check) groups="build|deb|docs|test|check|bare" ;;
  slow) groups="build|deb|docs|test|check|bare|slow" ;;
  docs | ports) groups="build|test|$group" ;;
  all) groups=".*" ;;
  *)
    echo "usage: tools/deps.sh [--list|--conda]" \
      "[build|deb|demo|docs|test|check|slow|bare|kube|ports|bench|plots|all]" >&2
    exit 2
    ;;
esac

if [ $action = --list ]; then
  list_names
elif [ $action = --conda ]; then
  rows | awk '$3 != "-" {print $3}'
elif [ "${GOSSIPOD_DEPS:-}" = skip ]; then
  exit 0
elif has_apt; then
  install_with_apt
else
  check_without_apt
fi
