#!/usr/bin/env bash
# deb.sh: builds the Debian packages into build/deb. It runs debhelper (debian/rules) in a copy of
# the tree, because debhelper writes into the source directory.
set -euo pipefail
cd "$(dirname "$0")/.."

version=$(dpkg-parsechangelog --show-field Version)
folder=$PWD/build/deb
tree=$folder/gossipod-${version%-*}
log=$folder/build.log
rm -rf "$folder"
mkdir -p "$tree"
tar --create --exclude-vcs --exclude='./build*' --exclude=__pycache__ . | tar --extract -C "$tree"

# The build has its own HOME, where ccache would not find its cache or settings.
if command -v ccache >/dev/null; then
  settings=${CCACHE_CONFIGPATH:-${XDG_CONFIG_HOME:-$HOME/.config}/ccache/ccache.conf}
  CCACHE_DIR=$(ccache -k cache_dir)
  export CCACHE_DIR
  if [ -f "$settings" ]; then export CCACHE_CONFIGPATH=$settings; fi
fi

# tools/deps.sh checks the build dependencies, because the toolchain need not come from apt.
started=$SECONDS
if ! (cd "$tree" && dpkg-buildpackage --build=binary --no-sign --no-check-builddeps \
  --jobs="${JOBS:-$(nproc)}") >"$log" 2>&1; then
  tail -n 100 "$log" >&2
  echo "building the packages failed; the full log is in build/deb/build.log" >&2
  exit 1
fi
rm -rf "$tree"
echo "built in $((SECONDS - started)) s:"
ls -sh1 build/deb/*.deb
