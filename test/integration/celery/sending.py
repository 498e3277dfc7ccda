"""Tasks that make their worker send others. The first of each canvas ends when the file GATE exists."""

import os
import time
from pathlib import Path

from celery import Celery, Task
from celery.exceptions import Reject
from celery.worker import state
from kombu import Exchange, Queue

app = Celery('sending')
app.conf.task_queues = [Queue('celery'), Queue('routed', Exchange('topics', type='topic'), 'routed.#')]
app.conf.task_send_sent_event = True


def wait_at_gate(name: str) -> None:
    gate = Path(os.environ['GATE'])
    gate.with_name(name).touch()
    while not gate.exists():
        time.sleep(0.02)


@app.task(name='first step')
def first(name: str) -> int:
    wait_at_gate(name)
    return 1


@app.task(name='again', bind=True)
def again(self: Task) -> str:
    if self.request.retries:
        return 'retried'
    wait_at_gate('retry')
    raise self.retry(countdown=0)


@app.task(name='wrap')
def wrap(value: object) -> object:
    return [value]


returns: list = []


@app.task(name='hand back', bind=True)
def hand_back(self: Task, times: int, as_launcher: bool) -> str:
    if returns.count(self.request.id) < times:
        returns.append(self.request.id)
        if as_launcher:  # The launcher marks a message so when it has no free slot for it.
            state.requests[self.request.id].message.is_unbegun = True
        raise Reject(requeue=True)
    return 'redelivered' if self.request.delivery_info['redelivered'] else 'new'
