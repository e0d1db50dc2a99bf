# The entry points. `make help` lists them; what each does is in CMake presets and in tools/.
JOBS ?= $(shell nproc)
PREFIX ?= /usr/local
T ?= 900
N ?= 50
SEED ?=
RESUME ?=
export JOBS
chaos deb-check: export PYTHONPATH = $(CURDIR)/tests

.PHONY: help deps build examples reference test check check-slow nightly demo demo-page bench \
        experiments fuzz schedules coverage mutants interop-latest soak format format-check tidy lint \
        chaos contract install deb deb-check release portability clean
.DEFAULT_GOAL := help

##@ Try and install

help:  ## list the targets
	@awk -F ':.*## ' '/^##@ /{printf "\n%s\n", substr($$0, 5)} \
	  /^[a-z-]+:.*## /{printf "  make %-16s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

demo: build  ## start five nodes, kill one, and watch the others detect the failure
	@build/release/bin/gossipod demo

demo-page: build  ## serve the status page of twelve agents with injected failures, until Ctrl-C
	@tools/deps.sh demo
	@exec python3 -B tools/demo_page.py build/release/bin/gossipod

build:  ## build the library and the command into build/release
	@tools/deps.sh build
	@tools/build.sh release

examples:  ## build the example programs into build/release/examples
	@tools/deps.sh build
	@tools/build.sh release examples

reference:  ## generate the API reference into build/dev/reference/html
	@tools/deps.sh docs
	@tools/build.sh dev reference

install:  ## install the library, headers and command to PREFIX (default /usr/local)
	@tools/install.sh "$(PREFIX)"

deb:  ## build the Debian packages into build/deb
	@tools/deps.sh deb
	@tools/deb.sh

deps:  ## install the Debian packages that all targets need
	@tools/deps.sh all

clean:  ## remove build/
	@rm -rf build

##@ Test

test:  ## run the unit, golden, scenario and integration tests, and the examples
	@tools/deps.sh test
	@tools/test.sh test

check:  ## run the style, sanitizer, chaos, interop, packaging and fuzz checks
	@tools/deps.sh check
	@tools/test.sh style packages peers asan fuzz lint

check-slow:  ## run the checks that do not fit into CI: TSan, newest peers, builds, systemd, seeds
	@tools/deps.sh slow
	@tools/test.sh tsan latest builds faults seeds asan-scenarios

portability nightly: export GOSSIPOD_WERROR = ON

portability:  ## run demo and test on minimal Debian 12 and 13, and with the newest libraries
	@tools/newest.sh
	@tools/bare.sh bookworm demo
	@GOSSIPOD_SKIPS=fail tools/bare.sh trixie demo test
	@GOSSIPOD_SKIPS=fail tools/bare.sh trixie test demo
	@GOSSIPOD_SKIPS=fail tools/bare.sh --with libboost-dev bookworm demo test

nightly: portability check-slow  ## run all slow checks, with cross builds, packages, soak and fuzz
	@tools/deps.sh ports && tools/ports.sh
	@tools/deps.sh check && tools/test.sh nightly
	@tools/build.sh clang gossipod_command gossipod_library_static
	@$(MAKE) --no-print-directory deb-check
	@$(MAKE) --no-print-directory soak
	@$(MAKE) --no-print-directory fuzz
	@$(MAKE) --no-print-directory mutants

interop-latest:  ## test against the newest memberlist, fetched from the Go module proxy
	@tools/deps.sh check
	@tests/interop/latest.sh --check
	@tools/build.sh dev tests_interop
	@tests/interop/latest.sh

deb-check:  ## test the packages in a fresh Debian and run lintian (5 minutes)
	@tools/deps.sh check
	@python3 -B tests/distribution/packages/deb_test.py fresh

##@ Search for faults

fuzz:  ## run each fuzz target for T seconds (default 900)
	@tools/deps.sh check
	@tools/build.sh asan fuzz_targets
	@tools/fuzz.sh $(T)

chaos:  ## check real processes under faults against the contract, for MINUTES (default 60)
	@tools/deps.sh check
	@tools/build.sh dev tests_chaos
	@python3 -B tests/chaos/contract/contract_test.py --minutes $(or $(MINUTES),60)

soak:  ## run the soak tests: 30 members, 500 seeds, then socket tests for T seconds (default 900)
	@tools/deps.sh check
	@tools/build.sh dev tests_scenario tests_theory tests_conformance tests_threads tests_integration \
	  tests_interop
	@tools/soak.sh $(T)

contract:  ## check the guarantees of delivery and state with 32,000 schedules
	@tools/deps.sh test
	@tools/build.sh experiments contract
	@build/experiments/bin/contract --count 20000
	@for variant in no_fallback fallback tcp migration; do \
	  build/experiments/bin/contract --variant $$variant --count 3000 || exit 1; done

schedules:  ## check the failure detector with 130,000 fault schedules (15 minutes on 2 cores)
	@tools/deps.sh test
	@tools/build.sh experiments schedules
	@build/experiments/bin/schedules --count 100000
	@build/experiments/bin/schedules --tcp --count 30000

mutants:  ## run mutation tests on src/swim with N mutants (default 50; SEED=; 15 minutes)
	@tools/deps.sh test
	@tools/build.sh dev unit_swim golden_session explorer scenario_stories scenario_theory_swim \
	  scenario_theory_lifeguard scenario_chaos
	@python3 -B tools/mutants/random_mutants.py --build build/dev --jobs $(JOBS) --count $(N) \
	  $(if $(SEED),--seed $(SEED))

coverage:  ## measure test coverage
	@tools/deps.sh check
	@python3 -B tools/coverage.py

##@ Measure

bench:  ## write docs/performance.md (100 minutes on 2 cores; RESUME=1 continues a run)
	@tools/deps.sh bench
	@tools/build.sh bench
	@python3 bench/run.py --json build/bench/run.json $(if $(RESUME),--resume) \
	  --write docs/performance.md --readme README.md

experiments:  ## simulate failures and write docs/experiments.md (45 minutes on 2 cores)
	@tools/deps.sh plots
	@python3 -B bench/plot.py
	@tools/build.sh experiments experiments
	@build/experiments/bin/experiments --keep build/experiments/runs.json \
	  --plots build/experiments/plots.json --write docs/experiments.md
	@python3 -B bench/plot.py build/experiments/plots.json

##@ Style and release

format:  ## format the changed lines in place with clang-format
	@python3 tools/format.py

format-check:  ## report sources that are not formatted
	@python3 tools/format.py --check

tidy:  ## check layering, includes, forbidden constructs and the documentation
	@python3 tools/tidy.py
	@python3 tools/check_docs.py

lint:  ## run clang-tidy, ruff, mypy and tsc on files added since commit 660ec10
	@tools/deps.sh check
	@python3 -B tools/lint.py

release:  ## test, package and tag the current commit; output in build/dist (2 hours)
	@tools/deps.sh check
	@tools/release.sh
