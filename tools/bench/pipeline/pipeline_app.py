"""The Celery tasks of the row `pipeline`. Each stage exists as a `BatchTask`, and as a plain task that takes a list."""

from __future__ import annotations

from typing import Any

import pipeline_stages as stages
from celery import Celery

from arpeggio_celery import BatchTask

app = Celery('pipeline_app')

for stage in (stages.decode, stages.load, stages.infer, stages.save):
    app.task(stage, name=stage.__name__, base=BatchTask, batch_size=stages.BATCH_SIZE)
    app.task(stage, name=f'{stage.__name__}_list')
app.task(stages.split, name='split', base=BatchTask, batch_size=4)


@app.task(name='lists')
def lists(items: int) -> list[list[int]]:
    return [list(range(at, min(items, at + stages.BATCH_SIZE))) for at in range(0, items, stages.BATCH_SIZE)]


@app.task(name='total')
def total(saved: Any) -> int:
    """Counts each number once more than its value, so that a missing 0 shows."""
    return sum(map(total.run, saved)) if isinstance(saved, list) else int(saved) + 1
