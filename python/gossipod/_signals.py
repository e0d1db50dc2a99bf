"""Turns SIGTERM into an orderly exit."""

import asyncio
import os
import signal
import sys


def exit_on_sigterm() -> None:
    """Makes SIGTERM call sys.exit(), so that `with` blocks leave gracefully. Further SIGTERMs do
    not interrupt that. Call it on the main thread.
    """
    process = os.getpid()
    exiting = False

    def on_signal(*_: object) -> None:
        nonlocal exiting
        if os.getpid() != process:  # a forked child keeps the default action
            signal.signal(signal.SIGTERM, signal.SIG_DFL)
            signal.raise_signal(signal.SIGTERM)
        if exiting:
            return
        exiting = True
        try:
            # An exception in the middle of the event loop's own code could lose a task's wake-up.
            asyncio.get_running_loop().call_soon_threadsafe(sys.exit)
        except RuntimeError:
            sys.exit()

    signal.signal(signal.SIGTERM, on_signal)
