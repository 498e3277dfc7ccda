"""The client of the object store, against a server that is slow, silent or throttling, or mishandles ranges."""

import hashlib
import os
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlsplit

import pytest

from arpeggio_launcher.large_values import object_store
from arpeggio_launcher.large_values.store import StoreRefused

MIB = 1024 * 1024
# More than the buffers of both sockets hold.
LARGE = bytes(range(256)) * (64 * MIB // 256)
RANGED = os.urandom(3 * MIB + 1)


class Handler(BaseHTTPRequestHandler):
    def answer(self, status, content=b'', content_range=None):
        self.send_response(status)
        if content_range:
            self.send_header('content-range', content_range)
        self.send_header('content-length', str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def answer_range(self):
        if 'range' not in self.headers:
            return self.answer(200, RANGED)
        first, last = map(int, self.headers['range'][6:].split('-'))
        return self.answer(206, RANGED[first : last + 1], f'bytes {first}-{last}/{len(RANGED)}')

    def cut_off(self):
        self.wfile.write(
            b'HTTP/1.1 206 OK\r\ncontent-range: bytes 0-1048575/3145729\r\ncontent-length: 1048576\r\n\r\nx'
        )
        self.close_connection = True

    def log_message(self, *_):
        pass


def read(store, size=3 * MIB + 1):
    buffer = bytearray(size)
    assert store.read_and_hash('run/a', memoryview(buffer)) == hashlib.sha256(buffer).hexdigest()
    return buffer


@pytest.fixture
def store_with(pod_with):
    """Makes a client of a server that has these methods, such as `do_PUT`."""
    servers = []

    def make(**methods):
        server = ThreadingHTTPServer(('127.0.0.1', 0), type('Store', (Handler,), methods))
        servers.append(server)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        address = urlsplit(f's3://bucket?endpoint=http://127.0.0.1:{server.server_port}')
        return object_store.ObjectStore(address, pod_with(valuesAccessKey='a', valuesSecretKey='b'))

    yield make
    for server in servers:
        server.shutdown()
        server.server_close()


def test_an_object_store_upload_or_download_may_exceed_the_timeout_while_data_flows(store_with, monkeypatch):
    monkeypatch.setattr(object_store, 'TIMEOUT_SECONDS', 3)
    parts = []

    def receive(request):
        for _ in range(int(request.headers['content-length']) // MIB):
            parts.append(request.rfile.read(MIB))
            time.sleep(0.1 if len(parts) <= 35 else 0)
        request.answer(200)

    def send(request):
        request.send_response(200)
        request.end_headers()
        for _ in range(35):
            request.wfile.write(b'x')
            time.sleep(0.1)

    store, downloaded = store_with(do_PUT=receive, do_GET=send), []
    download = threading.Thread(target=lambda: downloaded.append(read(store, 35)))
    download.start()
    store.put('run/a', LARGE)
    download.join()
    assert (b''.join(parts) == LARGE, downloaded) == (True, [b'x' * 35])


def test_an_upload_times_out_when_the_object_store_stops_reading(store_with, monkeypatch):
    monkeypatch.setattr(object_store, 'TIMEOUT_SECONDS', 0.1)
    ended = threading.Event()
    with pytest.raises(OSError, match='timed out'):
        store_with(do_PUT=lambda _: ended.wait()).put('run/a', LARGE)
    ended.set()


def test_access_denied_from_the_object_store_is_reported_even_if_it_arrives_before_the_upload_ends(store_with):
    store = store_with(do_PUT=lambda request: request.answer(403, b'<Code>AccessDenied</Code>'))
    with pytest.raises(StoreRefused, match='AccessDenied'):
        store.put('run/a', LARGE)


@pytest.mark.parametrize(
    ('put', 'head', 'error'),
    [(429, 200, None), (503, 200, None), (429, 404, OSError), (429, 429, OSError), (403, 200, StoreRefused)],
)
def test_a_throttled_upload_succeeds_only_if_the_object_store_already_has_the_value(store_with, put, head, error):
    store = store_with(
        do_PUT=lambda request: request.answer(put),
        do_HEAD=lambda request: request.answer(head if request.path == '/bucket/run/a' else 404),
    )
    if error is None:
        store.put('run/a', b'[]')
    else:
        with pytest.raises(error, match=f'HTTP status {put}'):
            store.put('run/a', b'[]')


def test_a_large_value_is_read_in_parallel_ranges_on_connections_that_stay_open(store_with):
    together, ports = threading.Barrier(3, timeout=10), []

    def send(request):
        ports.append(request.client_address[1])
        together.wait()
        request.answer_range()

    store = store_with(do_GET=send, protocol_version='HTTP/1.1')
    assert (read(store) == RANGED, read(store) == RANGED, len(ports), len(set(ports))) == (True, True, 6, 3)


@pytest.mark.parametrize(
    'fault',
    [
        pytest.param(lambda request: request.answer(200, RANGED), id='ignored'),
        pytest.param(lambda request: request.answer(503), id='throttled'),
        pytest.param(lambda request: request.answer(206, RANGED[1 : MIB + 1], f'bytes 1-{MIB}/3145729'), id='shifted'),
        pytest.param(lambda request: request.answer(206, b'x', f'bytes 0-{MIB - 1}/3145729'), id='short'),
        pytest.param(Handler.cut_off, id='cut off'),
    ],
)
def test_a_value_is_read_with_one_request_if_a_range_fails(store_with, fault):
    def send(request):
        (fault if request.headers.get('range', '').startswith('bytes=0-') else Handler.answer_range)(request)

    assert read(store_with(do_GET=send, protocol_version='HTTP/1.1')) == RANGED


def test_a_value_that_is_deleted_between_its_ranges_is_reported_as_missing(store_with):
    def send(request):
        is_first = request.headers.get('range', '').startswith('bytes=0-')
        return request.answer_range() if is_first else request.answer(404, b'<Code>NoSuchKey</Code>')

    with pytest.raises(StoreRefused, match='is not there any more'):
        read(store_with(do_GET=send))


def test_a_silent_object_store_is_not_asked_again_for_the_whole_value(store_with, monkeypatch):
    monkeypatch.setattr(object_store, 'TIMEOUT_SECONDS', 0.2)
    ended, asked = threading.Event(), []
    with pytest.raises(OSError, match='timed out'):
        read(store_with(do_GET=lambda request: (asked.append(request.headers['range']), ended.wait())))
    ended.set()
    assert None not in asked


def test_a_download_that_is_cut_off_counts_as_an_outage_and_not_as_a_changed_value(store_with):
    store = store_with(do_GET=lambda request: request.wfile.write(b'HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nx'))
    with pytest.raises(OSError, match='closed 8 bytes before the end'):
        read(store, 9)


@pytest.mark.parametrize('farewell', [b'', b'HTTP/1.1 408 Timeout\r\ncontent-length: 0\r\n\r\n'])
def test_a_request_is_sent_again_at_once_if_the_object_store_has_closed_its_kept_connection(store_with, farewell):
    def receive(request):
        request.rfile.read(int(request.headers['content-length']))
        request.answer(200)
        has_read.wait(10)
        request.wfile.write(farewell)
        request.close_connection = True

    has_read, store = threading.Event(), store_with(do_PUT=receive, protocol_version='HTTP/1.1')
    store.put('run/a', b'[]')
    has_read.set()
    store.put('run/a', b'[]')


@pytest.mark.filterwarnings('ignore:.*multi-threaded')
def test_a_forked_process_does_not_use_the_connections_of_its_parent(store_with):
    store = store_with(
        do_GET=lambda request: request.answer(200, b'%5d' % request.client_address[1]), protocol_version='HTTP/1.1'
    )
    port, child = read(store, 5), os.fork()
    if not child:
        try:
            os._exit(int(read(store, 5) == port))
        finally:
            os._exit(2)
    assert (os.waitpid(child, 0)[1], read(store, 5)) == (0, port)
