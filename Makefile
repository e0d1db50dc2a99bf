# The entry points. `make help` lists them; what each does is in CMake presets and in tools/.
JOBS ?= $(shell nproc)
PREFIX ?= /usr/local
T ?= 900
N ?= 50
SEED ?=
export JOBS

.PHONY: help deps build examples reference test check nightly demo demo-page bench experiments fuzz \
        schedules coverage mutants interop-latest soak format format-check tidy lint install deb deb-check \
        release portability clean
.DEFAULT_GOAL := help

help:  ## this list
	@awk -F ':.*## ' '/^[a-z-]+:.*## /{printf "  make %-16s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

deps:  ## install all Debian packages that anything here needs
	@tools/deps.sh all

build:  ## the library and the command, release: build/release
	@tools/deps.sh build
	@tools/build.sh release

examples:  ## the small programs of examples/: build/release/examples
	@tools/deps.sh build
	@tools/build.sh release examples

reference:  ## the public headers as HTML: build/dev/reference/html
	@tools/deps.sh docs
	@tools/build.sh dev reference

test:  ## what proves the product: units, recorded bytes, stories, sockets, examples
	@tools/deps.sh test
	@tools/test.sh test

check:  ## the rest: style, sanitizers, bad networks, real peers, faults, packages, fuzz
	@tools/deps.sh check
	@tools/test.sh style packages peers latest seeds asan fuzz tsan lint

portability nightly: export GOSSIPOD_WERROR = ON

portability:  ## demo and test on bare Debian 12 and 13, and with the newest toolchain
	@tools/newest.sh
	@GOSSIPOD_SKIPS=fail tools/bare.sh trixie demo test
	@GOSSIPOD_SKIPS=fail tools/bare.sh trixie test demo
	@GOSSIPOD_SKIPS=fail tools/bare.sh --with libboost-dev bookworm demo test

nightly: portability  ## the slow checks: portability, other systems, packages, soak, fuzz
	@tools/deps.sh ports && tools/ports.sh
	@tools/deps.sh check && tools/test.sh nightly
	@tools/build.sh clang gossipod_command gossipod_library_static
	@$(MAKE) --no-print-directory deb-check
	@$(MAKE) --no-print-directory soak
	@$(MAKE) --no-print-directory fuzz
	@$(MAKE) --no-print-directory mutants

demo: build  ## watch five nodes find each other, lose one, and notice
	@build/release/bin/gossipod demo

demo-page: build  ## the status page of twelve agents among which things go wrong, until Ctrl-C
	@tools/deps.sh demo
	@exec python3 -B tools/demo_page.py build/release/bin/gossipod

bench:  ## measure, beside Go memberlist: one table, docs/performance.md (an hour on 2 cores)
	@tools/deps.sh bench
	@tools/build.sh bench
	@python3 bench/run.py --write docs/performance.md

experiments:  ## deaths and bad networks in virtual time: docs/experiments.md (45 minutes on 2 cores)
	@tools/deps.sh test
	@tools/build.sh experiments experiments
	@build/experiments/bin/experiments --keep build/experiments/runs.json --write docs/experiments.md

schedules:  ## 100,000 seeded fault schedules against the detector's guarantees (10 minutes on 2 cores)
	@tools/deps.sh test
	@tools/build.sh experiments schedules
	@build/experiments/bin/schedules --count 100000

fuzz:  ## each fuzz target for T seconds (default 900)
	@tools/deps.sh check
	@tools/build.sh asan fuzz_targets
	@tools/fuzz.sh $(T)

coverage:  ## which lines of base, wire, envelope, swim and session the tests reach
	@tools/deps.sh check
	@python3 -B tools/coverage.py

mutants:  ## N random faults (default 50; SEED=) in src/swim: do the tests notice? (15 minutes)
	@tools/deps.sh test
	@tools/build.sh dev unit_swim golden_session explorer scenario_stories scenario_theory_swim \
	  scenario_theory_lifeguard scenario_chaos
	@python3 -B tests/mutants/random_mutants.py --build build/dev --jobs $(JOBS) --count $(N) \
	  $(if $(SEED),--seed $(SEED))

interop-latest:  ## against the newest memberlist, fetched from the Go module proxy
	@tools/deps.sh check
	@tests/interop/latest.sh --check
	@tools/build.sh dev tests_interop
	@tests/interop/latest.sh

soak:  ## minutes of 30 members, 500 seeds, real sockets over and over, T seconds (default 900)
	@tools/deps.sh check
	@tools/build.sh dev tests_scenario tests_theory tests_conformance tests_threads tests_integration \
	  tests_interop
	@tools/soak.sh $(T)

format:  ## clang-format all sources in place
	@python3 tools/format.py

format-check:  ## complain about what is not formatted
	@python3 tools/format.py --check

tidy:  ## the house rules: arrows, includes, forbidden words
	@python3 tools/tidy.py
	@python3 tools/check_docs.py

lint:  ## clang-tidy, ruff, mypy and tsc, on files added since commit 660ec10
	@tools/deps.sh check
	@python3 -B tools/lint.py

install:  ## library, headers and command to PREFIX (default /usr/local)
	@tools/install.sh "$(PREFIX)"

deb:  ## Debian packages: build/deb
	@tools/deps.sh deb
	@tools/deb.sh

deb-check:  ## install these in a fresh Debian, use them, remove them; lintian (5 minutes)
	@tools/deps.sh check
	@python3 -B tests/packages/deb_test.py fresh

release:  ## test, pack and tag the commit that is checked out: build/dist (1 hour)
	@tools/deps.sh check
	@tools/release.sh

clean:  ## remove build/
	@rm -rf build
