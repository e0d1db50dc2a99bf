"""Conversion of options, keys, errors and constants between Python and the library."""

import os
import pickle
import re
from datetime import timedelta
from typing import Any

import gossipod
import pytest
from gossipod import Code, errors, events, options, sync
from gossipod._library import ffi, lib
from gossipod.members import State
from support.paths import ROOT

Options = dict[str, Any]
HEADER = (ROOT / "include" / "gossipod" / "c.h").read_text(encoding="utf-8")
OWN_ARGUMENTS = {"name", "bind", "metadata", "key"}  # explicit parameters of Node


def constants(first: str, last: str) -> dict[str, int]:
    """Parses one enum of the header."""
    body = re.search(rf"enum \{{[^}}]*\b({first} = [^}}]*{last} = \d+)", HEADER)
    assert body is not None
    found = re.findall(r"GOSSIPOD_(\w+) = (\d+)", body.group(1))
    return {name: int(number) for name, number in found}


def test_constants_match_the_header() -> None:
    codes = constants("GOSSIPOD_INVALID_CONFIG", "GOSSIPOD_ALREADY_LEFT")
    assert {each.name: each.value for each in Code} == codes
    assert {each.name: each.value for each in State} == constants("GOSSIPOD_ALIVE", "GOSSIPOD_LEFT")
    causes = constants("GOSSIPOD_CAUSE_UNKNOWN", "GOSSIPOD_CAUSE_REMOVAL")
    assert {f"CAUSE_{each.name}": each.value for each in events.Cause} == causes


def test_each_code_has_an_exception() -> None:
    for code in set(Code) - {Code.VETOED, Code.CANCELLED}:  # which Python never sees
        error = errors.error_of(code, "field", "detail")
        assert type(error) is not gossipod.Error
        assert (error.code, str(error)) == (code, "field: detail")
        again = pickle.loads(pickle.dumps(error))
        assert (type(again), again.code, str(again)) == (type(error), code, "field: detail")
    assert issubclass(gossipod.TimedOut, TimeoutError)
    assert str(gossipod.TimedOut("too late")) == "too late"


def test_python_has_every_library_option() -> None:
    named = options.Options.__annotations__
    assert set(options.kinds()) - OWN_ARGUMENTS == set(named)
    types = {"text": (str, str | bytes), "number": (int,), "flag": (bool,), "time": (options.Time,)}
    for name, kind in options.kinds().items():
        if name.endswith("_file"):
            assert (kind, named[name]) == ("text", str | bytes | os.PathLike[str]), name
        elif name == "tls_server_name":
            assert (kind, named[name]) == ("text", str | bytes | list[str] | tuple[str, ...])
        elif name not in OWN_ARGUMENTS and kind != "choice":
            assert named[name] in types[kind], name


@pytest.mark.parametrize("time", [0.25, timedelta(milliseconds=250), "250ms", b"250ms"])
def test_times(time: Any) -> None:
    """The value exceeds the interval, so the error shows how the library parsed it."""
    with pytest.raises(gossipod.ConfigError, match=r"250") as raised:
        gossipod.Node("anna", probing_interval=0.2, indirect_ack_timeout=time)
    assert raised.value.code is Code.INVALID_CONFIG
    assert isinstance(raised.value, ValueError)


@pytest.mark.parametrize(
    ("wrong", "says"),
    [
        ({"colour": "red"}, "no option 'colour'"),
        ({"stream_fallback": 1}, "stream_fallback: expected True or False"),
        ({"gossip_nodes": True}, "gossip_nodes: expected an int"),
        ({"gossip_nodes": 1.5}, "gossip_nodes: expected an int"),
        ({"label": 5}, "label: expected a str"),
        ({"ack_timeout": None}, "ack_timeout: expected a duration"),
        ({"metadata": "text"}, "metadata: expected bytes"),
        ({"metadata": 5}, "bytes"),
    ],
)
def test_wrong_types(wrong: Options, says: str) -> None:
    with pytest.raises(TypeError, match=says):
        gossipod.Node("anna", **wrong)


@pytest.mark.parametrize(
    ("wrong", "field"),
    [
        ({"name": ""}, "name"),
        ({"bind": "nowhere"}, "bind"),
        ({"port": 70_000}, "port"),
        ({"port": -1}, "port"),
        ({"port": 2**70}, "port"),
        ({"ack_timeout": float("nan")}, "ack_timeout"),
        ({"ack_timeout": 1e300}, "ack_timeout"),
        ({"ack_timeout": "soon"}, "ack_timeout"),
        ({"network_type": "wide"}, "network_type"),
        ({"metadata": b"x" * 513}, "metadata"),
        ({"keys": [b"short"]}, "key"),
        ({"keys": ["not base64"]}, "key"),
        ({"keys": b"JtL7Ef6kw4OWoRgq/KI0LCdMCegJfUBdWXjd+gdd7Qs="}, "key"),
    ],
)
def test_wrong_values(wrong: Options, field: str) -> None:
    with pytest.raises(ValueError, match=".+") as raised:
        gossipod.Node(**{"name": "anna", **wrong})
    assert isinstance(raised.value, gossipod.Error)
    assert raised.value.field == field
    assert raised.value.detail


def test_key_formats(options: Options) -> None:
    raw = bytes(range(16))
    for key in (raw, raw.hex(), raw.hex().upper() + "\n"):
        with sync.Node("anna", keys=[key], **options) as anna:
            assert anna.keys() == [raw]
    with sync.Node("anna", keys=raw.hex(), **options) as anna:  # a single key
        assert anna.keys() == [raw]


def test_a_seed_may_be_given_alone(options: Options) -> None:
    with (
        sync.Node("anna", **options) as anna,
        sync.Node("bert", seeds=anna.address, **options) as bert,
    ):
        assert len(bert.members()) == 2
        assert bert.join(anna.address) == 1
        bert.set_seeds(anna.address)
        with pytest.raises(gossipod.InvalidAddress):
            bert.set_seeds(["a:b:c"])
        with pytest.raises(ValueError, match="NUL"):
            bert.join("127.0.0.1:1\0")


def test_library_errors_become_exceptions(options: Options) -> None:
    with sync.Node("anna", **options) as anna:
        with pytest.raises(gossipod.AddressInUse, match="in use"):
            sync.Node("bert", bind=anna.address).start()
        with pytest.raises(gossipod.UnknownMember, match="nobody"):
            anna.send("nobody", b"")
        with pytest.raises(LookupError, match="nobody"):
            anna.ping("nobody")
        with pytest.raises(gossipod.TooLarge):
            anna.broadcast(b"x" * 2000)
        with pytest.raises(gossipod.NoSeedAnswered, match=r"127\.0\.0\.1:1"):
            anna.join(["127.0.0.1:1"])
        with sync.Node("anna", **options) as other, pytest.raises(gossipod.NameTaken):
            other.join(anna.address)
        anna.leave()
        with pytest.raises(gossipod.AlreadyLeft):
            anna.join("127.0.0.1:1")


def test_names_may_be_any_text(options: Options) -> None:
    """Includes invalid UTF-8, which other programs may send."""
    names = ["Jürgen 🦀", b"caf\xe9".decode("utf-8", "surrogateescape")]
    for name in names:
        with (
            sync.Node(name, **options) as one,
            sync.Node("bert", seeds=one.address, **options) as bert,
        ):
            assert name in bert.members()
            assert bert.ping(name, timeout=10) > 0


def test_event_fields_match_the_header() -> None:
    """Fails if gossipod_event gains a field that Python does not convert."""
    fields = {name for name, _ in ffi.typeof("gossipod_event").fields}
    assert fields == {"struct_size", "kind", "cause", "member", "from", "data", "by", "accuser",
                      "confirmations", "reliable", "evidence", "missed", "state", "sender_name"}
    assert gossipod.__version__ == gossipod._library.text_at(lib.gossipod_version_text())
