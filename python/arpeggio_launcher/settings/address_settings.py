"""Compares the app's Celery settings for host, port, account and TLS with the URLs of the connection Secret.

Celery merges these settings into the URL of a server, so a worker could connect to a different server than the
operator. `app_settings.py` uses this module to clear them.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any
from urllib.parse import unquote, urlsplit

from kombu.transport import TRANSPORT_ALIASES, get_transport_cls

if TYPE_CHECKING:
    from ..connections.servers import Servers

URL_SETTINGS = ('broker_url', 'broker_read_url', 'broker_write_url', 'result_backend')
BROKER_PARTS = ('broker_host', 'broker_port', 'broker_user', 'broker_password', 'broker_vhost')
RESULTS_PARTS = ('redis_host', 'redis_port', 'redis_username', 'redis_password', 'redis_db')
# A sentinel for the connection's TLS options. No value of the app equals it.
OF_CONNECTION = object()
TLS_PORT_OF_RABBITMQ = 5671


def of_broker(servers: Servers) -> dict[str, Any]:
    """The connection's value for each broker setting, or None if its URL has no such part."""
    url = servers.broker_url
    urls = {name: url for name in URL_SETTINGS if name.startswith('broker')}
    from_urls = {**urls, **dict(zip(BROKER_PARTS, _parts_of(url))), 'broker_use_ssl': _tls_of(url, servers)}
    # An app may bring its own account for RabbitMQ, and a client certificate, which a connection cannot hold.
    if servers.is_rabbitmq and from_urls['broker_user'] is None:
        del from_urls['broker_user'], from_urls['broker_password']
    if servers.is_rabbitmq and from_urls['broker_use_ssl'] is None and from_urls['broker_port'] == TLS_PORT_OF_RABBITMQ:
        del from_urls['broker_use_ssl']
    return from_urls


def of_results(servers: Servers) -> dict[str, Any]:
    url = servers.results_url
    parts = dict(zip(RESULTS_PARTS, _parts_of(url)))
    return {'result_backend': url, **parts, 'redis_backend_use_ssl': _tls_of(url, servers)}


def scheme_of(urls: object) -> str:
    return str(_first_of(urls) or '').split(':')[0]


def own_store_of(backend: object) -> str | None:
    """The kind of store that this `result_backend` names, unless it is a Redis or none. The URL holds a password."""
    scheme = scheme_of(backend)
    return None if scheme in ('', 'disabled', 'redis', 'rediss', 'redis+socket', 'sentinel') else scheme


def settings_to_clear(of_server: dict[str, Any]) -> dict[str, Any]:
    """The settings to clear. Where the URL has a part it wins, and the app may use its own value for something else."""
    return {name: None for name, value in of_server.items() if value is None}


def is_same_address(own: object, ours: str) -> bool:
    """Whether the app's URL names the connection's server. localhost counts too: it is only for development."""
    try:
        host, port, _, _, path = _parts_of(str(_first_of(own)))
    except ValueError:
        return False
    our_host, our_port, _, _, our_path = _parts_of(ours)
    is_same_port = port == our_port or {port, our_port} <= {None, 6379, 5672, 5671}
    is_same_path = path == our_path or {path, our_path} <= {None, '0', '/'}
    return host in ('localhost', '127.0.0.1') or (host == our_host and is_same_port and is_same_path)


def server_of(urls: object) -> object:
    """A value that is equal for two spellings of one database or virtual host. Of several URLs, the first counts."""
    url = str(_first_of(urls))
    try:
        host, port, _, _, path = _parts_of(url)
    except ValueError:
        return url
    is_rabbitmq = url.startswith(('amqp', 'pyamqp'))
    if not is_rabbitmq and not url.startswith(('redis:', 'rediss:')):
        return url
    default_port, default_path = (5672, '/') if is_rabbitmq else (6379, '0')
    return '127.0.0.1' if host in (None, 'localhost') else host, port or default_port, path or default_path


def is_loopback(urls: object) -> bool:
    server = server_of(re.sub('^sentinel:', 'redis:', urls) if isinstance(urls, str) else urls or '')
    return isinstance(server, tuple) and server[0] in ('127.0.0.1', '::1')


def hiding_user_names(hidden: re.Pattern[str]) -> re.Pattern[str]:
    """Extends the names that `inspect conf` masks by those under which the pool sets the connection's accounts."""
    return re.compile(f'{hidden.pattern}|(^|redis_)username$', hidden.flags)


def fits_broker(transport: object, servers: Servers) -> bool:
    """Whether `broker_transport` is the class that the connection needs, or one that the app has derived from it."""
    try:
        own, needed = get_transport_cls(transport), get_transport_cls(urlsplit(servers.broker_url).scheme)
        return own is needed or (transport not in TRANSPORT_ALIASES and issubclass(own, needed))
    except Exception:  # The image has no such transport.
        return False


def _first_of(urls: object) -> object:
    return urls[0] if isinstance(urls, (list, tuple)) and urls else urls


def _parts_of(url: str) -> tuple[Any, ...]:
    parsed = urlsplit(re.split(r';\s*(?=[\w+]+://)', url)[0])  # A password may have a semicolon too.
    user, password, path = (unquote(each or '') or None for each in (parsed.username, parsed.password, parsed.path[1:]))
    return parsed.hostname, parsed.port, user, password, path


def _tls_of(url: str, servers: Servers) -> object:
    scheme = urlsplit(url).scheme
    has_tls = scheme in ('rediss', 'amqps') or (scheme == 'sentinel' and servers.sentinel_tls)
    return OF_CONNECTION if has_tls else None
