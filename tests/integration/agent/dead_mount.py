"""dead_mount.py COMMAND...: runs it beside the folder `mnt`, on which every access hangs.

Run it in a mount namespace. Not even SIGKILL ends an access that a FUSE server has accepted. The
server exits, and thereby ends them, once the file `revive` exists or the command has exited.
"""

import ctypes
import os
import select
import struct
import sys
from pathlib import Path

FUSE_INIT = 26

device = os.open("/dev/fuse", os.O_RDWR)
Path("mnt").mkdir()
options = b"fd=%d,rootmode=40000,user_id=0,group_id=0" % device
if ctypes.CDLL(None).mount(b"dead", b"mnt", b"fuse", 0, options) != 0:
    sys.exit("cannot mount")
command = os.getpid()
if os.fork():
    os.execvp(sys.argv[1], sys.argv[1:])
while os.getppid() == command and not Path("revive").exists():
    if select.select([device], [], [], 0.05)[0]:
        _, operation, request = struct.unpack_from("IIQ", os.read(device, 1 << 20))
        if operation == FUSE_INIT:
            body = struct.pack("4I2HI", 7, 22, 0, 0, 0, 0, 4096)  # protocol 7.22, no features
            os.write(device, struct.pack("IiQ", 16 + len(body), 0, request) + body)
