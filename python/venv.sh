#!/usr/bin/env bash
# venv.sh: installs requirements.txt into build/python/venv if needed, and prints its bin directory.
set -euo pipefail
cd "$(dirname "$0")/.."
venv=$PWD/build/python/venv
wanted=$(python3 --version && cat python/requirements.txt tools/requirements.txt)

if [ "$(cat "$venv/installed" 2>/dev/null)" != "$wanted" ]; then
  {
    python3 -m venv --clear "$venv"
    "$venv/bin/pip" install --quiet -r python/requirements.txt
  } >&2 || {
    echo "python/venv.sh: cannot install python/requirements.txt. Check the network or set" \
      "PIP_INDEX_URL. If \"ensurepip\" is missing, run: apt-get install python3-venv" >&2
    exit 1
  }
  echo "$wanted" >"$venv/installed"
fi
echo "$venv/bin"
