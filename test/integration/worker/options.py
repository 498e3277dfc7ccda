"""The tasks of options-tasks.ts with the same options, in Celery. Each notes its runs in a file."""

import json
import os
import sys
import time

from celery import Celery
from celery.exceptions import Ignore, Reject

sys.path.append(os.path.join(os.path.dirname(__file__), "..", "celery"))
import retries_in_turn  # noqa: E402, F401

app = Celery("options")


def note(self, folder):
    with open(os.path.join(folder, self.request.id), "a") as file:
        priority = self.request.delivery_info.get("priority")
        file.write(json.dumps({"at": time.time(), "priority": priority}) + "\n")
    return self.request.retries


class Refused(ConnectionError):
    pass


errors = {"Refused": Refused, "ValueError": ValueError, "KeyError": KeyError, "Ignore": Ignore, "Reject": Reject}


def failing(name, **options):
    """A task that raises an error in its first runs."""

    @app.task(bind=True, name=name, **options)
    def fails(self, folder, error="ValueError", times=99):
        if note(self, folder) < times:
            raise errors[error]("no")
        return "at last"


failing("plain", default_retry_delay=0)
failing("auto", autoretry_for=(ConnectionError, ValueError), max_retries=2, default_retry_delay=0)
failing("all", autoretry_for=(Exception,), dont_autoretry_for=(KeyError,), max_retries=1, default_retry_delay=0)
failing("endless", autoretry_for=(Exception,), max_retries=None, default_retry_delay=0)
failing("delayed", autoretry_for=(Exception,), max_retries=1, default_retry_delay=2)
failing("backoff", autoretry_for=(Exception,), max_retries=3, retry_backoff=True, retry_backoff_max=2, retry_jitter=False)
failing("jitter", autoretry_for=(Exception,), max_retries=2, retry_backoff=2)
failing("ignoring", ignore_result=True)


@app.task(bind=True, name="hard", time_limit=1)
def hard(self, folder):
    note(self, folder)
    time.sleep(60)


@app.task(bind=True, name="soft", soft_time_limit=1, time_limit=50)
def soft(self, folder):
    note(self, folder)
    time.sleep(60)


@app.task(bind=True, name="soft_retried", soft_time_limit=1, autoretry_for=(Exception,), max_retries=1, default_retry_delay=0)
def soft_retried(self, folder):
    note(self, folder)
    time.sleep(60)


@app.task(bind=True, name="patient", priority=6)
def patient(self, folder):
    note(self, folder)


@app.task(bind=True, name="limited", rate_limit="2/s")
def limited(self, folder):
    note(self, folder)
