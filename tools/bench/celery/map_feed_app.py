"""The Celery tasks of the row `map-feed`. The model waits for a simulated device, and takes no CPU time."""

from __future__ import annotations

import time
from typing import Any

import numpy as np
from celery import Celery

app = Celery('map_feed_app')
# When each call of the model began, in seconds.
starts: list[float] = []


def model(items: list[Any], width: int) -> Any:
    starts.append(time.monotonic())
    time.sleep(0.05)
    return np.full((len(items), width), starts[-1] % 1, 'f4')


@app.task(name='prepare')
def prepare(items: list[int], width: int) -> Any:
    return np.repeat(np.array(items, 'f4')[:, None], width, axis=1)


@app.task(name='infer')
def infer(items: list[Any], width: int) -> Any:
    return model(items, width)


@app.task(name='script')
def script(batches: int, size: int, width: int) -> None:
    for _ in range(batches):
        model(list(range(size)), width)


@app.task(name='batch_rate')
def batch_rate(_results: object) -> float:
    """Batches a second since the last call of this task."""
    rate = (len(starts) - 1) / (starts[-1] - starts[0])
    starts.clear()
    return rate
