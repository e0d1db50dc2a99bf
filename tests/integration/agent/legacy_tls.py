"""A TLS 1.2 server without secure renegotiation (RFC 5746). It uses GnuTLS, because OpenSSL's
servers always support that extension."""

import ctypes
import os

GNUTLS_SERVER = 1
GNUTLS_CRD_CERTIFICATE = 1
GNUTLS_X509_FMT_PEM = 1
PRIORITIES = b"NORMAL:-VERS-ALL:+VERS-TLS1.2:%DISABLE_SAFE_RENEGOTIATION"


def respond_without_secure_renegotiation(certificate, response):
    """Returns a function that serves one request on a plain socket."""
    gnutls = ctypes.CDLL("libgnutls.so.30")

    def serve(link):
        session, credentials = ctypes.c_void_p(), ctypes.c_void_p()
        gnutls.gnutls_certificate_allocate_credentials(ctypes.byref(credentials))
        gnutls.gnutls_certificate_set_x509_key_file(
            credentials, os.fsencode(certificate.cert), os.fsencode(certificate.key),
            GNUTLS_X509_FMT_PEM)
        gnutls.gnutls_init(ctypes.byref(session), GNUTLS_SERVER)
        gnutls.gnutls_priority_set_direct(session, PRIORITIES, None)
        gnutls.gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, credentials)
        gnutls.gnutls_transport_set_int2(session, link.fileno(), link.fileno())
        if gnutls.gnutls_handshake(session) == 0:
            request = ctypes.create_string_buffer(4096)
            gnutls.gnutls_record_recv(session, request, ctypes.c_size_t(len(request)))
            gnutls.gnutls_record_send(session, response, ctypes.c_size_t(len(response)))
        gnutls.gnutls_deinit(session)
        gnutls.gnutls_certificate_free_credentials(credentials)
    return serve
