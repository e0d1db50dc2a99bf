"""run_cases.py MODULE...: runs the test cases of these modules in parallel."""

import importlib
import sys
import unittest
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parent.parent / folder)
             for folder in ("agent", "interop", "rpc", "hostile", "outlets", "dns", "support")]

from runner import run  # noqa: E402


def cases_in(module):
    cases = [each for each in vars(importlib.import_module(module)).values()
             if isinstance(each, type) and issubclass(each, unittest.TestCase)
             and each.__module__ == module]
    assert cases, f"{module} has no test cases"
    return cases


if __name__ == "__main__":
    sys.exit(run([case for module in sys.argv[1:] for case in cases_in(module)], 8))
