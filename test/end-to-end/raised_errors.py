"""Tasks whose exceptions lose their name or message when they are pickled."""

import threading
from urllib.error import HTTPError

from celery import Celery

app = Celery('raised_errors')


class Locked(Exception):
    def __init__(self):
        super().__init__('the row is locked')
        self.lock = threading.Lock()


class NotFound(Exception):
    """Its text is doubled when it is unpickled."""

    def __init__(self, name):
        super().__init__(f'no {name}')


@app.task(name='fail', bind=True)
def fail(self, kind, countdown=None):
    http = HTTPError('http://api.test/', 429, 'Too Many Requests', {}, None)
    error = {'http': http, 'locked': Locked(), 'doubled': NotFound('user')}[kind]
    raise error if countdown is None else self.retry(exc=error, countdown=countdown)
