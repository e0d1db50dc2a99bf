#!/usr/bin/env bash
# install.sh <prefix>: brings build/release up to date and installs it.
#
# sudo drops the variables that a build was configured with, so an existing build is not configured
# again. Under sudo the build runs as its owner, who could not replace root-owned files later.
set -euo pipefail
cd "$(dirname "$0")/.."

prefix=${1/#\~\//$HOME/}  # make does not expand a tilde
build=build/release
owner=$(stat -c %U "$build" 2>/dev/null || stat -c %U .)
as_owner=()
if [ "$(id -u)" = 0 ] && [ "$owner" = "${SUDO_USER:-}" ]; then
  as_owner=(setpriv --reuid "$owner" --regid "$(id -g "$owner")" --init-groups
    env "HOME=$(getent passwd "$owner" | cut -d: -f6)")
fi

if [ ! -f "$build/build.ninja" ]; then
  tools/deps.sh build
  "${as_owner[@]}" tools/build.sh release
fi
cmake=$(sed -n 's/^CMAKE_COMMAND:INTERNAL=//p' "$build/CMakeCache.txt")
"${as_owner[@]}" "$cmake" --build "$build" --parallel "${JOBS:-$(nproc)}"

"${as_owner[@]}" touch "$build/install_manifest.txt"  # CMake overwrites it, which keeps the owner
umask 022
"$cmake" --install "$build" --prefix "$prefix"
