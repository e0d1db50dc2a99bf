#!/usr/bin/env bash
# wheel.sh [FOLDER]: builds a wheel for Python 3.15 and later, and a source distribution.
# They replace older ones in FOLDER (default: build/python/dist).
#
# The wheel bundles libraries such as OpenSSL, so rebuild it when they get security fixes. It
# requires a C library at least as new as that of the build machine.
set -euo pipefail
cd "$(dirname "$0")/.."
folder=$(realpath -m "${1:-build/python/dist}")
tools=$(python/venv.sh)
export PATH="$tools:$PATH"

made=$(mktemp -d)
trap 'rm -rf "$made"' EXIT
quietly() {  # prints the command's output only if it fails
  "$@" >"$made/log" 2>&1 || {
    cat "$made/log" >&2
    exit 1
  }
}

# Building the wheel from the source distribution proves that the latter is complete. The fixed
# directory lets ccache reuse results.
quietly python -m build --no-isolation --sdist --outdir "$made" .
sources=build/python/sources
rm -rf "$sources"
mkdir -p "$sources"
tar -xzf "$made"/*.tar.gz --strip-components=1 -C "$sources"
export CMAKE_BUILD_PARALLEL_LEVEL=${JOBS:-$(nproc)}
quietly python -m build --no-isolation --wheel --outdir "$made" "$sources"
quietly auditwheel repair --strip --wheel-dir "$made/repaired" "$made"/*.whl

# Add Debian's licence file for each bundled library.
quietly python -m wheel unpack --dest "$made/open" "$made"/repaired/*.whl
wheel=$(echo "$made"/open/*)
licences=$(echo "$wheel"/*.dist-info/licenses)
for library in "$wheel"/gossipod.libs/*; do
  name=$(basename "$library" | sed -E 's/-[0-9a-f]{8}\./\./')
  package=$(dpkg -S "*/$name" | head -n 1 | cut -d: -f1)
  cp "/usr/share/doc/$package/copyright" "$licences/$package"
done

mkdir -p "$folder"
rm -f "$folder"/gossipod-*.{whl,tar.gz}
quietly python -m wheel pack --dest-dir "$folder" "$wheel"
mv "$made"/*.tar.gz "$folder"
du -h "$folder"/gossipod-*
