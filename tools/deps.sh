#!/usr/bin/env bash
# deps.sh [--list] [build|deb|demo|test|check|ports|bench|all]: installs the Debian packages that
# are missing, and says nothing when none is; with --list it only prints their names. This is the
# only list of packages; README, CI and the Makefile point here.
#
# GOSSIPOD_DEPS=skip skips the check, for systems where the tools come from elsewhere.
set -euo pipefail

# group  package  what it is for
packages() {
  cat <<'LIST'
build g++                                   the compiler: C++20, so 12 or later
build cmake                                 the build; 3.25 or later
build ninja-build                           what CMake drives
build pkg-config                            finds c-ares and liburing
build libasio-dev                           headers of the Asio body; nothing of it is linked
build liburing-dev                          the io_uring body; 2.3 or later
build libssl-dev                            OpenSSL 3: AES-GCM
build libc-ares-dev                         c-ares: host names of seeds
build libre2-dev                            RE2: filters of Serf's queries
build libboost1.81-dev                      headers: Beast for the agent's HTTP; Boost.Asio in tests
build zlib1g-dev                            CRC-32
build libcli11-dev                          the command's options
build libfmt-dev                            the command's output
build nlohmann-json3-dev                    the command's --json; golden vectors of the tests
deb   debhelper                             make deb: makes packages of what was built
demo  python3                               make demo-page
test  libgtest-dev                          GoogleTest
test  clang-format                          the test "format"
test  git                                   make lint: which files are new
test  doxygen                               the reference, and that it has no mistakes
test  python3                               tools/*.py and the tests of the documents
test  python3-cffi                          the Python package, in a build for tests
test  groff-base                            is the manual page well formed
test  ccache                                what did not change is not compiled again
check clang                                 fuzz targets, and a second opinion on warnings
check libclang-rt-14-dev                    libFuzzer and the sanitizers of that Clang
check clang-tidy                            make lint
check node-typescript                       make lint: the types of the status page
check abigail-tools                         abidiff: does the C interface keep its ABI
check python3-venv                          make lint: ruff and mypy, from PyPI
check llvm                                  llvm-symbolizer; and for make coverage
check golang-go                             builds the memberlist peer of the interop tests
check golang-github-hashicorp-memberlist-dev  that peer's library, as Debian has it
check nftables                              loss and partitions for the tests of bad networks
check iproute2                              their namespaces and interfaces
check dnsmasq-base                          a real DNS server, whose answers are late
check serf                                  a real agent to join and be joined by
check systemd                               systemd-analyze: is the agent's unit well formed
check prometheus                            scrapes the agent and its targets; promtool
check haproxy                               finds its servers by the agent's DNS
check nginx                                 the same
check unbound                               forwards the agent's domain
check bind9-dnsutils                        dig
check curl                                  asks on the agent's Unix socket
check chromium                              shows the status page
check chromium-driver                       drives it
check python3-selenium                      the same
check fonts-dejavu-core                     letters and signs for its screenshots
check libspdlog-dev                         gossipod/spdlog.h
check mmdebstrap                            make deb-check: a fresh Debian for our packages
check ca-certificates                       make interop-latest fetches Go modules over TLS
ports python3-venv                          tools/ports.sh: Zig, from PyPI
ports qemu-user                             runs programs of other machines
bench pngquant                              shrinks the picture of the status page
bench libbenchmark-dev                      Google Benchmark
bench openssl                               its "speed": the bare cipher, to compare with
bench python3                               bench/run.py
bench golang-go                             builds bench/peer, if it is new enough for memberlist
bench ca-certificates                       memberlist's newest version comes over TLS
bench strace                                counts system calls
LIST
}

wanted() {
  case "$1" in
    build) packages | awk '$1 == "build" {print $2}' ;;
    deb) packages | awk '$1 == "build" || $1 == "deb" {print $2}' ;;
    demo) packages | awk '$1 == "build" || $1 == "demo" {print $2}' ;;
    test) packages | awk '$1 == "build" || $1 == "test" {print $2}' ;;
    check) packages | awk '$1 != "bench" && $1 != "ports" {print $2}' ;;
    ports) packages | awk '$1 == "build" || $1 == "test" || $1 == "ports" {print $2}' ;;
    bench) packages | awk '$1 == "build" || $1 == "bench" {print $2}' ;;
    all) packages | awk '{print $2}' ;;
    *)
      echo "usage: tools/deps.sh [--list] [build|deb|demo|test|check|ports|bench|all]" >&2
      exit 2
      ;;
  esac
}

list=no
if [ "${1:-}" = --list ]; then
  list=yes
  shift
fi
group=${1:-all}
names=$(wanted "$group")
if [ $list = yes ]; then
  echo "$names"
  exit 0
fi

if [ "${GOSSIPOD_DEPS:-}" = skip ]; then exit 0; fi
if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
  {
    echo "tools/deps.sh: this is no Debian; install what corresponds to these packages and"
    echo "set GOSSIPOD_DEPS=skip:"
    echo $names
  } >&2
  exit 1
fi

installed=$(dpkg-query -W -f='${db:Status-Abbrev} ${Package}\n' | awk '$1 == "ii" {print $2}')
missing=$(comm -23 <(sort -u <<<"$names") <(sort -u <<<"$installed"))
if [ -z "$missing" ]; then exit 0; fi
missing=$(echo $missing)

if [ "$(id -u)" != 0 ]; then
  {
    echo "tools/deps.sh: these packages are missing, and only root can install them:"
    echo "  sudo apt-get install $missing"
  } >&2
  exit 1
fi

echo "installing: $missing"
log=$(mktemp)
trap 'rm -f "$log"' EXIT
export DEBIAN_FRONTEND=noninteractive
# Another installation on this machine is waited for.
options="-o Acquire::Retries=3 -o DPkg::Lock::Timeout=600 -o Dpkg::Use-Pty=0"
if ! { apt-get $options update && apt-get $options install -y --no-install-recommends $missing; } \
  >"$log" 2>&1; then
  cat "$log" >&2
  echo "tools/deps.sh: installing failed, see above" >&2
  exit 1
fi

# Debian starts the servers that it installs. The tests start their own.
for name in $missing; do
  case $name in haproxy | nginx | prometheus | unbound)
    invoke-rc.d "$name" stop >/dev/null 2>&1 || true
    update-rc.d "$name" disable >/dev/null 2>&1 || true
    ;;
  esac
done
