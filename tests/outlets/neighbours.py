"""Adds the sibling test directories to the import path."""

import sys
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parent.parent / folder)
             for folder in ("agent", "interop", "rpc", "hostile", "chaos", "support")]
