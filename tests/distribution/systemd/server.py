#!/usr/bin/python3
"""A socket-activated service with a watchdog. It uses libsystemd, as real services do."""

import contextlib
import ctypes
import os
import select
import signal
import socket
import sys
from pathlib import Path

systemd = ctypes.CDLL("libsystemd.so.0")
if systemd.sd_listen_fds(0) != 1 or systemd.sd_watchdog_enabled(0, None) <= 0:
    sys.exit("the socket or the watchdog is missing")
listener = socket.socket(fileno=3)
signal.signal(signal.SIGHUP, lambda *_: systemd.sd_notify(0, b"STATUS=reloaded"))
for stop_signal in (signal.SIGQUIT, signal.SIGPWR):
    signal.signal(stop_signal, lambda *_: os._exit(0))
systemd.sd_notify(0, b"READY=1\nSTATUS=serving")
while True:
    systemd.sd_notify(0, b"WATCHDOG=1")
    if not select.select([listener], [], [], 0.2)[0]:
        continue
    with listener.accept()[0] as client:
        request = client.recv(4096).split()[1]
        client.sendall(b"HTTP/1.0 200 OK\r\n\r\nserved")
    if request == b"/hang":
        signal.pause()
    elif request == b"/exit":
        sys.exit(3)
    elif request == b"/helper":
        if os.fork() == 0:
            with contextlib.suppress(OSError):  # needs Delegate=
                group = Path("/sys/fs/cgroup/system.slice/web.service/helper")
                group.mkdir()
                (group / "cgroup.procs").write_text("0")
            systemd.sd_notify(0, b"ERRNO=5")
            systemd.sd_notify_barrier(0, ctypes.c_uint64(10**7))
            os._exit(0)
        os.wait()
        systemd.sd_notify(0, b"STATUS=helped")
    elif request == b"/impostor":
        if os.fork() == 0:
            systemd.sd_notify(0, b"MAINPID=%d" % os.getpid())
            systemd.sd_notify_barrier(0, ctypes.c_uint64(10**7))
            os.kill(os.getppid(), signal.SIGHUP)
            signal.pause()
    elif request in (b"/upgrade", b"/linger"):
        if successor := os.fork():
            systemd.sd_notify(0, b"MAINPID=%d\nSTATUS=upgraded" % successor)
            if request == b"/linger":
                signal.pause()
            sys.exit()
    elif request in (b"/succeed", b"/replace"):
        if os.fork():
            signal.signal(signal.SIGHUP, signal.SIG_IGN)
            signal.pause()
        systemd.sd_notify(0, b"MAINPID=%d" % os.getpid())
        systemd.sd_notify_barrier(0, ctypes.c_uint64(10**7))
        if request == b"/replace":
            predecessor = os.pidfd_open(os.getppid())
            signal.pidfd_send_signal(predecessor, signal.SIGTERM)
            select.select([predecessor], [], [])
        systemd.sd_notify(0, b"STATUS=upgraded")
    elif request in (b"/supervise", b"/drain"):
        if successor := os.fork():
            systemd.sd_notify(0, b"MAINPID=%d\nSTATUS=upgraded" % successor)
            if request == b"/drain":  # exits after the successor, without reaping it
                os.waitid(os.P_PID, successor, os.WEXITED | os.WNOWAIT)
                systemd.sd_notify_barrier(0, ctypes.c_uint64(10**7))
                sys.exit()
            sys.exit(os.waitstatus_to_exitcode(os.wait()[1]))
        if os.fork() == 0:  # stays a zombie until the successor exits
            os._exit(0)
    elif request == b"/rollback":
        if os.fork() == 0:
            systemd.sd_notify(0, b"MAINPID=%d" % os.getpid())
            systemd.sd_notify_barrier(0, ctypes.c_uint64(10**7))
            os._exit(3)
        os.wait()
        for _ in range(2):  # the wrapper notices the exit in between
            systemd.sd_notify_barrier(0, ctypes.c_uint64(10**7))
        systemd.sd_notify(0, b"MAINPID=%d\nSTATUS=restored" % os.getpid())
    elif request == b"/overlap":  # three generations; the last one fails, then the first one exits
        first = os.pidfd_open(os.getpid())
        reader, writer = os.pipe()
        for generation in range(2):
            if successor := os.fork():
                if generation == 0:
                    os.read(reader, 1)
                else:
                    os.waitid(os.P_PID, successor, os.WEXITED | os.WNOWAIT)
                    os.write(writer, b"x")
                    select.select([first], [], [])
                systemd.sd_notify_barrier(0, ctypes.c_uint64(10**7))
                sys.exit()
            systemd.sd_notify(0, b"MAINPID=%d" % os.getpid())
            systemd.sd_notify_barrier(0, ctypes.c_uint64(10**7))
        sys.exit(3)
    elif request == b"/crash":
        os.kill(os.getpid(), signal.SIGKILL)
