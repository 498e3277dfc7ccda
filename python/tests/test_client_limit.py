from types import SimpleNamespace
from unittest.mock import Mock

import pytest
import redis

from arpeggio_launcher.full_redis.policy import FullRedis


class RefusedConnection(redis.Connection):
    def connect(self):
        if not self._sock:
            raise redis.ConnectionError('max number of clients reached')

    def can_read(self, *_, **__):
        return False


def test_the_heartbeat_gets_an_already_open_connection_after_redis_has_refused_a_new_one():
    pool = redis.ConnectionPool(RefusedConnection)
    client = SimpleNamespace(connection_pool=pool)
    servers = Mock(broker_url='redis://', broker_prefix='', results_prefix='', connect_to_results=lambda: client)
    full = FullRedis(servers, client, '', 'prefork')
    opened = pool.make_connection()
    opened._sock = Mock()
    pool._available_connections += [opened, pool.make_connection()]
    with pytest.raises(redis.ConnectionError):
        full.get_connection(redis.ConnectionPool.get_connection, pool)
    assert full.get_connection(redis.ConnectionPool.get_connection, pool) is opened
