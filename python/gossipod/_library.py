"""Loads the shared library and converts between C and Python values.

The library is next to this file. The environment variable GOSSIPOD_LIBRARY selects another one,
such as a debug build. Calls release the GIL. No Python code runs on the library's threads: callers
wait by polling its descriptors.
"""

import os
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from gossipod._declarations import ffi as ffi
from gossipod.errors import Error, error_of
from gossipod.members import Member, State, Versions

Data = bytes | bytearray | memoryview


class Handle:
    """Frees a C object with the last reference, so never during a call from another thread.
    Unlike ffi.gc it then clears the pointer: in a reference cycle, other finalizers may run later.
    """

    def __init__(self, pointer: Any, free: Callable[[Any], None]) -> None:
        self.pointer = pointer
        self._free = free

    def __del__(self) -> None:
        pointer, self.pointer = self.pointer, None
        self._free(pointer)


def _load() -> Any:
    path = os.environ.get("GOSSIPOD_LIBRARY") or str(Path(__file__).with_name("libgossipod.so"))
    try:
        # Never unloaded: threads of nodes that were not stopped may still run at interpreter exit.
        library = ffi.dlopen(path, os.RTLD_NOW | os.RTLD_NODELETE)
    except OSError as error:
        raise ImportError(f"gossipod cannot load its library: {error}. Install the package with "
                          "pip, or set GOSSIPOD_LIBRARY to the library's path") from error
    if library.gossipod_version() < library.GOSSIPOD_VERSION:
        older = text_at(library.gossipod_version_text())
        raise ImportError(f"{path} is gossipod {older}, which is older than this package")
    return library


def version() -> str:
    return text_at(lib.gossipod_version_text())


def text_at(pointer: Any) -> str:
    """Decodes a NUL-terminated C string."""
    return text(ffi.string(pointer))


# Names may contain arbitrary bytes. As with file names, surrogateescape lets invalid UTF-8 survive
# a round trip.
def text(data: bytes) -> str:
    return data.decode("utf-8", "surrogateescape")


def encoded(value: str) -> bytes:
    if not isinstance(value, str):
        raise TypeError(f"expected str, not {type(value).__name__}")
    return value.encode("utf-8", "surrogateescape")


def bytes_at(value: Any) -> bytes:
    """Copies a gossipod_bytes."""
    return bytes(ffi.buffer(value.data, value.size)) if value.size else b""


def bytes_of(what: str, data: Data) -> bytes:
    """Converts a payload to bytes. Rejects str, and int, which `bytes()` would accept."""
    if isinstance(data, bytes):
        return data
    if isinstance(data, str):
        raise TypeError(f"{what}: expected bytes, not str: encode it first")
    return bytes(memoryview(data))


def c_text(what: str, value: str) -> bytes:
    """Encodes an argument that is passed as a NUL-terminated string."""
    if "\0" in value:
        raise ValueError(f"{what}: {value!r} contains a NUL character")
    return encoded(value)


def c_texts(what: str, values: Iterable[str]) -> tuple[Any, list[Any]]:
    """Returns a C array of strings, and the buffers that must outlive it."""
    kept = [ffi.new("char[]", c_text(what, value)) for value in values]
    return ffi.new("char*[]", kept), kept


def allocated(pointer: Any) -> Any:
    """Checks the result of a function that returns NULL if out of memory."""
    if not pointer:
        raise MemoryError
    return pointer


def new_error() -> Any:
    return ffi.new("gossipod_error*")


def to_exception(error: Any) -> Error:
    """Converts a gossipod_error."""
    return error_of(error.code, text_at(error.field), text_at(error.detail))


def check(status: int, error: Any) -> None:
    if status != 0:
        raise to_exception(error)


def to_member(member: Any) -> Member:
    return Member(
        name=text(bytes_at(member.name)),
        address=text(bytes_at(member.address)),
        metadata=bytes_at(member.metadata),
        state=State(member.state),
        incarnation=member.incarnation,
        protocol=Versions(*member.protocol),
        delegate=Versions(*member.delegate),
    )


lib = _load()
