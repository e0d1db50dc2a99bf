#!/usr/bin/env bash
# bare.sh [--with <package,...>] <Debian release> <make target ...>: runs the targets in order on a
# new Debian that has only git, make and this machine's toolchain, and prints the time that each
# took. Needs root.
#
#   tools/bare.sh trixie demo test
#
# The system gets a clone of this checkout with its uncommitted changes to tracked files, the
# compiler cache, the trusted certificates for pip, and the variables JOBS, GOSSIPOD_WERROR,
# GOSSIPOD_SKIPS, PIP_INDEX_URL and http_proxy. It has its own mount and PID namespaces, so nothing
# outlives it. ctest's logs go to build/bare/<release>.
set -euo pipefail
cd "$(dirname "$0")/.."

packages=git,make
if [ "${1:-}" = --with ] && [ $# -ge 2 ]; then
  packages+=,$2
  shift 2
fi
if [ $# -lt 2 ]; then
  echo "usage: tools/bare.sh [--with <package,...>] <Debian release> <make target ...>" >&2
  exit 2
fi
if [ "$(id -u)" != 0 ]; then
  echo "tools/bare.sh: creating a bare system requires root" >&2
  exit 1
fi
release=$1
shift
tools/deps.sh bare

logs=build/bare/$release
cache=$(ccache --get-config cache_dir)
mkdir -p "$logs" "$cache"
system=$(mktemp -d -p "${TMPDIR:-/var/tmp}" gossipod-bare.XXXXXX)
chmod 755 "$system"
clone=$system$PWD  # at the same path as here, so that the compiler cache serves both

clean_up() {
  jobs -p | xargs -r kill -9 2>/dev/null || true
  wait
  cp "$clone"/build/*/ctest.* "$logs" 2>/dev/null || true
  rm -rf --one-file-system "$system"
}
trap clean_up EXIT
trap 'exit 130' INT TERM HUP

# In the background, because bash handles no signal while a foreground command runs. Such commands
# ignore SIGINT and SIGQUIT unless that is reset.
isolated() {
  env --default-signal=INT,QUIT unshare --mount --pid --fork --kill-child --mount-proc "$@" &
  wait $!
}

# enter <system> <cache> <command ...>. With chroot the kernel would refuse the user namespaces that
# some tests create, so this uses pivot_root.
enter() {
  local folder=$PWD
  mount --bind "$1" "$1"
  cd "$1"
  mount -t proc proc proc
  mount -t sysfs -o ro sysfs sys
  mount --rbind /dev dev
  mkdir -p var/cache/ccache
  mount --bind "$2" var/cache/ccache
  pivot_root . mnt
  umount --lazy /mnt
  cd "$folder"
  TIMEFORMAT="$label: %0R s elapsed; CPU: %0U s user, %0S s system"
  time "${@:3}"
}

echo "=== creating a bare $release with $packages"
if ! isolated mmdebstrap --variant=minbase --include="$packages" \
  --aptopt='Acquire::Retries "3"' "$release" "$system" >"$logs/bootstrap.log" 2>&1; then
  tail -n 50 "$logs/bootstrap.log" >&2
  exit 1
fi
cp /etc/hosts "$system/etc/hosts"  # an installer or a container engine would write it
cp /etc/ssl/certs/ca-certificates.crt "$system/etc/pip.crt"
tools/copy_toolchain.sh "$system"
git -c advice.detachedHead=false clone --quiet --no-hardlinks . "$clone"
git diff-index --patch --binary HEAD | git -C "$clone" apply --index --allow-empty

environment=(HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin PIP_CERT=/etc/pip.crt
  CCACHE_DIR=/var/cache/ccache)
for name in JOBS GOSSIPOD_WERROR GOSSIPOD_SKIPS PIP_INDEX_URL http_proxy; do
  if [ -n "${!name:-}" ]; then environment+=("$name=${!name}"); fi
done
for target in "$@"; do
  echo "=== make $target on bare $release"
  isolated env -i "${environment[@]}" label="make $target on bare $release" \
    bash -ec "$(declare -f enter); enter \"\$@\"" bare "$system" "$cache" make "$target"
done
