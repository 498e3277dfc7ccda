"""The client of the object store, against a server that is slow, silent or throttling."""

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


class Handler(BaseHTTPRequestHandler):
    def answer(self, status, content=b''):
        self.send_response(status)
        self.send_header('content-length', str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *_):
        pass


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
    download = threading.Thread(target=lambda: downloaded.append(store.get('run/a')))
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
