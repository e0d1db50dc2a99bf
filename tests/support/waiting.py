"""Waiting for a condition, with a deadline."""

import time
from collections.abc import Callable

PATIENCE = 60  # seconds; only a failing test waits this long


class Missing(AssertionError):
    """Something did not happen before its deadline."""


def wait_until[T](condition: Callable[[], T], what: str | Callable[[], str],
                  patience: float = PATIENCE, pause: float = 0.02) -> T:
    """Returns the first true value of condition(). `what` is a string or returns one."""
    end = time.monotonic() + patience
    while not (value := condition()):
        if time.monotonic() > end:
            raise Missing(f"waited {patience:.0f} s for {what() if callable(what) else what}")
        time.sleep(pause)
    return value
