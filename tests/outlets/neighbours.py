"""Importing this lets Python find the helpers in the folders beside this one."""

import sys
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parent.parent / folder)
             for folder in ("agent", "interop", "rpc", "hostile", "chaos")]
