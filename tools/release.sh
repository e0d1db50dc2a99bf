#!/usr/bin/env bash
# release.sh [--dry-run] [--tested]: builds a release of the current commit in build/dist, and then
# tags the commit. It publishes nothing. The release consists of:
#
#   source archive    built and tested without git, so it cannot depend on a clone
#   Debian packages   installed, used and removed in a fresh Debian
#   Python packages
#   bill of materials dependencies and their licences, as CycloneDX
#   SHA256SUMS        checksums of all of these
#
#   --dry-run   only reports whether the commit is ready for release
#   --tested    skips the tests, because they have already passed for this commit
#
# `tools/version.py --set 0.2.0` prepares the commit. If git has tag.gpgSign set, the tag is signed.
set -euo pipefail
cd "$(dirname "$0")/.."

dry_run=no
tested=no
for word in "$@"; do
  case $word in
    --dry-run) dry_run=yes ;;
    --tested) tested=yes ;;
    --help)
      sed -n '2,/^set /{/^#/s/^# \{0,1\}//p}' "$0"
      exit 0
      ;;
    *)
      echo "usage: tools/release.sh [--dry-run] [--tested]" >&2
      exit 2
      ;;
  esac
done

# Check that the commit can be released, and report every problem.
ready=yes
version=$(python3 -B tools/version.py --release) || ready=no
if ! changed=$(git status --porcelain); then
  echo "release.sh: must be run in a git clone" >&2
  exit 1
fi
if [ -n "$changed" ]; then
  printf 'release.sh: commit or discard these changes first:\n%s\n' "$changed" >&2
  ready=no
fi
tag=v$version
if [ -n "$version" ] && git rev-parse --quiet --verify "refs/tags/$tag" >/dev/null; then
  echo "release.sh: $tag is already released; set a newer one with tools/version.py --set" >&2
  ready=no
fi
if [ $ready = no ]; then exit 1; fi
if [ $dry_run = yes ]; then
  echo "$(git rev-parse --short HEAD) is ready to be released as $version"
  exit 0
fi

dist=$PWD/build/dist
work=$PWD/build/from_archive
rm -rf "$dist" "$work"
mkdir -p "$work"
archive=$(tools/source_archive.sh HEAD "$dist")
tar --extract --file "$archive" -C "$work"
tree=$work/gossipod-$version
export GIT_CEILING_DIRECTORIES=$work  # hides the enclosing clone from git

if [ $tested = yes ]; then
  "$tree/tools/deb.sh"
else
  make -C "$tree" test
  make -C "$tree" deb-check
  make check
  make check-slow
fi
cp "$tree"/build/deb/*.deb "$dist"
"$tree/python/wheel.sh" "$dist/python"
python3 -B "$tree/tools/parts_list.py" >"$dist/gossipod-$version.cdx.json"
rm -rf "$work"
(cd "$dist" && find . -type f ! -name SHA256SUMS -printf '%P\n' | LC_ALL=C sort |
  xargs sha256sum >SHA256SUMS)

git tag --annotate "$tag" --message "gossipod $version"
cat "$dist/SHA256SUMS"
echo "$tag is tagged, and its files are in build/dist; to publish the tag: git push origin $tag"
