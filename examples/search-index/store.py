"""Stores vectors in a folder, with one file for each document or shard. Replace it with your vector database."""

from __future__ import annotations

import hashlib
import os
import uuid
from pathlib import Path

import numpy as np

INDEX = Path(os.environ.get('INDEX', 'index'))


def upsert(records: list[dict]) -> None:
    """Replaces the vectors of each record's source, because a task may run twice."""
    INDEX.mkdir(parents=True, exist_ok=True)
    for record in records:
        # The rename ensures that `has` never sees half a shard.
        draft = INDEX / f'{uuid.uuid4()}.draft'
        with draft.open('wb') as file:
            np.savez(file, ids=record['ids'], vectors=record['vectors'])
        draft.replace(file_of(record['source']))


def has(source: str) -> bool:
    return file_of(source).exists()


def nearest(vector: np.ndarray, count: int) -> list[str]:
    """Returns the ids of the documents with the most similar passages. It reads the whole index."""
    best: dict[str, float] = {}
    for path in INDEX.glob('*.npz'):
        with np.load(path) as saved:
            for document_id, score in zip(saved['ids'].tolist(), (saved['vectors'] @ vector).tolist()):
                best[document_id] = max(score, best.get(document_id, score))
    return sorted(best, key=best.__getitem__, reverse=True)[:count]


def file_of(source: str) -> Path:
    # The name is a hash, because a source's path can exceed the 255 bytes of a file name.
    return INDEX / f'{hashlib.sha256(source.encode()).hexdigest()}.npz'
