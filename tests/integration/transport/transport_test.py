"""The TCP and TLS transports, on real processes.

  transport_test.py [--transport BACKEND]... [--c-member PROGRAM] [--only TEXT]
"""

import argparse
import sys

from agent_cases import CProgram, Diagnostics, OverTcp, OverTls, Settings
from file_cases import Files
from handshake_cases import Admission, Outsider, Rejection, RevocationLists
from reload_cases import InvalidFiles, Renewal, Trust
from support import runner
from transport_fixture import on_backends


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--transport", action="append", default=[])
    parser.add_argument("--c-member")
    parser.add_argument("--only")
    arguments = parser.parse_args()
    CProgram.program = arguments.c_member
    cases = [*on_backends([Trust, Rejection, Outsider, OverTcp, OverTls], arguments.transport),
             Renewal, InvalidFiles, Admission, RevocationLists, Files, Settings, Diagnostics]
    cases += [CProgram] * bool(arguments.c_member)
    return runner.run(cases, 24, arguments.only)


if __name__ == "__main__":
    sys.exit(main())
