"""Provides the module names that tests/released imports, because those files never change."""

import importlib
import sys
from pathlib import Path

MODULES = {
    "agents": "support.agents",
    "harness": "support.harness",
    "http_agent": "support.http_agent",
    "http_wire": "support.http_wire",
    "output_cases": "integration.agent.output_cases",
    "rpc_case": "support.rpc_fixture",
    "rpc_wire": "support.rpc_wire",
    "socket_cases": "support.dns_wire",
}

sys.path.append(str(Path(__file__).resolve().parent.parent))
sys.modules.update({name: importlib.import_module(module) for name, module in MODULES.items()})
