"""A scripted client of a member's port: packet frames, with or without TLS."""

import contextlib
import socket
import ssl
import struct

from support import lies
from support.harness import PATIENCE

FRAMING_MARK = b"\x67"


def _field(tag, content):
    size, length = len(content), b""
    while size >= 0x80:
        size, length = size >> 7, length + bytes([size & 0x7f | 0x80])
    return bytes([tag]) + length + bytes([size]) + content


def _frame(fields):
    body = _field(0x0a, b"v0.1.0") + fields
    return struct.pack("<I", len(body)) + body


STREAM_HEADER = _frame(b"")


def packet_frame(sender, packet):
    return _frame(b"\x10\x01" + _field(0x1a, sender.encode()) + _field(0x22, packet))


def ping(node):
    return lies.message(lies.PING, SeqNo=1, Node=node.name)


def endpoint(address):
    host, port = address.split(":")
    return host, int(port)


def connect(node, source="127.0.0.1"):
    return socket.create_connection(endpoint(node.addr), PATIENCE, (source, 0))


def tls_client(certificate=None, version=ssl.TLSVersion.TLSv1_3):
    """It accepts any server."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.maximum_version = version
    context.set_ecdh_curve("prime256v1")  # some systems default to P-384, which is slow
    context.set_alpn_protocols(["gossipod/1"])
    if certificate:
        context.load_cert_chain(certificate.cert, certificate.key)
    return context


def client_hello():
    output = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        tls_client().wrap_bio(ssl.MemoryBIO(), output).do_handshake()
    return output.read()


def exchange(node, request, context=None):
    """Returns all that the node sends until it ends the connection."""
    received = b""
    with contextlib.ExitStack() as stack, contextlib.suppress(ConnectionError, ssl.SSLError):
        link = stack.enter_context(connect(node))
        if context:
            link = stack.enter_context(context.wrap_socket(link))
        link.sendall(request)
        while data := link.recv(65536):
            received += data
    return received
