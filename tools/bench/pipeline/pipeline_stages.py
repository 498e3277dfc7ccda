"""The stages of the row `pipeline`, for Celery and Ray Data. They wait instead of computing, so two cores are enough.

In full batches, each stage handles 640 items a second: `decode` and `split` with eight slots, the others with one.
"""

from __future__ import annotations

import time

BATCH_SIZE = 32
DECODE_SECONDS = 0.0125
MAX_PASSAGES = 20


def decode(numbers: list[int]) -> list[str]:
    time.sleep(DECODE_SECONDS * len(numbers))
    return [f'{number:8} is a text' for number in numbers]


def load(numbers: list[int]) -> list[str]:
    """Ten times as fast as `decode`, with results of 100 KB."""
    time.sleep(DECODE_SECONDS / 10 * len(numbers))
    return [f'{number:8}'.ljust(100_000, 'x') for number in numbers]


def split(documents: list[int]) -> list[list[str]]:
    return [decode([each] * (1 + each % MAX_PASSAGES)) for each in documents]


def infer(texts: list[str]) -> list[list[float]]:
    call_device(len(texts))
    return [[float(text[:8])] + [0.5] * 15 for text in texts]


def save(vectors: list[list[float]]) -> list[int]:
    call_device(len(vectors))
    return [round(vector[0]) for vector in vectors]


def call_device(items: int) -> None:
    """A full batch takes 50 ms, most of which every call costs."""
    time.sleep(0.034 + 0.0005 * items)
