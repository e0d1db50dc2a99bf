#!/usr/bin/env bash
# newest.sh: runs `make demo` and `make test` with the newest compiler, CMake, Python and libraries
# of conda-forge, in a copy of this checkout under build/newest. Needs micromamba.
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
mapfile -t packages < <(tools/deps.sh --conda test)
micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge \
  "${packages[@]}"
micromamba list --prefix "$prefix" | awk -v wanted=" ${packages[*]} " \
  'NF && index(wanted, " " $1 " ") {print $1, $2}' | tee "$folder/versions.txt"
git ls-files -z | tar --create --null --files-from - | tar --extract -C "$folder/source"

export PATH=$prefix/bin:$PATH CC=$prefix/bin/gcc CXX=$prefix/bin/g++
export CMAKE_PREFIX_PATH=$prefix GOSSIPOD_DEPS=skip
make -C "$folder/source" demo
make -C "$folder/source" test
