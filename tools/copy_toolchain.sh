#!/usr/bin/env bash
# copy_toolchain.sh <root>: copies this machine's GCC, CMake and Python into another system, with
# their commands in /usr/local/bin. They keep their paths, so that the compiler cache serves both
# systems. What is in /usr came from apt, and is left to the other system's apt.
set -euo pipefail
system=$1
python=$(realpath "$(python3 -c 'import sys; print(sys.executable)')")
gcc_folder=$(g++ -print-search-dirs | sed -n 's/^install: //p')  # PREFIX/lib/gcc/TARGET/VERSION/

for prefix in "$gcc_folder../../../.." "$(dirname "$(realpath "$(command -v cmake)")")/.." \
  "$(dirname "$python")/.."; do
  prefix=$(realpath "$prefix")
  if [ "$prefix" = /usr ]; then continue; fi
  mkdir -p "$system$prefix"
  cp --archive "$prefix/." "$system$prefix"
done
for name in cc c++ gcc g++ cmake ctest; do
  program=$(command -v $name)
  if [[ $program != /usr/bin/* ]]; then cp --archive "$program" "$system/usr/local/bin"; fi
done
ln -sf "$python" "$system/usr/local/bin/python3"
dirname "$(realpath "$(g++ -print-file-name=libstdc++.so)")" \
  >"$system/etc/ld.so.conf.d/00-toolchain.conf"
ldconfig -r "$system"
