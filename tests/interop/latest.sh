#!/usr/bin/env bash
# latest.sh [build folder]: the interop stories against memberlist 0.7.0 and Serf 0.11.0, built from
# the Go module proxy into build/interop. With --check only whether Go is new enough for them.
set -euo pipefail
cd "$(dirname "$0")/../.."

build=${1:-build/dev}
command=$build/bin/gossipod
serf_version=v0.11.0  # memberlist's version is in tests/interop/peer/go.mod
go_needed=1.27

export GOTOOLCHAIN=local GOFLAGS=-buildvcs=false
here=$(go env GOVERSION 2>/dev/null | sed 's/^go//' || true)
if [ "$(printf '%s\n' "$go_needed" "${here:-0}" | sort -V | head -n 1)" != "$go_needed" ]; then
  {
    echo "The tests of the newest peers need Go $go_needed or later, and here is ${here:-none}."
    echo "Install one from https://go.dev/dl, and put its bin folder first on PATH."
  } >&2
  exit 1
fi
if [ "${1:-}" = --check ]; then exit 0; fi

folder=$PWD/build/interop
mkdir -p "$folder"
(cd tests/interop/peer && go build -o "$folder/peer_latest" .)
GOBIN=$folder go install "github.com/hashicorp/serf/cmd/serf@$serf_version"
(cd tests/integration/rpc/go_client && go build -o "$folder/go_client" .)
[ -x "$folder/venv/bin/pip" ] || python3 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check \
  -r tests/integration/rpc/requirements.txt

export PYTHONPATH=$PWD/tests
status=0
run() {
  echo "--- $*"
  python3 -B "tests/interop/$@" || status=1
}
peer=(--peer "$folder/peer_latest" --peer-labels --command "$command")
# Its splits last minutes, in which there is nothing to do.
python3 -B tests/interop/faults_test.py --peer "$folder/peer_latest" --command "$command" --long \
  >"$folder/faults.log" 2>&1 &
faults=$!
run memberlist_test.py "${peer[@]}" --seed peer --joiner peer
run memberlist_test.py "${peer[@]}" --seed peer --joiner ours
run memberlist_test.py "${peer[@]}" --seed ours --joiner peer
run matrix_test.py --peer "$folder/peer_latest" --peer-labels --ours "$build/interop/ours"
run serf_test.py --command "$command" --serf "$folder/serf"
run state_test.py --member "$build/interop/state_member" --peer "$folder/peer_latest" \
  --serf "$folder/serf"
GOSSIPOD_COMMAND=$command run ../integration/rpc/serf_command_test.py "$folder/serf"
GOSSIPOD_COMMAND=$command run ../integration/agent/differential_test.py --serf "$folder/serf"
echo "--- client_libraries_test.py"
GOSSIPOD_COMMAND=$command "$folder/venv/bin/python" -B \
  tests/integration/rpc/client_libraries_test.py "$folder/go_client" "$folder/serf" || status=1
wait "$faults" || status=1
echo "--- faults_test.py --long"
cat "$folder/faults.log"
exit $status
