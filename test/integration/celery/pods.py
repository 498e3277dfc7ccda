"""An app that names another broker and result store, and tasks that show what became of a worker."""
import ctypes
import json
import os
import signal
import time

import greeted  # noqa: F401
import redis
from celery import Celery
from kombu import Exchange, Queue

app = Celery("pods", broker="redis://127.0.0.1:1/0", backend="redis://127.0.0.1:1/0")
app.conf.update(broker_read_url="redis://127.0.0.1:1/0")
media = Exchange("media", type="topic")
app.conf.task_queues = [Queue("images", media, "image.#"), Queue("videos", media, "video.*")]
if "AUTO_DELETE" in os.environ:
    app.conf.task_queues.append(Queue(os.environ["AUTO_DELETE"], auto_delete=True))
app.conf.update(json.loads(os.environ.get("OWN_SETTINGS", "{}")))
notes = redis.Redis.from_url(os.environ["CELERY_RESULT_BACKEND"])


@app.task(name="add")
def add(a, b):
    return a + b


def is_open(name):
    try:
        return notes.exists("open:" + name, "open") > 0
    except redis.ConnectionError:
        return False  # Some tests break all connections.


@app.task(name="wait")
def wait(name):
    """Runs until somebody opens the gate."""
    notes.rpush("begun", name)
    pause = 0.02
    while not is_open(name):
        time.sleep(pause)
        pause = min(0.25, pause * 1.05)  # Some gates stay closed for minutes.
    return name


@app.task(name="wait early", acks_late=False)
def wait_early(name):
    return wait(name)


@app.task(name="hand over", bind=True)
def hand_over(self, name, queue):
    """Replaces itself by a task of the TypeScript workers."""
    return self.replace(app.signature("gate", [name], queue=queue))


@app.task(name="nap")
def nap(name, seconds):
    notes.rpush("begun", name)
    time.sleep(seconds)
    return name


@app.task(name="hold up")
def hold_up(seconds, computes):
    """Lets no other greenlet run."""
    until = time.monotonic() + seconds
    while time.monotonic() < until:
        if not computes:
            ctypes.CDLL(None).sleep(1)


@app.task(name="kill")
def kill():
    """Ends the whole container, as a lack of memory does."""
    notes.rpush("begun", "kill")
    while notes.llen("begun") < int(os.environ.get("KILL_WHEN_BEGUN", 0)):
        time.sleep(0.02)
    time.sleep(0.3)
    os.kill(os.getppid(), signal.SIGKILL)
    time.sleep(60)


@app.task(name="devices")
def devices(variable):
    """The devices that its process sees, and from when until when it ran."""
    began = time.time()
    time.sleep(0.5)
    return os.environ.get(variable), began, time.time()


@app.task(name="note")
def note(request, exc, traceback):
    notes.rpush("errbacks", f"{request.id} {type(exc).__name__}")


if os.environ.get("DEAF"):
    # As after some broken connections: the worker lives, and asks for no messages any more.
    from kombu.transport.redis import Channel

    Channel._brpop_start = lambda *_, **__: None

if os.environ.get("CUT_AT_RECEIPT"):
    # The connection breaks when the first task has been handed to the pool, and has not begun.
    import socket
    from celery.signals import task_received

    cuts = [socket.SHUT_RDWR]

    @task_received.connect(weak=False)
    def cut(sender=None, **_):
        if cuts:
            sender.connection.connection.transport.sock.shutdown(cuts.pop())

if os.environ.get("STALL_AT_RECEIPT"):
    # The worker stands still with a message that is not in its books yet, and hears nothing of its connection.
    from celery.signals import task_received

    @task_received.connect(weak=False)
    def stall(**_):
        notes.set("stalled", 1)
        while not notes.exists("go on"):
            time.sleep(0.02)

if os.environ.get("SLOW_END"):
    # The worker is slow to say that a task has ended.
    from celery.worker.request import Request

    acknowledge = Request.acknowledge

    def acknowledge_slowly(request):
        time.sleep(2)
        return acknowledge(request)

    Request.acknowledge = acknowledge_slowly

if os.environ.get("SLOW_LOAD"):
    # Each process loads a model until somebody opens the gate.
    from celery.signals import worker_process_init

    worker_process_init.connect(lambda **_: wait("model"), weak=False)
