"""Prints which queues the workers of a Celery app consume, for `kubectl arpeggio init --from` and `can-stop`.

It runs with the user, folder and variables of a user's own worker, and asks as `celery inspect active_queues` does. The
request is JSON on stdin. If it has a `program`, that runs instead.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import signal
import sys
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING, Any
from unittest.mock import patch

if TYPE_CHECKING:
    from celery import Celery

# The files with a container's memory limit and usage, and the line of its processes' memory: cgroup v2, then v1.
MEMORY_FILES = (('memory.max', 'memory.stat', 'anon'), ('memory/memory.limit_in_bytes', 'memory/memory.stat', 'rss'))


def number_in(path: str, label: str = '') -> int | None:
    try:
        with open(path) as file:
            found = re.search(rf'^{label}\s*(\d+)', file.read(), re.MULTILINE)
    except OSError:
        return None
    return int(found.group(1)) if found else None


def lacks_memory(pid: str, cgroup: str = '/sys/fs/cgroup') -> bool:
    """Whether a second copy of the app might exceed the container's limit, which would kill the worker too."""
    needed = (number_in(f'/proc/{pid}/status', 'RssAnon:') or 0) * 1024
    for limit_file, usage_file, label in MEMORY_FILES:
        limit = number_in(f'{cgroup}/{limit_file}')
        if limit is not None:
            return (number_in(f'{cgroup}/{usage_file}', label) or 0) + needed * 1.2 > limit
    return False


def queue_fields(queue: dict[str, Any]) -> dict[str, Any]:
    """The queue of a `Broadcast` has a random name in each worker, and `-Q` selects it by its alias."""
    is_broadcast = bool(queue.get('alias')) and queue['exchange']['type'] == 'fanout'
    return {'name': queue['alias'] if is_broadcast else queue['name'], 'isBroadcast': is_broadcast}


def queues_by_node(replies: list[dict[str, Any]]) -> dict[str, list[dict[str, Any]]]:
    """Workers without `-n` in one pod have the same name, and `celery inspect` would show only the last of them."""
    nodes: dict[str, list[dict[str, Any]]] = {}
    for reply in replies:
        for node, queues in reply.items():
            if isinstance(queues, list):
                known = nodes.setdefault(node, [])
                known.extend(fields for fields in map(queue_fields, queues) if fields not in known)
    return nodes


def ask(app: Celery) -> dict[str, Any]:
    """The fields of `QueueReport` in `cli/kubectl/init/from/running-workers.ts` that the workers know."""
    replies: list[dict[str, Any]] = []
    sizes: dict[str, int] = {}
    # Some brokers have no remote control. The caller then relies on the worker's command.
    with app.connection_for_read() as connection, contextlib.suppress(Exception):
        broker = connection.as_uri()
        connection.ensure_connection(max_retries=1)
        replies = app.control.broadcast('active_queues', reply=True, timeout=5, connection=connection) or []
        answers = app.control.inspect(timeout=5, limit=len(replies)).stats() if replies else {}
        for node, stats in answers.items():
            sizes[node] = stats.get('autoscaler', {}).get('max') or stats['pool']['max-concurrency']
    prefix = (app.conf.broker_transport_options or {}).get('global_keyprefix') or ''
    return {'broker': broker, 'keyPrefix': prefix, 'workers': queues_by_node(replies), 'concurrency': sizes}


def ask_app(name: str) -> dict[str, Any]:
    from celery.app.utils import find_app

    with patch('celery.worker.WorkController.__init__', side_effect=SystemExit('the app starts a worker on import')):
        app = find_app(name)
    configured = [queue_fields(queue.as_dict(recurse=True)) for queue in app.amqp.queues.consume_from.values()]
    urls = {'broker': app.conf.broker_url, 'results': app.conf.result_backend or ''}
    urls = {key: url for key, url in urls.items() if isinstance(url, str)}
    return {**ask(app), 'app': name, 'configured': configured, 'urls': urls}


def own_nodes(report: dict[str, Any], node: str) -> list[str]:
    """`node` is the worker's name, or only its `@HOST`."""
    return [each for each in report['workers'] if node in (each, '@' + each.partition('@')[2])]


def ask_modules(names: list[str], node: str) -> dict[str, Any] | None:
    """Asks through the first of these modules that has an app on whose broker the worker answers."""
    for name in dict.fromkeys(each for each in names if each.split('.')[0] not in ('celery', '__main__')):
        with contextlib.suppress(Exception, SystemExit):
            report = ask_app(name)
            if own_nodes(report, node):
                return report
    return None


def modules_of(words: list[str]) -> list[str]:
    """The modules in which the program with this command line may have its app. Importing them does not run it."""
    target = next(word for word in words[1:] if not word.startswith('-'))
    option = words[words.index(target) - 1]
    spec = find_spec(target) if option == '-m' else None
    path = Path(str(spec.origin) if spec else target)
    source = target if option == '-c' else path.read_text()
    is_importable = option != '-c' and (path.stem == '__init__' or '__main__' in source)
    names = [target if spec else path.stem] if is_importable else []
    for settings in re.findall(r'DJANGO_SETTINGS_MODULE\W+([\w.]+)', source):
        names.append(os.environ.setdefault('DJANGO_SETTINGS_MODULE', settings))
    names += re.findall(r'(?:^|;) *(?:from|import) +(\w[\w.]*)', source, re.MULTILINE)
    return [each for name in names for each in (name, name.split('.')[0])]


def ask_broker(url: str, prefix: str, node: str) -> dict[str, Any] | None:
    """Asks a worker without its app, and looks for that app in the packages of the worker's tasks."""
    from celery import Celery

    with patch.dict(os.environ, CELERY_BROKER_URL=url):  # This variable wins over any setting.
        client = Celery(set_as_current=False)
        client.conf.broker_transport_options = {'global_keyprefix': prefix}
        report = ask(client)
        nodes = own_nodes(report, node)[:1]
        if not nodes:
            return None
        settings = (client.control.inspect(nodes, timeout=5).conf() or {}).get(nodes[0], {})
    packages = sorted(module.split('.')[0] for module in settings.get('include', []))
    return ask_modules(packages, node) or {**report, 'urls': {'broker': url}}


def describe(request: dict[str, Any]) -> dict[str, Any]:
    if 'app' in request and request['isExact']:
        return ask_app(request['app'])
    report = None
    with contextlib.suppress(Exception):  # A title may hide the program.
        report = ask_modules([request['app']] if 'app' in request else modules_of(request['words']), request['node'])
    for each in request['brokers']:
        report = report or ask_broker(each['broker'], each['keyPrefix'], request['node'])
    if not report:
        raise SystemExit('its app could not be loaded, and it answers on no broker of its variables or the connection')
    return report


def main() -> None:
    signal.alarm(150)  # Ending kubectl exec does not end this process.
    request = json.load(sys.stdin)
    if lacks_memory(request['pid']):
        raise SystemExit('the container has too little free memory to load the app a second time')
    os.environ.update(request['variables'])
    if 'program' in request:
        os.execv(sys.executable, [sys.executable, '-B', '-c', *request['program']])
    out = os.fdopen(os.dup(1), 'w')  # The app may redirect its output.
    print('\n' + request['mark'] + json.dumps(describe(request)), file=out, flush=True)
    os._exit(0)  # Threads of the app would keep this process alive.


if __name__ == '__main__':
    main()
