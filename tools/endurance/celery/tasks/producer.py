"""A Celery client as users have it. Reads canvases from a file, and sends each at its time."""
import json
import sys
import time

from celery import chain, chord, group

from tasks import app, signature

# Without it, RabbitMQ may lose what is sent while a connection breaks, and nobody hears of it.
app.conf.broker_transport_options = {"confirm_publish": True}


def send(kind, steps):
    first, *rest = [signature(step) for step in steps]
    if kind == "task":
        first.delay()
    elif kind == "chain":
        chain(first, *rest)()
    elif kind == "group":
        group(first, *rest).apply_async()
    else:
        chord([first, *rest[:-1]])(rest[-1])


began = time.time()
for line in open(sys.argv[1], encoding="utf-8"):
    canvas = json.loads(line)
    time.sleep(max(0, began + canvas["afterMs"] / 1000 - time.time()))
    from_ms, tries, is_sent = int(time.time() * 1000), 0, False
    while not is_sent:
        tries += 1
        try:
            send(canvas["kind"], canvas["steps"])
            is_sent = True
        except Exception as error:
            print(f"{canvas['name']}: {error!r}", file=sys.stderr, flush=True)
            time.sleep(0.5)
    print(canvas["name"], from_ms, int(time.time() * 1000), tries, flush=True)
