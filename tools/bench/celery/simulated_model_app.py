"""The Celery tasks of the row `batched-calls`. The model waits for a simulated device, and takes no CPU time."""

from __future__ import annotations

import os
import time
from typing import Any

from celery import Celery

app = Celery('simulated_model_app')
BATCH_SIZE = int(os.environ['BENCH_BATCH_SIZE'])
RESULTS: dict[str, object] = {'label': 'cat', 'vector': [at / 383 for at in range(384)]}


def model(items: list[int], kind: str) -> list[object]:
    time.sleep(0.003 + 0.00003 * len(items))
    return [RESULTS[kind] for _ in items]


def define(kind: str) -> None:
    if os.environ['BENCH_SIDE'] == 'Arpeggio':
        from arpeggio_celery import BatchTask

        @app.task(name=kind, base=BatchTask, batch_size=BATCH_SIZE)
        def batched(items: list[int]) -> list[object]:
            return model(items, kind)

        return
    from celery_batches import Batches

    @app.task(name=kind, base=Batches, flush_every=BATCH_SIZE, flush_interval=0.1)
    def buffered(requests: list[Any]) -> None:
        for request, result in zip(requests, model([each.kwargs['items'] for each in requests], kind)):
            app.backend.mark_as_done(request.id, result, request=request)


for name in RESULTS:
    define(name)
