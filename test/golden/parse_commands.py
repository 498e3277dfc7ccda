"""Runs Celery's command line for each case on stdin until it would create the worker, and prints what that gets."""

import json
import os
import sys
import types

from celery import Celery
from celery.bin.celery import celery


class Parsed(BaseException):
    pass


def app_named(name):
    app = Celery(name)

    def stop(**options):
        configured = app.conf.worker_concurrency and int(app.conf.worker_concurrency)
        raise Parsed(
            {
                'app': name,
                'queues': [each for each in options['queues'] or [] if each] or None,
                'excludedQueues': options['exclude_queues'] or [],
                'concurrency': (options['autoscale'] or [options['concurrency'] or configured])[0],
                'prefetch': options['prefetch_multiplier'],
                'pool': options['pool'].__module__.rsplit('.', 1)[-1].replace('thread', 'threads'),
                'maxTasksPerChild': options['max_tasks_per_child'],
                'maxKibibytesPerChild': options['max_memory_per_child'],
                'hasBeat': bool(options['beat']),
                'broker': app.conf.broker_url,
                'results': app.conf.result_backend,
            }
        )

    app.__dict__['Worker'] = stop
    sys.modules[name] = types.ModuleType(name)
    sys.modules[name].app = app


def parse(words, variables):
    os.environ.clear()
    os.environ.update(variables)
    app_named('shop')
    app_named('blog')
    try:
        celery.main(words, auto_envvar_prefix='CELERY', standalone_mode=False)
    except Parsed as parsed:
        return parsed.args[0]


print(json.dumps([parse(**case) for case in json.load(sys.stdin)]))
