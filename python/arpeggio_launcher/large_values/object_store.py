"""A minimal S3 client that stores and fetches large task arguments and results, so that the image
needs no S3 library.
"""

from __future__ import annotations

import contextlib
import functools
import hashlib
import hmac
import http.client
import os
import re
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Iterator
from urllib.parse import SplitResult, parse_qsl, urlsplit

from .. import shared_with_operator as shared
from ..connections.certificate_rules import describe_refusal
from ..pod import Pod
from .kept_connections import KeptConnections
from .store import StoreRefused, ValueMissing, ValueStore
from .temporary_keys import Keys, TemporaryKeys, aws_url_of

# A request fails when the store neither takes nor sends data for this long.
TIMEOUT_SECONDS = 30
# Python's timeout covers a whole `sendall`, so an upload is sent in chunks.
UPLOAD_CHUNK_BYTES = 64 * 1024
THROTTLED_STATUSES = (429, 503)
OTHER_ENDPOINT = 'use a host name from the certificate as the endpoint in the key "values" of the connection Secret'


class ObjectStore(ValueStore):
    def __init__(self, address: SplitResult, pod: Pod) -> None:
        super().__init__(address)
        self._pod = pod
        options = dict(parse_qsl(address.query))
        self._region = options.get('region') or 'us-east-1'
        self._server = urlsplit(options.get('endpoint') or aws_url_of('s3', self._region))
        self._identity = TemporaryKeys(os.environ) if options.get('identity') else None
        self._connections = KeptConnections(self._connect)
        # The number of ranges of each read that is in progress.
        self._ranges: list[int] = []
        os.register_at_fork(after_in_child=self._ranges.clear)

    def read_and_hash(self, name: str, buffer: memoryview) -> str:
        return self._read_in_ranges(name, buffer) or super().read_and_hash(name, buffer)

    def _read_into(self, name: str, buffer: memoryview) -> None:
        with self._response_to('GET', name) as response:
            if response.status != 200:
                raise failure_of(self._server.netloc, response.status, response.read())
            _download(response, buffer)

    def _read_in_ranges(self, name: str, buffer: memoryview) -> str | None:
        """S3 limits the bandwidth of each request. None if one request must read the object instead: it is small, or
        a range has failed, as when a proxy ignores `Range` or limits connections.
        """
        size, spare = len(buffer), shared.BYTE_RANGES_PER_PROCESS - sum(self._ranges)
        count = min(size // shared.MIN_BYTE_RANGE, shared.BYTE_RANGES_PER_VALUE, spare)
        if count < 2:
            return None
        # Otherwise each thread would renew the keys and load the CAs. Neither call reaches the store.
        self._keys()
        self._connect()
        threads, digest = ThreadPoolExecutor(count, 'arpeggio-ranges'), hashlib.sha256()
        self._ranges.append(count)
        try:
            bounds = [(size * nth // count, size * (nth + 1) // count) for nth in range(count)]
            reads = [threads.submit(self._read_range, name, buffer, *each) for each in bounds]
            for read, (start, end) in zip(reads, bounds):
                if not read.exception():  # Later ranges arrive meanwhile.
                    digest.update(buffer[start:end])
            threads.shutdown()  # With gevent, no other native thread could join them at exit.
        finally:
            self._ranges.remove(count)
            threads.shutdown(wait=False)  # A time limit does not wait for the store.
        if all(read.exception() for read in reads):  # Another request to an unreachable store would double the wait.
            reads[0].result()
        return digest.hexdigest() if all(not read.exception() and read.result() for read in reads) else None

    def _read_range(self, name: str, buffer: memoryview, start: int, end: int) -> bool:
        with self._response_to('GET', name, range=f'bytes={start}-{end - 1}') as response:
            sent = response.getheader('content-range') if response.status == 206 else None
            is_as_asked = sent == f'bytes {start}-{end - 1}/{len(buffer)}'
            return is_as_asked and _download(response, buffer[start:end]) == end - start

    def put(self, name: str, content: bytes) -> None:
        """Cloud Storage and R2 allow one write a second to a name. A name is its content's digest, so one is enough."""
        status, response = self._request('PUT', name, content)
        if status != 200 and not (status in THROTTLED_STATUSES and self._exists(name)):
            raise failure_of(self._server.netloc, status, response)

    def _exists(self, name: str) -> bool:
        try:
            return self._request('HEAD', name)[0] == 200
        except (OSError, http.client.HTTPException):
            return False

    def _request(self, method: str, name: str, body: bytes = b'') -> tuple[int, bytes]:
        with self._response_to(method, name, body) as response:
            return response.status, response.read()

    @contextlib.contextmanager
    def _response_to(
        self, method: str, name: str, body: bytes = b'', **more: str
    ) -> Iterator[http.client.HTTPResponse]:
        path = f'/{self._root}/{name}'
        headers = self._signed_headers(method, path, hashlib.sha256(body).hexdigest())

        def send(connection: http.client.HTTPConnection) -> http.client.HTTPResponse:
            connection.request(method, path, headers={**headers, **more, 'content-length': str(len(body))})
            _upload(connection, body)
            return connection.getresponse()

        try:
            with self._connections.response_to(send) as response:
                yield response
        except ssl.SSLCertVerificationError as error:
            refusal = describe_refusal(error, f'the value store at {self._server.netloc}', OTHER_ENDPOINT)
            raise OSError(refusal or str(error)) from None

    def _connect(self) -> http.client.HTTPConnection:
        host, port = self._server.hostname or '', self._server.port
        if self._server.scheme != 'https':
            return http.client.HTTPConnection(host, port, timeout=TIMEOUT_SECONDS)
        ca_file = self._pod.ca_file()
        context = _trusting(Path(ca_file).read_bytes() if ca_file else b'', ca_file)
        return http.client.HTTPSConnection(host, port, timeout=TIMEOUT_SECONDS, context=context)

    def _keys(self) -> Keys:
        own = Keys(self._pod.secret('valuesAccessKey').strip(), self._pod.secret('valuesSecretKey').strip())
        return self._identity.now() if self._identity and not own.access_key else own

    def _signed_headers(self, method: str, path: str, digest: str) -> dict[str, str]:
        """Signs a request with AWS Signature Version 4."""
        keys = self._keys()
        moment = time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())
        headers = {'host': self._server.netloc, 'x-amz-content-sha256': digest, 'x-amz-date': moment}
        if keys.session_token:
            headers['x-amz-security-token'] = keys.session_token
        names = ';'.join(headers)
        lines = [method, path, '', *(f'{name}:{value}' for name, value in headers.items()), '', names, digest]
        scope = f'{moment[:8]}/{self._region}/s3/aws4_request'
        text = '\n'.join(['AWS4-HMAC-SHA256', moment, scope, hashlib.sha256('\n'.join(lines).encode()).hexdigest()])
        signature = ('AWS4' + keys.secret_key).encode()
        for part in [*scope.split('/'), text]:
            signature = hmac.new(signature, part.encode(), 'sha256').digest()
        proof = f'Credential={keys.access_key}/{scope}, SignedHeaders={names}, Signature={signature.hex()}'
        return {**headers, 'authorization': f'AWS4-HMAC-SHA256 {proof}'}


def _upload(connection: http.client.HTTPConnection, body: bytes) -> None:
    view = memoryview(body)
    # A store that refuses an upload may answer and close before the end. Its answer says more than the broken pipe.
    with contextlib.suppress(ConnectionError, ssl.SSLEOFError):
        for start in range(0, len(view), UPLOAD_CHUNK_BYTES):
            connection.send(view[start : start + UPLOAD_CHUNK_BYTES])


def _download(response: http.client.HTTPResponse, buffer: memoryview) -> int:
    """Returns the number of bytes. Unlike `read`, `readinto` does not notice a response that is cut off."""
    count = response.readinto(buffer)
    if response.length and count < len(buffer):
        raise OSError(f'the connection was closed {response.length} bytes before the end of the response')
    response.read(1)  # A chunked response has a last, empty chunk.
    return count


@functools.lru_cache(1)
def _trusting(_certificates: bytes, ca_file: str | None) -> ssl.SSLContext:
    """Caches the context until the CA file changes: loading the public CAs takes longer than a small download."""
    context = ssl.create_default_context()
    if ca_file:
        context.load_verify_locations(ca_file)
    return context


def failure_of(server: str, status: int, content: bytes) -> Exception:
    found = re.search(rb'<Code>([\w.]{1,64})</Code>', content)
    code = found[1].decode() if found else f'HTTP status {status}'
    if code == 'NoSuchKey':
        return ValueMissing()
    is_refusal = status < 500 and status not in (408, 429) and code not in shared.PASSING_CODES
    name = code.split('.')[0] if is_refusal else code
    advice = shared.STORE_WAYS_OUT.get(name) or shared.OTHER_WAYS_OUT['ofRequest' if is_refusal else 'ofStore']
    message = f'the value store at {server} responded with {code}: {advice}'
    return StoreRefused(message) if is_refusal else OSError(message)
