import multiprocessing
from concurrent.futures import ThreadPoolExecutor

import redis

from arpeggio_launcher.connections.pools import replace_inherited_locks
from arpeggio_launcher.replacing import replace_all, wrap


class OfflineConnection(redis.Connection):
    def connect(self):
        pass

    def can_read(self, *_, **__):
        return False


def test_a_forked_child_can_use_a_redis_connection_pool_whose_locks_another_thread_held_at_the_fork(request):
    request.addfinalizer(replace_all([wrap('redis.connection:ConnectionPool.reset', replace_inherited_locks)]))
    pool = redis.ConnectionPool(OfflineConnection)
    child = multiprocessing.get_context('fork').Process(target=lambda: pool.release(pool.get_connection()))
    with ThreadPoolExecutor(1) as other_thread:
        for lock in (pool._lock, pool._event_dispatcher._lock):
            other_thread.submit(lock.acquire).result()
    child.start()
    request.addfinalizer(child.kill)
    child.join(30)
    assert child.exitcode == 0
