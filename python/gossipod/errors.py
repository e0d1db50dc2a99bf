"""Exceptions: one class for each error code of the library.

Each derives from `Error` and, where one fits, from a built-in exception: `TimedOut` is a
`TimeoutError`, and `ConfigError` is a `ValueError`. The message names the input, its value and what
is expected.
"""

from enum import IntEnum
from typing import ClassVar, Self


class Code(IntEnum):
    """The library's error codes. The values are stable, so they are safe to store and compare."""

    INVALID_CONFIG = 1
    INVALID_ADDRESS = 2
    ADDRESS_IN_USE = 3
    NO_SEED_ANSWERED = 4
    STOPPED = 5
    TIMED_OUT = 6
    UNKNOWN_MEMBER = 7
    TOO_LARGE = 8
    CONNECTION_FAILED = 9
    PROTOCOL = 10
    REMOTE = 11
    VETOED = 12
    KEY_ABSENT = 13
    KEY_IN_USE = 14
    UNSUPPORTED = 15
    SYSTEM = 16
    CANCELLED = 17
    UNRESOLVED = 18
    BUSY = 19
    NAME_TAKEN = 20
    ALREADY_LEFT = 21


class Error(Exception):
    """Base class of the library's errors."""

    code: Code
    field: str  # the offending input, such as "ack_timeout"; may be empty
    detail: str  # human-readable description
    _usual: ClassVar[Code] = Code.SYSTEM  # the default code of the class

    def __init__(self, detail: str = "", field: str = "", code: Code | None = None) -> None:
        super().__init__(detail)
        self.code = self._usual if code is None else code
        self.field = field
        self.detail = detail

    def __str__(self) -> str:
        return f"{self.field}: {self.detail}" if self.field else self.detail

    def __reduce__(self) -> tuple[type[Self], tuple[str, str, Code]]:  # for pickling
        return type(self), (self.detail, self.field, self.code)


class ConfigError(Error, ValueError):
    """An option or argument is invalid, or two options conflict."""

    _usual = Code.INVALID_CONFIG


class InvalidAddress(Error, ValueError):
    """The address is not of the form "host", "host:port" or "[v6]:port"."""

    _usual = Code.INVALID_ADDRESS


class AddressInUse(Error, OSError):
    """Another program is listening on the address. The node was not started."""

    _usual = Code.ADDRESS_IN_USE


class NoSeedAnswered(Error, ConnectionError):
    """No seed answered. The node keeps running and retries its seeds."""

    _usual = Code.NO_SEED_ANSWERED


class Stopped(Error):
    """The node has not started, has stopped, or was inherited through a fork."""

    _usual = Code.STOPPED


class TimedOut(Error, TimeoutError):
    """The timeout expired. The operation may still complete."""

    _usual = Code.TIMED_OUT


class UnknownMember(Error, LookupError):
    """No live member has that name."""

    _usual = Code.UNKNOWN_MEMBER


class TooLarge(Error, ValueError):
    """The data exceeds a limit. Nothing was sent or stored."""

    _usual = Code.TOO_LARGE


class ConnectionFailed(Error, ConnectionError):
    """The connection could not be established, or closed unexpectedly."""

    _usual = Code.CONNECTION_FAILED


class ProtocolError(Error, ConnectionError):
    """The peer sent an invalid or unexpected message."""

    _usual = Code.PROTOCOL


class PeerRefused(Error, ConnectionError):
    """The peer rejected the request and gave a reason."""

    _usual = Code.REMOTE


class KeyAbsent(Error, LookupError):
    """The node has no such key."""

    _usual = Code.KEY_ABSENT


class KeyInUse(Error, ValueError):
    """The primary key cannot be removed. Make another key primary first."""

    _usual = Code.KEY_IN_USE


class Unsupported(Error):
    """The feature is disabled, or the kernel or this build does not support it."""

    _usual = Code.UNSUPPORTED


class SystemFailure(Error, OSError):
    """A system call failed."""

    _usual = Code.SYSTEM


class Unresolved(Error, ConnectionError):
    """A host name could not be resolved."""

    _usual = Code.UNRESOLVED


class PeerBusy(Error, ConnectionError):
    """The peer closed the connection without responding, or this node sends too fast."""

    _usual = Code.BUSY


class NameTaken(Error):
    """A live member at another address has this node's name."""

    _usual = Code.NAME_TAKEN


class AlreadyLeft(Error):
    """This node has left the cluster. Start a new node to rejoin."""

    _usual = Code.ALREADY_LEFT


_CLASSES: dict[Code, type[Error]] = {each._usual: each for each in Error.__subclasses__()}


def error_of(code: int, field: str, detail: str) -> Error:
    """Creates the exception for an error code."""
    known = Code(code)
    return _CLASSES.get(known, Error)(detail, field, known)
