"""Combines the connection's `ca.crt` with the public CAs into one bundle, because py-amqp accepts only one CA file."""

from __future__ import annotations

import hashlib
import os
import ssl
import tempfile
import threading


class TrustedAuthorities:
    """A path that is looked up for each new connection, so that it follows the Secret."""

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
