"""Indexes a corpus for semantic search: reads on CPUs, embeds on a GPU, and saves the vectors."""

from __future__ import annotations

import functools
import json
import logging
import os
import textwrap
from pathlib import Path
from typing import TYPE_CHECKING

import store
from celery import Celery, signals

from arpeggio_celery import BatchTask

if TYPE_CHECKING:
    from sentence_transformers import SentenceTransformer

MODEL = os.environ.get('MODEL', 'sentence-transformers/all-MiniLM-L6-v2')
# The model ignores what follows its first 256 tokens, about 1,000 characters of English.
PASSAGE_LENGTH = 800

app = Celery('tasks')
app.conf.task_default_queue = 'read'


@functools.lru_cache(maxsize=1)
def model() -> SentenceTransformer:
    # Imported here, so that the processes that only read and save start without PyTorch.
    from sentence_transformers import SentenceTransformer

    return SentenceTransformer(MODEL)


@signals.worker_process_init.connect
def load_model(**_: object) -> None:
    """CUDA does not survive a fork, so each process of the GPU pool loads the model after it was forked."""
    if os.environ.get('PRELOAD_MODEL'):
        model()


def split(document_id: str, text: str) -> list[dict]:
    if not text.strip():
        raise ValueError(f'{document_id} has no text')
    return [{'id': document_id, 'text': passage} for passage in textwrap.wrap(text, PASSAGE_LENGTH)]


def to_records(documents: list[dict]) -> list[dict]:
    """The model gets the passages of all documents together, so short documents fill its batches too."""
    texts = [passage['text'] for document in documents for passage in document['passages']]
    vectors = model().encode(texts, batch_size=128, normalize_embeddings=True, show_progress_bar=False)
    records, start = [], 0
    for document in documents:
        ids = [passage['id'] for passage in document['passages']]
        records.append({'source': document['source'], 'ids': ids, 'vectors': vectors[start : start + len(ids)]})
        start += len(ids)
    return records


@app.task
def list_documents(folder: str) -> list[str]:
    paths = sorted(str(path) for path in Path(folder).rglob('*') if path.is_file())
    if not paths:
        raise ValueError(f'{folder} does not exist or has no files')
    return paths


@app.task(base=BatchTask, batch_size=16)
def read(paths: list[str]) -> list[dict | Exception]:
    documents: list[dict | Exception] = []
    for path in paths:
        try:
            documents.append({'source': path, 'passages': split(path, Path(path).read_text('utf-8'))})
        except (OSError, ValueError) as error:
            documents.append(error)  # Fails only this document's call.
    return documents


@app.task(base=BatchTask, batch_size=64)
def embed(documents: list[dict]) -> list[dict]:
    return to_records(documents)


@app.task(base=BatchTask, batch_size=64)
def save(records: list[dict]) -> list[int]:
    store.upsert(records)
    return [len(record['ids']) for record in records]


@app.task
def search(question: str) -> list[str]:
    return store.nearest(model().encode(question, normalize_embeddings=True, show_progress_bar=False), count=3)


@app.task
def list_new_shards(folder: str) -> list[str]:
    return [path for path in list_documents(folder) if not store.has(path)]


@app.task
def read_shard(path: str) -> dict:
    """Each line of a shard is a document: `{"id": ..., "text": ...}`. A bad line is logged and left out."""
    passages, skipped = [], 0
    for number, line in enumerate(Path(path).read_bytes().splitlines(), start=1):
        try:
            document = json.loads(line)
            passages += split(str(document['id']), document['text'])
        except (AttributeError, KeyError, TypeError, ValueError) as error:
            logging.getLogger(__name__).warning('Skipped line %d of %s: %r', number, path, error)
            skipped += 1
    if not passages:
        raise ValueError(f'{path} has no valid document')
    return {'source': path, 'passages': passages, 'skipped': skipped}


@app.task
def index_shard(shard: dict) -> dict:
    """Saves the vectors itself, so that they pass through neither Redis nor the value store."""
    store.upsert(to_records([shard]))
    return {'passages': len(shard['passages']), 'skipped': shard['skipped']}


@app.task
def total(shards: list[dict]) -> dict:
    return {'shards': len(shards), **{key: sum(shard[key] for shard in shards) for key in ('passages', 'skipped')}}
