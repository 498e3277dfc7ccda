"""An app with each kind of exchange. Run as a program, it describes itself or sends its tasks and prints their runs."""

import json
import os
import sys
import time
from collections import Counter
from pathlib import Path

from celery import Celery
from celery.exceptions import Reject
from kombu import Exchange, Queue

# All sides of the comparison share one virtual host, which is the only one that a reset leaves.
SIDE, JOURNAL = os.environ['EXCHANGE_SIDE'], Path(os.environ['EXCHANGE_JOURNAL'])
DIRECT, TOPIC, FANOUT = (Exchange(f'{SIDE}.{kind}', kind) for kind in ('direct', 'topic', 'fanout'))
DEAD = Exchange(f'{SIDE}.dead', 'fanout')
# The exchange and the routing key of each kind's tasks, and how many runs one of them has.
ROUTES = {
    'direct': (DIRECT, 'mail', 1),
    'topic': (TOPIC, 'image.large', 2),
    'fanout': (FANOUT, 'any', 2),
    'dead-letter': (DIRECT, 'risky', 2),
}
TASKS_OF_EACH_KIND = 2

app = Celery('exchanges', broker=os.environ['EXCHANGE_BROKER'])
app.conf.update(
    broker_transport_options={'confirm_publish': True},
    control_exchange=SIDE,
    task_default_queue=f'{SIDE}-mail',
    task_queues=[
        Queue(f'{SIDE}-mail', DIRECT, 'mail'),
        Queue(f'{SIDE}-images', TOPIC, 'image.*'),
        Queue(f'{SIDE}-large', TOPIC, '*.large'),
        Queue(f'{SIDE}-billing', FANOUT),
        Queue(f'{SIDE}-audit', FANOUT),
        Queue(f'{SIDE}-risky', DIRECT, 'risky', queue_arguments={'x-dead-letter-exchange': DEAD.name}),
        Queue(f'{SIDE}-dead', DEAD),
    ],
)


@app.task(name='note', bind=True, acks_late=True, ignore_result=True)
def note(self, kind):
    with JOURNAL.open('a') as journal:
        journal.write(kind + '\n')
    # While the only slot is taken for over a second, a pool requeues the other messages.
    time.sleep(1.2 if kind == 'fanout' else 0)
    if kind == 'dead-letter' and self.request.delivery_info['exchange'] != DEAD.name:
        raise Reject(requeue=False)


def count_runs(channel):
    """A dead letter counts as a run: `celery worker` serves its queue, and the pool of `init` does not."""
    runs = Counter(JOURNAL.read_text().split())
    runs['dead-letter'] += channel.queue_declare(f'{SIDE}-dead', passive=True).message_count
    return runs


def send_and_count():
    """Like most publishers, this one declares its exchanges and knows no queue."""
    JOURNAL.write_text('')
    with app.connection() as connection:
        channel = connection.default_channel
        channel.queue_purge(f'{SIDE}-dead')
        for kind, (exchange, key, _) in ROUTES.items():
            for _ in range(TASKS_OF_EACH_KIND):
                note.apply_async([kind], exchange=exchange, routing_key=key, declare=[exchange])
        expected = Counter({kind: runs * TASKS_OF_EACH_KIND for kind, (_, _, runs) in ROUTES.items()})
        end = time.monotonic() + 150
        while expected - count_runs(channel) and time.monotonic() < end:
            time.sleep(0.3)
        return count_runs(channel)


if __name__ == '__main__':
    from arpeggio_launcher.app_reports.app_description import describe

    output = {**describe(app), 'needsHome': False} if sys.argv[1] == 'describe' else send_and_count()
    print(json.dumps(output, default=str))
