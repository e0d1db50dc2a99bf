#!/usr/bin/env bash
# prepare.sh: builds the Python package and installs its wheel into the test environment.
set -euo pipefail
cd "$(dirname "$0")/../../.."
tools=$(python/venv.sh)
python/wheel.sh
"$tools/pip" install --quiet --no-deps --force-reinstall build/python/dist/*.whl
"$tools/auditwheel" show build/python/dist/*.whl
