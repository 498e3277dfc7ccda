"""The Celery tasks of the row `batching`. All embed the same sentences with all-MiniLM-L6-v2, on one CPU thread."""

from __future__ import annotations

import os
from typing import Any

import torch
from celery import Celery
from transformers import AutoModel, AutoTokenizer

app = Celery('embedding_app')
BATCH_SIZE = int(os.environ['BENCH_BATCH_SIZE'])

torch.set_num_threads(1)
tokenizer = AutoTokenizer.from_pretrained(os.environ['BENCH_MODEL'])
model = AutoModel.from_pretrained(os.environ['BENCH_MODEL'])


@torch.inference_mode()
def embed(texts: list[str]) -> list[list[float]]:
    return model(**tokenizer(texts, padding=True, return_tensors='pt')).last_hidden_state.mean(dim=1).tolist()


if os.environ['BENCH_SIDE'] == 'Arpeggio':
    from arpeggio_celery import BatchTask

    @app.task(name='batched', base=BatchTask, batch_size=BATCH_SIZE)
    def batched(text: list[str]) -> list[list[float]]:
        return embed(text)

else:
    from celery_batches import Batches

    @app.task(name='batched', base=Batches, flush_every=BATCH_SIZE, flush_interval=1)
    def buffered(requests: list[Any]) -> None:
        for request, vector in zip(requests, embed([request.kwargs['text'] for request in requests])):
            app.backend.mark_as_done(request.id, vector, request=request)


@app.task(name='single')
def single(text: str) -> list[float]:
    return embed([text])[0]


@app.task(name='loop')
def loop(texts: list[str]) -> None:
    for first in range(0, len(texts), BATCH_SIZE):
        embed(texts[first : first + BATCH_SIZE])
