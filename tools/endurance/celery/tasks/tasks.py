"""The tasks of the Celery pools. Each writes into a common file when it begins and when it ends."""
import os
import time

from celery import Celery, chain, group

app = Celery("tasks")
# A chain or chord waits for its next message in the queue that its sender named.
app.conf.update(task_default_queue="python", result_expires=3600)
journal = os.open(os.environ["ENDURANCE_JOURNAL"], os.O_WRONLY | os.O_APPEND | os.O_CREAT)


def note(what, key):
    start = os.environ.get("ENDURANCE_START", "-")
    os.write(journal, f"{what} {key} {start} {int(time.time() * 1000)}\n".encode())


def run(given, key, hold):
    # The members of a map share a key, and get their number as an argument.
    key = f"{key}{given[-1]}" if key.endswith("/") else key
    note("began", key)
    time.sleep(hold / 1000)
    note("ended", key)
    return key


@app.task(name="work")
def work(*given, key, hold=0):
    return run(given, key, hold)


@app.task(name="gather")
def gather(keys, *, key, hold=0):
    run([], key, hold)
    return len(set(map(str, keys)))


@app.task(name="insist", bind=True, max_retries=None)
def insist(self, *given, key, hold, retryAfterMs):
    retries = self.request.retries
    run([], f"{key}~{retries}" if retries else key, hold)
    if retries < len(retryAfterMs):
        raise self.retry(countdown=retryAfterMs[retries] / 1000)
    return key


@app.task(name="delegate", bind=True)
def delegate(self, *given, key, hold, replacement):
    run([], key, hold)
    canvas = chain if replacement["kind"] == "chain" else group
    return self.replace(canvas(*map(signature, replacement["steps"])))


def signature(step):
    kwargs = dict(step)
    task, queue, countdown_ms = kwargs.pop("task"), kwargs.pop("queue"), kwargs.pop("countdownMs", None)
    options = {"countdown": countdown_ms / 1000} if countdown_ms else {}
    return app.tasks[task].s(**kwargs).set(queue=queue, **options)
