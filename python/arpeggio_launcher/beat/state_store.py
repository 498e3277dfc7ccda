"""The state that all beat pods of one app share in Redis: a lease, a cursor for each entry, and an outbox for RabbitMQ.

A pod cannot write while another holds the lease, and one script moves a cursor and stores its messages atomically.
`sender.py` calls it, and `io/brokers/redis/redis-operator-broker.ts` reads the lease and the cursors.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple, Sequence

from redis import Redis

from ..pod import Pod
from ..shared_with_operator import BEAT_KEY, ORPHANED_SECONDS

if TYPE_CHECKING:
    from typing import Literal

LEASE_SECONDS = 10

# The lease names a pod and not a process, so a container that starts again does not wait for its own lease.
SCRIPT = """
local lease, cursors, outbox = KEYS[1], KEYS[2], KEYS[3]
local operation, uid = ARGV[1], ARGV[2]
local function renew()
  -- Under a volatile-* policy, an expiry would let Redis evict these keys.
  local info = redis.pcall('INFO', 'memory')
  local mayEvict = type(info) ~= 'string' or string.find(info, 'maxmemory_policy:volatile', 1, true)
  for _, key in ipairs({cursors, outbox}) do
    if mayEvict then redis.call('PERSIST', key) else redis.call('EXPIRE', key, ORPHANED_SECONDS) end
  end
end
local holder = redis.call('HGET', lease, 'uid')
if holder and holder ~= uid then return 'Other' end
if operation == 'hold' then
  redis.call('HSET', lease, 'uid', uid, 'pod', ARGV[3], 'pool', ARGV[4], 'trouble', ARGV[5])
  redis.call('PEXPIRE', lease, ARGV[6])
  renew()
  return holder and 'Held' or 'Taken'
elseif operation == 'release' then
  redis.call('DEL', lease)
elseif operation == 'sent' then
  if redis.call('HGET', outbox, ARGV[3]) == ARGV[4] then redis.call('HDEL', outbox, ARGV[3]) end
elseif operation == 'move' then
  local name, before, after, messages = ARGV[3], ARGV[4], ARGV[5], ARGV[6]
  local stored = redis.call('HGET', cursors, name) or ''
  if stored == after then return 'Done' end
  if stored ~= before and stored ~= '' then return 'Other' end
  -- A script that fails keeps its earlier writes, so a key of the wrong type must fail first.
  for i = 4, #KEYS do redis.call('LLEN', KEYS[i]) end
  if after == '' then redis.call('HDEL', cursors, name) else redis.call('HSET', cursors, name, after) end
  if messages ~= '' then redis.call('HSET', outbox, name, messages) end
  for i = 4, #KEYS do redis.call('LPUSH', KEYS[i], ARGV[i + 3]) end
  renew()
end
return 'Done'
""".replace('ORPHANED_SECONDS', str(ORPHANED_SECONDS))


class MessageBatch(NamedTuple):
    """The messages of one run, encoded for the script that stores them together with the cursor."""

    # With Redis as broker: the key of each list, and the text for it.
    pushes: Sequence[tuple[str, str]] = ()
    # With RabbitMQ: the text for the outbox.
    outbox: str = ''


EMPTY_BATCH = MessageBatch()


class Superseded(Exception):
    """Another pod has the lease, or has moved a cursor. Nothing was written."""


class StateStore:
    """Methods raise `REDIS_ERRORS`, and may be repeated afterwards."""

    def __init__(self, client: Redis, prefix: str, pod: Pod, app_name: str) -> None:
        self._client = client
        self._pod = pod
        # The keys name the app and not the pool: two pools with one app must not both send its schedule.
        self._keys = {part: f'{prefix}{BEAT_KEY}{app_name}:{part}' for part in ('lease', 'cursors', 'outbox')}
        self._script = client.register_script(SCRIPT)

    def hold(self, problem: str) -> bool:
        """Renews the lease. True if it was free, so that another pod may have sent since. Raises `Superseded`."""
        milliseconds = int((self._pod.options.get('beatLeaseSeconds') or LEASE_SECONDS) * 1000)
        return self._call('hold', [self._pod.name, self._pod.worker_pool, problem, milliseconds]) == 'Taken'

    def release(self) -> None:
        self._call('release', [])

    def read(self, part: Literal['cursors', 'outbox']) -> dict[str, str]:
        """The texts by the name of their entry."""
        return {name.decode(): text.decode() for name, text in self._client.hscan_iter(self._keys[part], count=1000)}

    def move(self, name: str, before: str, after: str, batch: MessageBatch) -> None:
        """Replaces a cursor and stores the messages, all or nothing. '' is no cursor. Raises `Superseded`."""
        texts = [text for _, text in batch.pushes]
        self._call('move', [name, before, after, batch.outbox, *texts], [key for key, _ in batch.pushes])

    def mark_sent(self, name: str, text: str) -> None:
        self._call('sent', [name, text])

    def reconnect(self) -> None:
        """After a fail-over, an open connection may still lead to the former primary."""
        self._client.connection_pool.disconnect()

    def _call(self, operation: str, args: Sequence[str | int], lists: Sequence[str] = ()) -> str:
        reply: str = self._script(keys=[*self._keys.values(), *lists], args=[operation, self._pod.uid, *args]).decode()
        if reply == 'Other':
            raise Superseded
        return reply
