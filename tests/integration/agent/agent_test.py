"""agent_test.py [PART OF A NAME]: tests clusters of gossipod agents. Cases run in parallel."""

import sys

from config_cases import (
    Addresses,
    AllProblems,
    ConfigFolder,
    ConsulKeys,
    DiscoveryAddresses,
    Secrets,
)
from files_cases import BadInput, Files
from life_cases import Life
from output_cases import Output
from script_cases import Scripts
from script_order_cases import ScriptOrder
from script_restart_cases import ScriptRestart
from script_stream_cases import ScriptStreams
from secret_cases import KeysInMemory
from setting_cases import Environment, FrontEnds, Validate
from setting_form_cases import SettingForms
from support.runner import run

if __name__ == "__main__":
    sys.exit(run([ScriptOrder, ScriptStreams, Scripts, Life, Output, Files, BadInput, FrontEnds,
                  Environment, Validate, KeysInMemory, ConsulKeys, AllProblems, Secrets,
                  ConfigFolder, Addresses, ScriptRestart, SettingForms, DiscoveryAddresses],
                 10, *sys.argv[1:]))
