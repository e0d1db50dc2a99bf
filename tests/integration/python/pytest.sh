#!/usr/bin/env bash
# pytest.sh package|install: runs the tests of the Python package, which is either on PYTHONPATH or
# has been installed by prepare.sh.
set -euo pipefail
cd "$(dirname "$0")"
tools=$(../../../python/venv.sh)
case $1 in
  package)
    (cd ../../.. &&
      "$tools/mypy" --strict --cache-dir build/python/mypy python tests/integration/python)
    "$tools/python" -B -X dev -m pytest -rs --ignore smoke_test.py --ignore install_test.py
    ;;
  install) "$tools/python" -B -m pytest -rs install_test.py ;;
esac
