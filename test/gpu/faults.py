"""Tasks that use CUDA, and break its context."""

import os

import torch
from celery import Celery

app = Celery('faults')


@app.task(name='look_up')
def look_up(token):
    """A token beyond the vocabulary causes a device-side assert."""
    index, weights = torch.tensor([token], device='cuda'), torch.ones(1000, 4, device='cuda')
    torch.nn.functional.embedding(index, weights).sum().item()
    return os.getpid()
