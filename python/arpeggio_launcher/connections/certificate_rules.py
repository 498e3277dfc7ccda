"""Adjusts TLS verification for the connection's `ca.crt`, and turns a verification error into a message with advice."""

from __future__ import annotations

import hashlib
import os
import re
import ssl
import tempfile
import threading
from typing import Any

from ..pod import Pod

# redis-py passes on only the text of Python's error.
REFUSED = re.compile(r'certificate verify failed: (.*?)\.? \(_ssl\.c')
OTHER_HOST = re.compile(r"mismatch, certificate is not valid for '(.*)'")
# By OpenSSL's reason: the faults that no `ca.crt` can repair.
REMEDIES = {
    'expired': 'renew the certificate, or its CA certificate if that has expired',
    'not yet valid': 'correct the clock of the node, or of the machine that issued the certificate',
    'too weak': 'give the server a certificate whose chain has stronger keys and signatures',
    'purpose': 'give the server a certificate whose extended key usage includes serverAuth',
}
# This advice also covers what the strict check rejects, because `ca.crt` turns that check off.
TRUST_AUTHORITY = (
    'put its CA certificate in the key ca.crt of the connection Secret, or give the server another certificate'
)


class TrustedAuthorities:
    """Combines `ca.crt` with the public CAs into one bundle, because py-amqp accepts only one CA file.

    It is a path that is looked up for each new connection, so that it follows the Secret.
    """

    def __init__(self, ca_file: str) -> None:
        self._ca_file = ca_file

    def __fspath__(self) -> str:
        public = ssl.get_default_verify_paths().cafile
        if not public:
            return self._ca_file
        with open(public, 'rb') as known, open(self._ca_file, 'rb') as own:
            both = known.read() + b'\n' + own.read()
        try:
            path = os.path.join(tempfile.gettempdir(), f'arpeggio-{os.getuid()}-{hashlib.sha256(both).hexdigest()}.crt')
            part = f'{path}.{os.getpid()}.{threading.get_ident()}'
            with open(part, 'wb') as file:
                file.write(both)
            os.replace(part, path)
        except OSError:
            return self._ca_file
        return path

    def __repr__(self) -> str:
        return repr(self._ca_file)


def disable_strict_check_for_ca_file(pod: Pod) -> None:
    """Clears `VERIFY_X509_STRICT` in every TLS context that loads the connection's `ca.crt`.

    Python 3.13 sets that flag by default. It refuses certificates that lack optional extensions, such as those of
    Google Memorystore, which the operator and older Pythons accept. Chain, dates and host name are still verified.
    redis-py makes its contexts itself, and its older releases have no option for the flag.

    Call it after gevent or eventlet has replaced `SSLContext`, and before the first connection.
    """
    ca_path = os.path.join(pod.connection_folder, 'ca.crt')
    load = ssl.SSLContext.load_verify_locations

    def load_verify_locations(context: ssl.SSLContext, cafile: Any = None, *args: Any, **kwargs: Any) -> None:
        load(context, cafile, *args, **kwargs)
        if cafile == ca_path:
            context.verify_flags &= ~ssl.VERIFY_X509_STRICT

    ssl.SSLContext.load_verify_locations = load_verify_locations  # type: ignore[method-assign, assignment]


def describe_refusal(error: Exception, server: str, other_name: str) -> str | None:
    """None unless `error` is about a certificate. `other_name` says how to reach the server by another host name."""
    refused = REFUSED.search(str(error))
    if refused is None:
        return None
    reason = refused[1]
    host = OTHER_HOST.search(reason)
    if host:
        remedy = f'{other_name}, or give the server a certificate for {host[1]}'
    else:
        remedy = next((text for keyword, text in REMEDIES.items() if keyword in reason), TRUST_AUTHORITY)
    return f'the certificate of {server} is refused ({reason}): {remedy}'
