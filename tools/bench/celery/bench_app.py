"""The benchmark's tasks for Celery, and what a client of Celery does with them: prints one JSON object."""
import contextlib
import json
import logging
import os
import sys
import time

from celery import Celery, chain, chord, exceptions, group
from celery.result import ResultBase

app = Celery("bench_app")
# Results are stored, as Arpeggio needs them; everything else is Celery's default.
app.conf.update(task_default_queue=os.environ.get("BENCH_QUEUE", "bench-celery"))
if os.environ.get("BENCH_RESULT_EXPIRES"):
    app.conf.result_expires = int(os.environ["BENCH_RESULT_EXPIRES"])
# On RabbitMQ the worker has to log that it is ready. A line for each task would take time.
for name in ("celery.worker.strategy", "celery.app.trace"):
    logging.getLogger(name).setLevel(logging.WARNING)


def now():
    return time.monotonic_ns() / 1e6


@app.task(name="noop")
def noop(*_):
    return None


@app.task(name="count")
def count(items):
    return len(items)


@app.task(name="broken")
def broken(*_: object) -> None:
    raise ValueError("this task always fails")


@app.task(name="pause")
def pause(seconds: float) -> None:
    time.sleep(seconds)


@app.task(name="span")
def span(before: "list[float] | None" = None) -> "list[float]":
    return [before[0] if before else now(), now()]


@app.task(name="text_part")
def text_part(nth: int, size: int) -> str:
    return str(nth).ljust(size, "x")


def got(result: ResultBase, again_after: float = 10) -> object:
    """A get() that begins just as its result is stored can miss the notice. The next get() finds the result."""
    while True:
        with contextlib.suppress(exceptions.TimeoutError):
            return result.get(timeout=again_after)


def chains(times, length):
    """Ids of the final results of chains of no-ops that ran one after the other."""
    ids = []
    for _ in range(times):
        result = chain(*[noop.si() for _ in range(length)]).apply_async()
        got(result)
        ids.append(result.id)
    return {"ids": ids}


def spans(times, length):
    """Milliseconds from the beginning of each chain's first task to the end of its last one."""
    took = []
    for _ in range(times):
        began, ended = got(chain(*[span.s() for _ in range(length)]).apply_async())
        took.append(ended - began)
    return {"spans": took}


def groups(members, *_):
    began = now()
    got(group(noop.si() for _ in range(members)).apply_async(), 10 + members / 10)
    return {"ms": now() - began}


def chords(members, *_):
    began = now()
    got(chord((noop.si() for _ in range(members)), count.s()).apply_async(), 10 + members / 10)
    return {"ms": now() - began}


def many(tasks, *_):
    began = now()
    results = [noop.apply_async() for _ in range(tasks)]
    posted = now()
    for result in results:
        got(result)
    return {"postMs": posted - began, "endedMs": now() - posted}


def uploads(times: int, length: int, *, look_every: float = 0.02) -> "dict[str, float]":
    """Sends all chains, and then reads their results."""
    began = now()
    results = [chain(*[noop.s() for _ in range(length)]).apply_async() for _ in range(times)]
    for result in results:
        # A get() that begins just as its result is stored can miss the notice, and would wait until its timeout.
        while not result.ready():
            if now() - began > 900_000:
                raise TimeoutError(f"{result.id} has not ended")
            time.sleep(look_every)
        result.maybe_throw()
    return {"ms": now() - began}


def behind(waiting: int) -> "dict[str, float]":
    """Times one chain that is sent just after many others, which wait for a queue without workers."""
    uploads(1, 3)
    for _ in range(waiting):
        chain(*[noop.s().set(queue="bench-no-workers") for _ in range(3)]).apply_async()
    return uploads(1, 3, look_every=0.002)


def mapped(members: int, size: int) -> ResultBase:
    return chord((text_part.s(nth, size) for nth in range(members)), count.s()).apply_async()


def ended(results: "list[ResultBase]") -> "dict[str, float]":
    for result in results:
        while not result.ready():
            time.sleep(0.05)
    return {}


def maps(times: int, members: int, size: int) -> "dict[str, float]":
    return ended([mapped(members, size) for _ in range(times)])


def plain(tasks: int, fails: int) -> "dict[str, float]":
    return ended([(broken if fails else noop).delay() for _ in range(tasks)])


def unserved(tasks: int) -> "dict[str, float]":
    for _ in range(tasks):
        noop.apply_async(queue="bench-unserved")
    return {}


def steady(seconds: int) -> "dict[str, int]":
    """Sends about six tasks a second, of every kind. Counts the calls that have not ended as they should."""
    every_seconds = [
        (1, "SUCCESS", lambda: text_part.delay(0, 1000)),
        (1, "SUCCESS", lambda: chain(text_part.s(0, 1000), noop.s(), noop.s()).apply_async()),
        (10, "SUCCESS", lambda: noop.apply_async(countdown=2)),
        (10, "FAILURE", broken.delay),
        (15, "FAILURE", lambda: chain(text_part.s(0, 1000), broken.s(), noop.s()).apply_async()),
        (20, "SUCCESS", lambda: mapped(30, 1000)),
        (30, "SUCCESS", lambda: chain(pause.si(12), text_part.si(0, 1000)).apply_async()),
    ]
    waiting: list[tuple[ResultBase, str]] = []
    sent = wrong = 0
    began = time.monotonic()
    for second in range(seconds + 45):
        due = [(send(), state) for every, state, send in every_seconds if second < seconds and second % every == 0]
        done = [(result, state) for result, state in waiting if result.ready()]
        sent, wrong = sent + len(due), wrong + sum(result.state != state for result, state in done)
        waiting = [each for each in waiting if each not in done] + due
        if second >= seconds and not waiting:
            break
        time.sleep(max(0, began + second + 1 - time.monotonic()))
    return {"sent": sent, "wrong": wrong + len(waiting)}


def publish(messages, *_):
    noop.apply_async(queue="bench-nobody")
    began = now()
    for _ in range(messages):
        noop.apply_async(queue="bench-nobody")
    took = now() - began
    with app.connection_or_acquire() as connection:
        connection.default_channel.queue_purge("bench-nobody")
    return {"perSecond": messages / took * 1000}


if __name__ == "__main__":
    what, *numbers = sys.argv[1:]
    known = {f.__name__: f for f in (chains, spans, groups, chords, many, publish)}
    known.update(uploads=uploads, behind=behind)
    known.update(maps=maps, plain=plain, unserved=unserved, steady=steady)
    if os.environ.get("BENCH_CANVAS_QUEUE"):
        import arpeggio_celery

        arpeggio_celery.install(app, queue=os.environ["BENCH_CANVAS_QUEUE"], fallback=False)
    print(json.dumps(known[what](*map(int, numbers))))
