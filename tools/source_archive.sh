#!/usr/bin/env bash
# source_archive.sh [commit [folder]]: writes gossipod-<version>.tar.gz for the commit (default
# HEAD) to the folder (default build/dist) and prints its path. The archive is reproducible: it does
# not depend on the clone or on the user's git settings.
set -euo pipefail
commit=${1:-HEAD}
folder=$(realpath -m "${2:-$(dirname "$0")/../build/dist}")
cd "$(dirname "$0")/.."

if ! git rev-parse --git-dir >/dev/null; then
  echo "tools/source_archive.sh: must be run in a git clone" >&2
  exit 1
fi
version=$(git show "$commit:include/gossipod/version.h" |
  sed -n 's/^#define GOSSIPOD_VERSION_[MP][AI][A-Z]* \([0-9]*\)$/\1/p' | paste -sd.)
name=gossipod-$version
mkdir -p "$folder"
git -c tar.umask=0022 -c core.autocrlf=false -c core.eol=lf -c core.attributesFile=/dev/null \
  archive --format=tar --prefix="$name/" "$commit" | gzip -n -9 >"$folder/$name.tar.gz.part"
mv "$folder/$name.tar.gz.part" "$folder/$name.tar.gz"
echo "$folder/$name.tar.gz"
