#!/usr/bin/env bash
# test.sh <stage ...>: runs stages of `make test`, `make check`, `make check-slow` and
# `make nightly` in order, and stops at the first failure.
#
#   test      what proves the product, with few seeds for each story in virtual time
#   style     checks that depend on a tool's version: clang-format, Doxygen, groff; unused tests
#   peers     memberlist and Serf as Debian has them, attackers, bad networks
#   latest    the same peers in their newest versions
#   packages  the source archive, the release process, the Python package and the C ABI
#   builds    checks with their own build: Debian packages, systemd, wheel, optional parts
#   nightly   every way to embed the library, Conan, vcpkg, pip from sources, Kubernetes
#   faults    hand-written faults that the tests must detect
#   seeds     the scenarios with more seeds, large clusters, and the predictions of theory
#   asan      unit, golden and conformance tests under AddressSanitizer and UBSan
#   asan-scenarios  the scenarios under the same sanitizers
#   tsan      tests labelled "threads" under ThreadSanitizer
#   lint      the linters, on files added since commit 660ec10
#   fuzz      each fuzz target for a few seconds
#
# At the end the closing lines of each stage are shown once more. Whatever was started is gone then:
# every process carries a mark in its environment, and what still has it afterwards is ended, and
# counts as a failure. What ctest said is in build/<preset>/ctest.<stage>.log. Skipped test cases
# are listed; with GOSSIPOD_SKIPS=fail they are failures.
set -euo pipefail
cd "$(dirname "$0")/.."
jobs=${JOBS:-$(nproc)}
export GOSSIPOD_TEST_RUN="$$-$(date +%s)"
ahead=$GOSSIPOD_TEST_RUN-ahead  # the mark of build_ahead

stages=("$@")
declare -A closing
started=$SECONDS

marked() {  # ids of processes with exactly that mark
  grep -lszxF "GOSSIPOD_TEST_RUN=$1" /proc/[0-9]*/environ | cut -d/ -f3 || true
}

finish() {
  local status=$? stage pid command
  trap - EXIT
  # A stage failed, and nobody waits for these builds any more.
  until [ -z "$(marked "$ahead")" ]; do  # what is ended may have begun more
    marked "$ahead" | xargs -r kill -9 2>/dev/null || true
  done
  for pid in $(marked "$GOSSIPOD_TEST_RUN"); do
    command=$(tr '\0' ' ' 2>/dev/null <"/proc/$pid/cmdline" || true)
    if [ "$pid" = $$ ] || [ -z "$command" ]; then continue; fi  # it has ended by itself
    echo "left running: $pid $command" >&2
    kill -9 "$pid" 2>/dev/null || true
    if [ $status = 0 ]; then status=1; fi
  done
  echo
  echo "=== $((SECONDS - started)) s in total"
  for stage in "${stages[@]}"; do
    if [ -n "${closing[$stage]:-}" ]; then
      echo "--- $stage"
      echo "${closing[$stage]}"
    fi
  done
  exit $status
}
trap finish EXIT
trap 'exit 130' INT TERM

# [required=<tests that must pass>] run_ctest <stage> <preset> <arguments of ctest ...>
run_ctest() {
  local stage=$1 preset=$2 log=build/$2/ctest.$1.log report=$PWD/build/$2/ctest.$1.xml status=0
  shift 2
  # One more than processors, since many tests mostly wait.
  ctest --test-dir "build/$preset" --output-on-failure --no-tests=error --parallel $((jobs + 1)) \
    --output-junit "$report" --test-output-size-passed 10000000 "$@" 2>&1 | tee "$log" || status=$?
  python3 -B tools/ran.py "$report" ${required:-} 2>&1 | tee -a "$log" || status=$?
  closing[$stage]=$(awk '/tests passed|No tests were found/{p = 1} p' "$log")
  if [ -z "${closing[$stage]}" ]; then closing[$stage]=$(tail -n 20 "$log"); fi
  return $status
}

export ASAN_OPTIONS=${ASAN_OPTIONS:-strict_string_checks=1:detect_stack_use_after_return=1}
export UBSAN_OPTIONS=${UBSAN_OPTIONS:-print_stacktrace=1}
export TSAN_OPTIONS=${TSAN_OPTIONS:-halt_on_error=1:second_deadlock_stack=1}

for stage in "${stages[@]}"; do  # said at once, not after half an hour
  if [ "$stage" = latest ]; then tests/interop/latest.sh --check; fi
done

# build_for <stage>: what a stage with a sanitizer runs; and the linters, which keep what passed.
build_for() {
  case $1 in
    asan) tools/build.sh asan tests_{unit,golden,conformance} fuzz_targets ;;
    tsan) tools/build.sh tsan tests_threads ;;
    lint) python3 -B tools/lint.py ;;
  esac
}

# Tests of packages and real peers mostly wait, so idle processors compile what later stages run.
# Those stages repeat the build, and so report its errors.
build_ahead() {
  local stage
  if [ -n "${builds_ahead:-}" ]; then return; fi
  builds_ahead=yes
  {
    export GOSSIPOD_TEST_RUN=$ahead
    renice -n 19 "$BASHPID"
    for stage in "${stages[@]}"; do build_for "$stage"; done
  } >build/ahead.log 2>&1 &
}

for stage in "${stages[@]}"; do
  echo "=== $stage ($((SECONDS - started)) s)"
  case $stage in
    test)
      tools/build.sh dev tests_unit tests_golden tests_scenario tests_conformance \
        tests_integration tests_tool
      GOSSIPOD_SEEDS=${GOSSIPOD_SEEDS:-2} \
        run_ctest test dev -L '^(unit|golden|scenario|conformance|integration|tool)$'
      ;;
    peers)
      tools/build.sh dev tests_interop tests_chaos
      build_ahead
      required="chaos_sandbox chaos_ours chaos_mixed chaos_contract" \
        run_ctest peers dev -L '^(interop|chaos)$'
      ;;
    builds)
      tools/build.sh dev tests_builds
      run_ctest builds dev -L '^builds$'
      ;;
    faults)
      tools/build.sh dev tests_fault
      run_ctest faults dev -L '^fault$'
      ;;
    style)
      tools/build.sh dev tests_style
      run_ctest style dev -L '^style$'
      ;;
    packages)
      tools/build.sh dev tests_packages
      build_ahead
      run_ctest packages dev -L '^packages$'
      ;;
    nightly)
      tools/build.sh dev tests_packages
      build_ahead
      run_ctest nightly dev -L '^nightly$'
      ;;
    latest)
      tools/build.sh dev tests_interop
      tests/interop/latest.sh
      closing[latest]="all interop tests passed with the newest memberlist and Serf"
      ;;
    seeds)
      tools/build.sh dev tests_scenario tests_theory
      GOSSIPOD_SEEDS=${GOSSIPOD_SEEDS:-10} run_ctest seeds dev -L '^(scenario|theory)$' \
        -E '^scenario_experiments$'
      ;;
    asan)
      wait
      build_for asan
      GOSSIPOD_SEEDS=${GOSSIPOD_SEEDS:-1} run_ctest asan asan -L '^(unit|golden|conformance)$'
      ;;
    asan-scenarios)
      # One seed, a small crowd, and not the longest cases, whose code the others also run.
      wait
      tools/build.sh asan tests_scenario
      GTEST_FILTER="-*.PartitionHeals*:*.TenChangesASecond:*.CatchesUpAfterManyMissedUpdates" \
        GOSSIPOD_SEEDS=${GOSSIPOD_SEEDS:-1} GOSSIPOD_CROWD=300 \
        run_ctest asan-scenarios asan -L '^scenario$'
      ;;
    tsan)
      wait
      build_for tsan
      run_ctest tsan tsan -L '^threads$'
      ;;
    lint)
      wait
      build_for lint
      ;;
    fuzz)
      mkdir -p build/fuzz
      tools/build.sh asan fuzz_targets
      tools/fuzz.sh 5 | tee build/fuzz/fuzz.log
      closing[fuzz]=$(tail -n 1 build/fuzz/fuzz.log)
      ;;
    *)
      echo "unknown stage: $stage" >&2
      exit 2
      ;;
  esac
done
