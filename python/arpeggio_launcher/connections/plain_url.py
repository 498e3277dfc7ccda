"""Normalizes a Redis or AMQP URL, so that URLs that mean the same to the operator
(`core/connection/`) do so to Celery.
"""

from __future__ import annotations

from urllib.parse import parse_qsl, urlencode, urlsplit


def plain_url(url: str) -> str:
    """Leaves out the `ssl_` options: the operator accepts only those that say what the launcher sets anyway."""
    scheme, netloc, path, query, _ = urlsplit(url)
    if scheme in ('pyamqp', 'librabbitmq'):
        scheme = 'amqp'
    if scheme in ('redis', 'rediss') and path:
        path = '/' + (path.strip('/') or '0')
    elif scheme not in ('redis', 'rediss', 'amqp', 'amqps'):
        return url
    options = urlencode([(name, value) for name, value in parse_qsl(query) if not name.startswith('ssl_')])
    return f'{scheme}://{netloc}{path}' + (f'?{options}' if options else '')
