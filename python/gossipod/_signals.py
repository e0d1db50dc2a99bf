"""Turns SIGTERM into an orderly exit."""

import _thread
import asyncio
import atexit
import contextlib
import os
import signal
import sys
import threading
import time

from gossipod._core import leave_all, running_nodes

GRACE_SECONDS = 1.0


def exit_on_sigterm() -> None:
    """Makes SIGTERM call sys.exit(), so that all nodes leave gracefully. If the program continues,
    a later SIGTERM makes them leave and ends it. Call it on the main thread.
    """
    signal.signal(signal.SIGTERM, _Handler())


def _leave_and_terminate() -> None:
    leave_all()
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    signal.raise_signal(signal.SIGTERM)
    os._exit(128 + signal.SIGTERM)  # a container's first process ignores the default action


class _Handler:
    def __init__(self) -> None:
        self._process = os.getpid()
        self._thread = threading.get_ident()
        self._deadline: float | None = None  # until then, further signals are duplicates
        self._raised = False
        self._kept_alive: object = None

    def __call__(self, *_: object) -> None:
        if os.getpid() != self._process:  # a forked child keeps the default action
            _leave_and_terminate()
        elif self._deadline is None:
            self._begin()
        elif time.monotonic() >= self._deadline:
            self._exit_once()
            _leave_and_terminate()

    def _begin(self) -> None:
        self._deadline = time.monotonic() + GRACE_SECONDS
        # For nodes whose `with` block the exception does not reach, or that have none.
        self._kept_alive = running_nodes()
        atexit.register(leave_all)
        # This hook runs before Python waits for other threads, and in multiprocessing's children.
        with contextlib.suppress(KeyError, RuntimeError):
            vars(threading)["_register_atexit"](leave_all)
        try:
            # An exception in the middle of the event loop's own code could lose a task's wake-up.
            asyncio.get_running_loop().call_soon_threadsafe(self._exit_once)
        except RuntimeError:
            self._exit_once()
        # threading.Thread takes locks that the interrupted code may hold.
        _thread.start_new_thread(self._repeat_if_the_loop_is_blocked, ())

    def _exit_once(self) -> None:
        if not self._raised:
            self._deadline = time.monotonic() + GRACE_SECONDS
            self._raised = True
            sys.exit()

    def _repeat_if_the_loop_is_blocked(self) -> None:
        time.sleep(GRACE_SECONDS)
        if not self._raised:
            signal.pthread_kill(self._thread, signal.SIGTERM)
