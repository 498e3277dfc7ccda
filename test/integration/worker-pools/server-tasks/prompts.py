"""Tasks that send their prompt to the server at SERVER_PORT."""

import os
import urllib.request

from celery import Celery, signals

app = Celery('prompts')
client = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def ask(prompt):
    return client.open(f'http://127.0.0.1:{os.environ["SERVER_PORT"]}/{prompt}').read().decode()


@app.task(name='ask')
def ask_once(prompt):
    return ask(prompt)


@app.task(name='ask_early', acks_late=False)
def ask_early(prompt):
    return ask(prompt)


@app.task(name='ask_retrying', bind=True, autoretry_for=[Exception], default_retry_delay=0)
def ask_retrying(self, prompt):
    return f'{ask(prompt)} after {self.request.retries} retries'


@signals.task_failure.connect
def note_failure(args, **_):
    print(f'task_failure for {args[0]}.', flush=True)
