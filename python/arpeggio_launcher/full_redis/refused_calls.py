"""Wraps redis-py to catch the OOM errors of a Redis at `maxmemory`, and can repeat the rejected call within a script.

A call for which `policy.py` has no handler gets the error. Redis has executed nothing of a rejected command, script or
transaction, so repeating it is safe. A pipeline without MULTI is never repeated.
"""

from __future__ import annotations

import re
from typing import Any, Callable, Dict, List, NamedTuple, Optional, Sequence, Tuple

from redis import ConnectionPool, Redis
from redis.client import Pipeline
from redis.exceptions import ResponseError

from ..connections.untraced_redis import UntracedRedis
from ..shared_with_operator import FULL_REDIS_PATTERN, RUN_COMMANDS_LUA

# See `io/redis/bounded-writes.lua` and `io/redis/reserve.lua`.
BOUNDED, RESERVE = 'Bounded', 'Reserve'
# See `io/redis/run-commands.lua`.
APP_BOUNDED, APP_RESERVE = 'AppBounded', 'AppReserve'
SCRIPT_COMMANDS = ('EVAL', 'EVALSHA')

# The arguments of a command, and the options with which redis-py parses its reply.
Command = Tuple[Sequence[Any], Dict[str, Any]]


class RefusedCall(NamedTuple):
    client: Redis
    commands: Sequence[Command]
    error: ResponseError

    def names(self) -> list[str]:
        return [args[0] for args, _ in self.commands]


# Returns the replies, or raises.
Handler = Callable[[RefusedCall], List[Any]]
FindHandler = Callable[[RefusedCall], Optional[Handler]]


def is_redis_full(error: BaseException) -> bool:
    """Releases of redis-py differ in the class of this error, and servers in its text."""
    return isinstance(error, ResponseError) and re.search(FULL_REDIS_PATTERN, str(error)) is not None


def handle_refusals(pool: ConnectionPool, handler: Handler) -> None:
    pool.arpeggio_on_full = handler
    pool.arpeggio_scripts = {}


def remember_script(register: Callable[..., Any], client: Redis, source: Any) -> Any:
    """Remembers the source of each script, because a rejected EVALSHA has only the digest."""
    script = register(client, source)
    if isinstance(source, str) and hasattr(client.connection_pool, 'arpeggio_scripts'):
        client.connection_pool.arpeggio_scripts[script.sha] = source
    return script


def execute_command(find: FindHandler, execute: Callable[..., Any], client: Redis, *args: Any, **options: Any) -> Any:
    try:
        return execute(client, *args, **options)
    except ResponseError as error:
        call = RefusedCall(client, [(args, options)], error)
        handler = _handler_of(call, find)
        if handler is None:
            raise
    return _raise_first_error(handler(call))[0]


def execute_transaction(
    find: FindHandler, execute: Callable[..., Any], pipe: Pipeline, *args: Any, **kwargs: Any
) -> Any:
    # redis-py forgets both when the call ends. A script cannot keep the promise of WATCH.
    commands, is_repeatable = pipe.command_stack, pipe.transaction and not pipe.watching
    try:
        return execute(pipe, *args, **kwargs)
    except ResponseError as error:
        call = RefusedCall(pipe, commands, error)
        handler = _handler_of(call, find) if is_repeatable else None
        if handler is None:
            raise
    raises_on_error = args[0] if args else kwargs.get('raise_on_error', True)
    return _raise_first_error(handler(call)) if raises_on_error else handler(call)


def run_in_script(client: Redis, commands: Sequence[Command], mode: str, own_key: str) -> list[Any]:
    """Returns the replies as redis-py would. `own_key` is any key that the account may use."""
    functions = ''
    arguments: list[Any] = [mode, own_key]
    for at, (args, _) in enumerate(commands):
        if args[0] in SCRIPT_COMMANDS:
            functions += f"scripts['{at}'] = function(KEYS, ARGV)\n{_source_of(client, args)}\nend\n"
            args = ('EVALSHA', at, *args[2:])
        arguments += [len(args), *args]
    # A plain client adds no prefix a second time, and its pipeline does not lead back here.
    with UntracedRedis(connection_pool=client.connection_pool).pipeline(transaction=False) as pipe:
        pipe.eval('local scripts = {}\n' + functions + RUN_COMMANDS_LUA, 0, *arguments)
        (replies,) = pipe.execute(raise_on_error=False)
    if isinstance(replies, Exception):
        raise replies
    return [_parse(client, command, reply) for command, reply in zip(commands, replies)]


def write_bounded(client: Redis, *commands: Sequence[Any]) -> list[Any]:
    """Writes even to a full Redis. For the start of a worker, before redis-py is patched."""
    return run_in_script(client, [(args, {}) for args in commands], BOUNDED, commands[0][1])


def _handler_of(call: RefusedCall, find: FindHandler) -> Handler | None:
    handler = find(call) if is_redis_full(call.error) else None
    if handler is None:
        return None
    sources = [_source_of(call.client, args) for args, _ in call.commands if args[0] in SCRIPT_COMMANDS]
    return handler if all(isinstance(each, str) and not each.startswith('#!') for each in sources) else None


def _raise_first_error(replies: list[Any]) -> list[Any]:
    for reply in replies:
        if isinstance(reply, ResponseError):
            raise reply
    return replies


def _source_of(client: Redis, args: Sequence[Any]) -> object:
    return args[1] if args[0] == 'EVAL' else client.connection_pool.arpeggio_scripts.get(args[1])


def _parse(client: Redis, command: Command, reply: Any) -> Any:
    (name, *_), options = command
    if isinstance(reply, ResponseError):
        return reply
    if name == 'HGETALL':  # A script returns a list, also to a client that speaks RESP3 and expects a map.
        return dict(zip(reply[::2], reply[1::2]))
    callback = client.response_callbacks.get(name)
    return callback(reply, **{key: value for key, value in options.items() if key != 'keys'}) if callback else reply
