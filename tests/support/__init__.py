"""What the Python tests share. The folder `tests` must be on PYTHONPATH; ctest sets it."""

import atexit
import os
import secrets
import shutil
import tempfile

# Members store rotated keys by name and port, which a later test may use again.
_state = os.path.join(tempfile.gettempdir(), f"gossipod_state_{secrets.token_hex(8)}")
os.environ["XDG_STATE_HOME"] = _state
atexit.register(shutil.rmtree, _state, ignore_errors=True)
