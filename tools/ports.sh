#!/usr/bin/env bash
# ports.sh [<system> ...]: cross-compiles the library for other systems and runs its tests where
# possible. Prints one line per system. The default is every system except `quick`.
#
#   freebsd macos  compiles each source separately; runs nothing
#   arm64          Debian arm64: runs the tests, including socket tests
#   musl           another C library: runs the tests, including socket tests
#   i386           32-bit: runs the protocol tests
#   s390x          big-endian: runs the tests of base and wire
#   plain          this system with the POSIX fallbacks that macOS uses: runs the tests
#   quick          freebsd and macos as unity builds, which finds most errors
#
# Zig, from PyPI, is the cross-compiler, and QEMU runs the programs. Debian's libraries for other
# architectures are unpacked into build/ports, not installed.
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD/build/ports
jobs=${JOBS:-$(nproc)}
zig_version=0.17.1

fail() {
  echo "tools/ports.sh: $1" >&2
  exit 1
}

# --- Building ------------------------------------------------------------------------------------

# begin <system> <Zig target> <CMake name> [-c]: creates the work directory and toolchain settings.
# -c disables linking, even in CMake's checks, because Zig would have to build a standard library.
begin() {
  local venv=$root/zig-$zig_version kind zig only=${4:-}
  work=$root/$1
  tree=$work/tree  # the build finds dependencies only in its /usr
  rm -rf "$tree"
  mkdir -p "$work/bin" "$tree/usr/include" "$tree/usr/lib"
  python=$venv/bin/python
  if [ ! -e "$venv/complete" ]; then
    python3 -m venv "$venv" >"$work/log" 2>&1 ||
      fail "cannot create a Python virtual environment: sudo apt-get install python3-venv"
    "$python" -m pip install -q --disable-pip-version-check "ziglang==$zig_version" \
      >"$work/log" 2>&1 ||
      fail "cannot install ziglang $zig_version (100 MB) from PyPI; see $work/log"
    touch "$venv/complete"
  fi
  zig=$("$python" -c 'import os, ziglang; print(os.path.dirname(ziglang.__file__))')/zig
  # CMake requires each compiler to be one executable without arguments.
  for kind in "cc -target $2 $only" "c++ -target $2 $only" ar ranlib; do
    printf '#!/bin/sh\nexec "%s" %s "$@"\n' "$zig" "$kind" >"$work/bin/${kind%% *}"
  done
  chmod +x "$work/bin"/*
  optimise=-O1
  if [ -n "$only" ]; then optimise='-O0 -fno-sanitize=undefined'; fi
  export CCACHE_COMPILERTYPE=clang CCACHE_COMPILERCHECK="string:zig $zig_version $2"
  platform=("-DCMAKE_SYSTEM_NAME=$3" "-DCMAKE_SYSTEM_PROCESSOR=${2%%-*}"
    "-DCMAKE_C_COMPILER=$work/bin/cc" "-DCMAKE_CXX_COMPILER=$work/bin/c++"
    "-DCMAKE_AR=$work/bin/ar" "-DCMAKE_RANLIB=$work/bin/ranlib"
    "-DCMAKE_FIND_ROOT_PATH=$tree" -DCMAKE_FIND_ROOT_PATH_MODE_PROGRAM=NEVER
    -DCMAKE_FIND_ROOT_PATH_MODE_LIBRARY=ONLY -DCMAKE_FIND_ROOT_PATH_MODE_INCLUDE=ONLY
    -DCMAKE_FIND_ROOT_PATH_MODE_PACKAGE=ONLY)
}

configure() {  # configure <sources> <folder> <CMake arguments ...>
  local sources=$1 folder=$2
  shift 2
  cmake -G Ninja -S "$sources" -B "$folder" "${platform[@]}" -DCMAKE_BUILD_TYPE=Release \
    "-DCMAKE_C_FLAGS_RELEASE=$optimise" "-DCMAKE_CXX_FLAGS_RELEASE=$optimise" "$@" >"$work/log" 2>&1
}

build() {  # build <folder> <target ...>
  cmake --build "$1" --parallel "$jobs" --target "${@:2}" >"$work/log" 2>&1
}

# configure_ours <libcrypto> <libz> <libcares> <CMake arguments ...>: libssl is beside libcrypto.
configure_ours() {
  local pc=$tree/usr/lib/pkgconfig
  mkdir -p "$pc"
  printf 'Name: c-ares\nDescription: DNS\nVersion: 1.18.1\nCflags: -I%s\nLibs: %s\n' \
    "$tree/usr/include" "$3" >"$pc/libcares.pc"
  PKG_CONFIG_LIBDIR=$pc configure . "$work/build" -DGOSSIPOD_COMMAND=OFF -DGOSSIPOD_EXAMPLES=OFF \
    -DGOSSIPOD_WERROR=ON -DGOSSIPOD_IO_URING=OFF -DGOSSIPOD_RE2=OFF \
    "-DGOSSIPOD_ASIO_INCLUDE=$tree/usr/include" \
    "-DOPENSSL_INCLUDE_DIR=$tree/usr/include" "-DZLIB_INCLUDE_DIR=$tree/usr/include" \
    "-DOPENSSL_CRYPTO_LIBRARY=$1" "-DOPENSSL_SSL_LIBRARY=${1/libcrypto./libssl.}" \
    "-DZLIB_LIBRARY=$2" "${@:4}"
}

# --- Libraries -----------------------------------------------------------------------------------

take_headers() {  # copies this system's platform-independent headers
  local name
  for name in "$@"; do
    [ -e "/usr/include/$name" ] || fail "/usr/include/$name is missing: sudo tools/deps.sh test"
    cp -r "/usr/include/$name" "$tree/usr/include/"
  done
}

take_library_headers() {
  take_headers openssl zlib.h zconf.h ares.h ares_build.h ares_dns.h ares_rules.h ares_version.h
  cp -r "/usr/include/$(c++ -print-multiarch)/openssl" "$tree/usr/include/"
}

# take_debian <architecture> <package ...>: unpacks the packages without installing them. apt keeps
# its lists for that architecture in the work directory too.
take_debian() {
  local state=$root/apt-$1 package
  local apt=(apt-get -q -o "Dir::State=$state" -o "Dir::State::status=$state/status"
    -o "Dir::Cache=$state/cache" -o "APT::Architecture=$1" -o "APT::Architectures=$1"
    -o APT::Sandbox::User=root -o Acquire::Retries=3)
  command -v apt-get >/dev/null || fail "apt-get is required to download the packages for $1"
  rm -rf "$state/packages"
  mkdir -p "$state/lists/partial" "$state/cache/archives/partial" "$state/packages"
  touch "$state/status"
  (cd "$state/packages" && "${apt[@]}" update && "${apt[@]}" download "${@:2}") \
    >"$work/log" 2>&1 || fail "cannot download the Debian packages for $1; see $work/log"
  for package in "$state/packages"/*.deb; do dpkg-deb -x "$package" "$tree"; done
}

take_musl() {
  local libraries from
  libraries=$tree/usr/lib from=/usr/lib/$(c++ -print-multiarch)
  take_library_headers
  cp "$from/libcrypto.a" "$from/libssl.a" "$from/libz.a" "$libraries/"
  "$work/bin/cc" -O1 -c tests/distribution/ports/on_musl.c -o "$work/on_musl.o" \
    >"$work/log" 2>&1 &&
    "$work/bin/ar" r "$libraries/libcrypto.a" "$work/on_musl.o" >"$work/log" 2>&1 &&
    take_googletest &&
    configure_ours "$libraries/libcrypto.a" "$libraries/libz.a" "" -DGOSSIPOD_CARES=OFF \
      -DGOSSIPOD_TESTS=ON -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON
}

take_googletest() {
  [ -e /usr/src/googletest ] || fail "/usr/src/googletest is missing: sudo tools/deps.sh test"
  take_headers asio asio.hpp nlohmann
  mkdir -p "$tree/usr/share/cmake"
  cp -r /usr/share/cmake/nlohmann_json "$tree/usr/share/cmake/"
  configure /usr/src/googletest "$work/googletest" -DBUILD_GMOCK=OFF \
    "-DCMAKE_INSTALL_PREFIX=$tree/usr" && build "$work/googletest" install
}

# --- The systems ---------------------------------------------------------------------------------

compile() {  # compile <system> <Zig target> <CMake name> <CMake arguments ...>
  begin "$1" "$2" "$3" -c
  take_library_headers
  take_headers asio asio.hpp
  touch "$tree/usr/lib/none.a"  # nothing is linked, but CMake looks for libraries
  configure_ours "$tree/usr/lib/none.a" "$tree/usr/lib/none.a" "" \
    -DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY \
    "${@:4}" && build "$work/build" gossipod_library_static && result=compiles
}

# run_tests <program ...>: builds and runs the tests, with few seeds per simulated scenario.
run_tests() {
  local names
  names=$(IFS='|' && echo "$*")
  build "$work/build" "$@" &&
    GOSSIPOD_SEEDS=${GOSSIPOD_SEEDS:-1} ctest --test-dir "$work/build" --output-on-failure \
      --no-tests=error --parallel "$jobs" -R "^($names)(\.asio)?\$" >"$work/log" 2>&1 &&
    result="$(grep -o '[0-9]* tests failed out of [0-9]*' "$work/log"): $*"
}

# emulate <Debian architecture> <name in paths> <QEMU name> <CMake arguments ...>
emulate() {
  local libraries=$tree/usr/lib/$2
  command -v "qemu-$3" >/dev/null || fail "qemu-$3 is missing: sudo apt-get install qemu-user"
  take_debian "$1" libc6 libssl3 libssl-dev zlib1g zlib1g-dev libc-ares2 libc-ares-dev
  cp -r "$tree/usr/include/$2/openssl" "$tree/usr/include/"
  take_googletest &&
    configure_ours "$libraries/libcrypto.so" "$libraries/libz.so" "$libraries/libcares.so" \
      -DGOSSIPOD_TESTS=ON -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON \
      "-DCMAKE_CROSSCOMPILING_EMULATOR=qemu-$3;-L;$tree" "${@:4}"
}

wire=(unit_base unit_wire golden_wire)
protocol=("${wire[@]}" unit_envelope unit_swim unit_session golden_envelope golden_session explorer
  scenario_stories)
sockets=(unit_posix_own unit_posix_plain unit_runtime conformance integration_cluster)

run_system() {
  case $1 in
    freebsd) compile freebsd x86_64-freebsd FreeBSD ;;
    macos) compile macos aarch64-macos Darwin ;;
    quick)
      compile quick-freebsd x86_64-freebsd FreeBSD "${one_source[@]}" &&
        compile quick-macos aarch64-macos Darwin "${one_source[@]}"
      ;;
    arm64)
      begin arm64 aarch64-linux-gnu.2.36 Linux
      emulate arm64 aarch64-linux-gnu aarch64 && run_tests "${protocol[@]}" "${sockets[@]}"
      ;;
    i386)
      begin i386 x86-linux-gnu.2.36 Linux
      emulate i386 i386-linux-gnu i386 && run_tests "${protocol[@]}"
      ;;
    s390x)
      begin s390x s390x-linux-gnu.2.36 Linux
      emulate s390x s390x-linux-gnu s390x && run_tests "${wire[@]}"
      ;;
    musl)
      begin musl "$(uname -m)-linux-musl" Linux
      take_musl && run_tests "${protocol[@]}" "${sockets[@]}"
      ;;
    plain)
      work=$root/plain platform=() optimise=-O1
      mkdir -p "$work"
      configure . "$work/build" -DGOSSIPOD_TESTS=ON -DGOSSIPOD_IO_URING=OFF -DGOSSIPOD_COMMAND=OFF \
        -DCMAKE_CXX_FLAGS=-DGOSSIPOD_PLAIN_POSIX && run_tests "${sockets[@]}"
      ;;
    *) fail "unknown system: $1; see the list at the top of this script" ;;
  esac
}

one_source=(-DCMAKE_UNITY_BUILD=ON -DCMAKE_UNITY_BUILD_BATCH_SIZE=0)
if [ $# = 0 ]; then set -- freebsd macos plain arm64 musl i386 s390x; fi
status=0
for system in "$@"; do
  started=$SECONDS
  if run_system "$system"; then
    echo "$system: $result ($((SECONDS - started)) s)"
  else
    tail -n 60 "$work/log" >&2
    echo "$system: FAILED, see $work/log"
    status=1
  fi
done
exit $status
