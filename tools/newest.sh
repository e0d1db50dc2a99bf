#!/usr/bin/env bash
# newest.sh: tests a copy of this checkout, in build/newest, with the newest compilers, CMake,
# Python and libraries of conda-forge: `make demo` and `make test` with GCC, the headers for
# Boost.Asio, fmt and spdlog, and `make demo` with Clang. Needs micromamba.
set -euo pipefail
cd "$(dirname "$0")/.."

if ! command -v micromamba >/dev/null; then
  echo "tools/newest.sh: micromamba is not on PATH; see https://mamba.readthedocs.io" >&2
  exit 1
fi
folder=$PWD/build/newest
prefix=$folder/prefix
rm -rf "$folder"
mkdir -p "$folder/source"

# create <prefix> <package ...>: also records the versions that it got.
create() {
  micromamba create --yes --quiet --prefix "$1" --override-channels --channel conda-forge "${@:2}"
  micromamba list --prefix "$1" | awk -v wanted=" ${*:2} " \
    'NF && index(wanted, " " $1 " ") {print $1, $2}' | tee -a "$folder/versions.txt"
}

# spdlog's package pins an older fmt. It gets its own prefix, of which only the headers are used.
mapfile -t packages < <(tools/deps.sh --conda check | grep -vx spdlog)
create "$prefix" "${packages[@]}"
create "$folder/spdlog" spdlog
ln -s "$folder/spdlog/include/spdlog" "$prefix/include/spdlog"
git ls-files -z | tar --create --null --files-from - | tar --extract -C "$folder/source"

cd "$folder/source"
export PATH=$prefix/bin:$PATH CC=$prefix/bin/gcc CXX=$prefix/bin/g++
export CMAKE_PREFIX_PATH=$prefix GOSSIPOD_DEPS=skip
make demo
make test
tools/build.sh dev asio_kinds libraries
ctest --test-dir build/dev --output-on-failure -R '^(asio_kinds|libraries)'

rm -r build/release
CC=$prefix/bin/clang CXX=$prefix/bin/clang++ make demo
