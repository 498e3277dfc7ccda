"""Reads the broker and the result store from the connection Secret, with their TLS and Sentinel options.

It provides the URLs and options that Celery needs, and creates the launcher's own Redis clients.
"""

from __future__ import annotations

import re
import ssl
from typing import Any, Mapping
from urllib.parse import SplitResult, unquote, urlencode, urlsplit

from redis import VERSION, Redis
from redis.sentinel import Sentinel

from arpeggio_celery.direct_rule import broker_prefix
from arpeggio_celery.redis_deadlines import add_deadlines

from ..pod import Pod
from .certificate_rules import TrustedAuthorities
from .plain_url import escaped_url, plain_url
from .untraced_redis import UntracedRedis

TIMEOUTS = {'socket_timeout': 5, 'socket_connect_timeout': 5}
# Unlike Celery, redis-py 3 leaves the percent escapes in a URL's password unless it is told to decode them.
URL_OPTIONS: dict[str, Any] = {**TIMEOUTS, 'decode_components': True} if VERSION < (4,) else TIMEOUTS


class Servers:
    def __init__(self, pod: Pod, env: Mapping[str, str]) -> None:
        self._pod = pod
        ca_file = pod.ca_file()
        # Before its release 6, redis-py checks the host name only if it is told to.
        self.trust: dict[str, Any] = {'ssl_cert_reqs': 'required', 'ssl_check_hostname': True}
        if ca_file:
            self.trust['ssl_ca_certs'] = ca_file
        self.sentinel_tls = pod.secret('sentinelTls').strip()
        # The Secret comes first, because the entrypoint of an image may have set these variables.
        self.broker_url = self._for_celery(pod.secret('broker') or env.get('CELERY_BROKER_URL') or '')
        self.results_url = self._for_celery(pod.secret('results') or env.get('CELERY_RESULT_BACKEND') or '')
        self.is_rabbitmq = self.broker_url.lower().startswith('amqp')
        self.rabbitmq_trust = _rabbitmq_trust(ca_file) if self.broker_url.lower().startswith('amqps') else {}
        # Transport options of Celery. They are empty unless the URL names Sentinels.
        self.broker_sentinels = self._sentinel_options(self.broker_url, 'masterName')
        self.results_sentinels = self._sentinel_options(self.results_url, 'resultMasterName', 'masterName')
        self.results_prefix = pod.secret('resultKeyPrefix')
        self.broker_prefix = self._prefix_on_rabbitmq() if self.is_rabbitmq else pod.secret('keyPrefix')

    def variables(self) -> dict[str, str]:
        """Celery gets the URLs from the environment alone, so that no password is in the list of processes."""
        broker = dict.fromkeys(
            ['CELERY_BROKER_URL', 'CELERY_BROKER_READ_URL', 'CELERY_BROKER_WRITE_URL'], self.broker_url
        )
        return broker if self._pod.keeps_result_store else {**broker, 'CELERY_RESULT_BACKEND': self.results_url}

    def is_one_redis(self) -> bool:
        """Whether the broker and the results have the same server and account, whatever their databases."""
        broker, results = (re.sub(r'/\d*(?=[;?]|$)', '', url) for url in (self.broker_url, self.results_url))
        return broker == results and self.broker_sentinels == self.results_sentinels

    def connect_to_in_flight_store(self) -> Redis:
        """Connects to the Redis with the in-flight record: the broker if that is a Redis, otherwise the
        results Redis.
        """
        return self.connect_to_results() if self.is_rabbitmq else self._connect(self.broker_url, self.broker_sentinels)

    def connect_to_results(self) -> Redis:
        client = self._connect(self.results_url, self.results_sentinels)
        client.connection_pool.arpeggio_is_ours = True  # See `FullRedis.get_connection`.
        return client

    def _for_celery(self, url: str) -> str:
        url = url.strip()
        if _names_sentinels(url):
            # Celery takes account and database from any of the URLs.
            addresses = split_urls(url)
            account, at, _ = addresses[0].netloc.rpartition('@')
            db = addresses[0].path.strip('/') or '0'
            return ';'.join(
                f'sentinel://{account}{at}{address.netloc.rpartition("@")[2]}/{db}' for address in addresses
            )
        url = plain_url(url)
        return url + '?' + urlencode(self.trust) if url.lower().startswith('rediss://') else url

    def _sentinel_options(self, url: str, *name_keys: str) -> dict[str, Any]:
        master = next(filter(None, map(self._pod.secret, name_keys)), None)
        if master is None or not _names_sentinels(url):
            return {}
        account = {'username': self._pod.secret('sentinelUsername'), 'password': self._pod.secret('sentinelPassword')}
        options: dict[str, Any] = {**TIMEOUTS, **{key: value for key, value in account.items() if value}}
        if self.sentinel_tls == 'all':
            options.update(self.trust, ssl=True)
        return {'master_name': master.strip(), 'sentinel_kwargs': options}

    def _connect(self, url: str, sentinels: Mapping[str, Any]) -> Redis:
        is_managed = _names_sentinels(url)
        client = self._master_of(url, sentinels) if is_managed else UntracedRedis.from_url(url, **URL_OPTIONS)
        add_deadlines(client.connection_pool)
        return client

    def _master_of(self, url: str, sentinels: Mapping[str, Any]) -> Redis:
        addresses = split_urls(url)
        return Sentinel(
            [(address.hostname, address.port or 26379) for address in addresses],
            sentinel_kwargs=sentinels['sentinel_kwargs'],
            db=int(addresses[0].path.strip('/')),
            username=unquote(addresses[0].username or '') or None,
            password=unquote(addresses[0].password or '') or None,
            **TIMEOUTS,
            **({**self.trust, 'ssl': True} if self.sentinel_tls else {}),
        ).master_for(sentinels['master_name'], redis_class=UntracedRedis)

    def _prefix_on_rabbitmq(self) -> str:
        return broker_prefix(self.results_prefix, unquote(urlsplit(self.broker_url).path[1:]) or '/')


def split_urls(url: str) -> list[SplitResult]:
    return [urlsplit(escaped_url(each.strip())) for each in url.split(';') if each.strip()]


def _rabbitmq_trust(ca_file: str | None) -> dict[str, Any]:
    """py-amqp checks the host name only with `server_hostname`. For None, kombu takes that of the URL."""
    authorities = ca_file and TrustedAuthorities(ca_file)
    return {'cert_reqs': ssl.CERT_REQUIRED, 'server_hostname': None, 'ca_certs': authorities}


def _names_sentinels(url: str) -> bool:
    return url.lower().startswith('sentinel://')
