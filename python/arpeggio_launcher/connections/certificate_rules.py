"""Adjusts TLS verification for the connection's `ca.crt`, and turns a verification error into a message with advice."""

from __future__ import annotations

import os
import re
import ssl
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
