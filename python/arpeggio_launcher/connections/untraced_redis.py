"""The launcher's own Redis client. Monitoring agents would show each of its calls, such as a lease's, as a trace.

They wrap three methods of redis-py, before or after the launcher starts, and not all keep a reference to the original.
So these classes take those methods from a private copy of the module.
"""

from __future__ import annotations

from importlib.machinery import PathFinder
from importlib.util import module_from_spec
from typing import Any

import redis
from redis.client import Pipeline, Redis

_spec: Any = PathFinder.find_spec('redis.client', redis.__path__)
_original = module_from_spec(_spec)
_spec.loader.exec_module(_original)


class UntracedPipeline(Pipeline):
    execute = _original.Pipeline.execute
    immediate_execute_command = _original.Pipeline.immediate_execute_command


class UntracedRedis(Redis):
    execute_command = _original.Redis.execute_command

    def pipeline(self, transaction: bool = True, shard_hint: object = None) -> Pipeline:
        return UntracedPipeline(self.connection_pool, self.response_callbacks, transaction, shard_hint)
