"""The examples of the last release build against today's library and headers, and still work.

They come from git history, together with that release's test of their output.
"""

import argparse
import os
import shutil
import signal
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from support.agents import OURS, PATIENCE, free_address
from support.harness import Process
from support.paths import ROOT
from support.rpc_fixture import Case

RELEASE = "a8b6a2af"
OUTPUT_TEST = "tests/examples/examples_test.py"
ARGS = argparse.Namespace()


def has_history():
    return (ROOT / ".git").exists() and subprocess.run(
        ["git", "cat-file", "-e", RELEASE], cwd=ROOT, check=False).returncode == 0


def output_of(*command, timeout=None):
    done = subprocess.run(command, cwd=ARGS.folder, capture_output=True, text=True,
                          timeout=timeout, check=False)
    assert done.returncode == 0, f"{command}:\n{done.stdout}{done.stderr}"
    return done.stdout


def program(name):
    return ARGS.folder / "bin" / name


def compile_source(source):
    """Compiles and links separately, so that ccache can keep the object file."""
    compiler = [ARGS.cc, "-std=c99"] if source.suffix == ".c" else [ARGS.cxx, "-std=c++20"]
    asio = [f"-I{ARGS.asio_include}"] if ARGS.asio_include else []
    output_of(*ARGS.launcher, *compiler, "-O0", f"-I{ROOT / 'include'}", *asio, "-c", source,
              "-o", f"{source}.o")


def link(name, *sources):
    output_of(ARGS.cxx, *(f"{source}.o" for source in sources), ARGS.library, "-pthread",
              f"-Wl,-rpath,{ARGS.library.parent}", "-o", program(name))


def setUpModule():
    shutil.rmtree(ARGS.folder, ignore_errors=True)
    program("").mkdir(parents=True)
    archive = subprocess.check_output(
        ["git", "archive", RELEASE, "examples", "python/examples", OUTPUT_TEST], cwd=ROOT)
    subprocess.run(["tar", "-x"], input=archive, cwd=ARGS.folder, check=True)
    examples = ARGS.folder / "examples"
    sources = sorted([*examples.glob("*.c"), *examples.rglob("*.cc")])
    with ThreadPoolExecutor(int(os.environ.get("JOBS", os.process_cpu_count()))) as pool:
        list(pool.map(compile_source, sources))
    for source in (source for source in sources if source.parent == examples):
        link(source.stem + ("_c" if source.suffix == ".c" else ""), source)
    for name, main in (("cache", "main.cc"), ("cache_test", "cache_test.cc")):
        link(name, examples / "cache/cache.cc", examples / "cache" / main)


class Examples(Case):
    def start(self, name, *arguments):
        command = [program(name)]
        if name.endswith(".py"):
            command = ["env", f"PYTHONPATH={ARGS.package}", ARGS.python, "-B",
                       ARGS.folder / "python/examples" / name]
        return self.enterContext(closing(Process([*map(str, command), *arguments], name)))

    def wait_for(self, process, text):
        process.wait(lambda line: text in line, text, patience=PATIENCE)

    def test_the_output_is_what_the_release_expected(self):
        output_of(sys.executable, "-B", OUTPUT_TEST, "bin")

    def test_programs_without_peers(self):
        self.assertIn("bert knows anna", output_of(program("hello"), timeout=PATIENCE))
        for name in ("virtual_network", "cache_test"):  # they check their own results
            output_of(program(name), timeout=PATIENCE)

    def test_cache(self):
        cache = self.start("cache", "anna", "127.0.0.1:0")
        cache.write("put color blue\nget color")
        self.wait_for(cache, "blue")
        cache.close_input()
        self.assertEqual(cache.exit_code(), 0, cache.story())

    def test_c_and_python_members_meet(self):
        seed = free_address()
        anna = self.start("partitions.py", "anna", seed)
        self.wait_for(anna, "anna, 1 of 1, takes over 0 1 2")
        bert = self.start("member_c", "bert", "127.0.0.1:0", seed)
        self.wait_for(bert, "join anna")
        self.wait_for(anna, "anna, 1 of 2, gives up")
        bert.close_input()
        self.assertEqual(bert.exit_code(), 0, bert.story())

    def test_shards(self):
        seed = free_address()
        anna = self.enterContext(closing(
            Process([OURS, "node", "--name=anna", f"--bind={seed}", "--state"], "anna")))
        anna.write("state-set shard/3 primary")
        self.wait_for(anna, "shard/3")
        self.assertEqual(
            output_of(program("shards_c"), "bert", "127.0.0.1:0", seed, timeout=PATIENCE),
            "anna shard/3\nbert shard/7\n")

    def test_fleet_members_receive_an_event(self):
        anna = self.agent("anna")
        members = {name: self.start(example, name, "127.0.0.1:0", anna.address)
                   for name, example in (("bert", "fleet_member_c"), ("carl", "fleet_member"),
                                         ("dora", "fleet_member.py"))}
        for name, text in (("bert", "joined"), ("carl", "joined"), ("dora", "'anna' alive")):
            self.wait_for(members[name], text)
        anna.ask("event", "-coalesce=false", "deploy", "v42")
        for member in members.values():
            self.wait_for(member, "v42")
        for name in ("bert", "carl"):
            members[name].signal(signal.SIGTERM)
            self.assertEqual(members[name].exit_code(), 0, members[name].story())
            anna.wait_for_status(name, "left")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    for option in ("--folder", "--library", "--python", "--package", "--cc", "--cxx"):
        parser.add_argument(option, type=Path, required=True)
    parser.add_argument("--asio-include", default="")
    parser.add_argument("--launcher", nargs="*", default=[], help="such as ccache")
    parser.parse_args(namespace=ARGS)
    if not has_history():
        print(f"skipped: needs commit {RELEASE}, which a source archive or shallow clone lacks")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1], verbosity=2)
