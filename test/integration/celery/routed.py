"""An app whose routes only its own router can tell. Each task returns the queue from which it came."""

import os
import re

from celery import Celery, group

app = Celery('routed')


def by_name(name, args, kwargs, options, task=None, **_):
    if name == 'by_size' and args[0] > 100:
        return {'queue': 'heavy'}
    return {'queue': os.environ.get('FUNCTION_QUEUE', 'heavy')} if name == 'by_function' else None


app.conf.task_routes = [by_name, {re.compile(r'by_(pattern|regex)'): {'queue': 'heavy'}}]


def add_task(name, **options):
    @app.task(name=name, bind=True, **options)
    def came_from(self, *_):
        return self.request.delivery_info['routing_key']


for name in ('plain', 'by_function', 'by_pattern', 'by_size'):
    add_task(name)
add_task('by_decorator', queue='heavy')
add_task('receipt', queue='mail')


def send(*names):
    return app.send_task('arpeggio.run', [group(app.signature(name, (1,)) for name in names)], queue='workflows').id
