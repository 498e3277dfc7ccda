"""Routes support tickets to teams: a pretrained model embeds each text, and a trained layer picks the team."""

from __future__ import annotations

import csv
import functools
import logging
import os
import tempfile
from pathlib import Path

import torch
from celery import Celery, Task, signals
from celery.exceptions import Reject
from torch.utils.data import DataLoader, TensorDataset
from transformers import AutoModel, AutoTokenizer

from arpeggio_celery import BatchTask

MODEL = os.environ.get('MODEL', 'sentence-transformers/all-MiniLM-L6-v2')
CHECKPOINTS = Path(os.environ.get('CHECKPOINTS', tempfile.gettempdir()))
TEAMS = ['account', 'billing', 'delivery']

app = Celery('tasks')


class Encoder:
    def __init__(self) -> None:
        self.device = 'cuda' if torch.cuda.is_available() else 'cpu'
        if self.device == 'cpu':
            logging.getLogger(__name__).warning('PyTorch finds no usable GPU, so the model runs on the CPU')
        self.tokenizer = AutoTokenizer.from_pretrained(MODEL)
        self.model = AutoModel.from_pretrained(MODEL).to(self.device).eval()

    @torch.no_grad()
    def embed(self, texts: list[str]) -> torch.Tensor:
        tokens = self.tokenizer(texts, padding=True, truncation=True, return_tensors='pt').to(self.device)
        words = self.model(**tokens).last_hidden_state * tokens['attention_mask'].unsqueeze(-1)
        return torch.nn.functional.normalize(words.sum(dim=1))

    def new_classifier(self) -> torch.nn.Linear:
        return torch.nn.Linear(self.model.config.hidden_size, len(TEAMS), device=self.device)


@functools.lru_cache(maxsize=1)
def encoder() -> Encoder:
    return Encoder()


@signals.worker_process_init.connect
def load_model(**_: object) -> None:
    """CUDA does not survive a fork, so each process loads the model after it was forked."""
    encoder()


@app.task
def load(split: str) -> list[dict]:
    with Path(__file__).with_name('tickets.csv').open(newline='') as file:
        return [row for row in csv.DictReader(file) if row['split'] == split]


@app.task
def preprocess(tickets: list[dict]) -> list[dict]:
    vectors = encoder().embed([ticket['text'] for ticket in tickets])
    return [{'label': TEAMS.index(ticket['team']), 'vector': vector} for ticket, vector in zip(tickets, vectors)]


@app.task(bind=True)
def train(self: Task, samples: list[dict], epochs: int) -> dict:
    device, classifier = encoder().device, encoder().new_classifier()
    optimizer = torch.optim.Adam(classifier.parameters(), lr=0.05)
    # The first two groups of `root_id` identify the run. The rest changes with `kubectl arpeggio retry`.
    model = f'tickets-{self.request.root_id[:13]}'
    path, first_epoch = checkpoint_of(model), 0
    if path.exists():
        saved = torch.load(path, map_location=device)
        classifier.load_state_dict(saved['classifier'])
        optimizer.load_state_dict(saved['optimizer'])
        first_epoch = saved['epochs']

    embeddings = torch.stack([sample['vector'] for sample in samples])  # Tensors arrive on the CPU.
    data = TensorDataset(embeddings, torch.tensor([sample['label'] for sample in samples]))
    loader = DataLoader(data, batch_size=8, shuffle=True, num_workers=2, persistent_workers=True)
    for epoch in range(first_epoch + 1, epochs + 1):
        for vectors, labels in loader:
            optimizer.zero_grad()
            torch.nn.functional.cross_entropy(classifier(vectors.to(device)), labels.to(device)).backward()
            optimizer.step()
        self.update_state(state='PROGRESS', meta={'done': epoch, 'total': epochs})
        is_stopping = self.request.get('arpeggio_stop_deadline') is not None
        if is_stopping or epoch % 10 == 0 or epoch == epochs:
            save(path, {'classifier': classifier.state_dict(), 'optimizer': optimizer.state_dict(), 'epochs': epoch})
        if is_stopping:
            raise Reject(requeue=True)  # Another pod continues, and no retry is used.
    return {'model': model, 'device': device, 'resumed_at': first_epoch}


@app.task
def evaluate(training: dict) -> dict:
    tickets = load('test')
    teams = predict(training['model'], [ticket['text'] for ticket in tickets])
    return {**training, 'accuracy': sum(team == ticket['team'] for team, ticket in zip(teams, tickets)) / len(tickets)}


@app.task(base=BatchTask, batch_size=32)
def classify(texts: list[str], model: str) -> list[str]:
    """Each call sends one text. Only calls that name the same model share a batch."""
    return predict(model, texts)


@torch.no_grad()
def predict(model: str, texts: list[str]) -> list[str]:
    classifier = encoder().new_classifier()
    classifier.load_state_dict(torch.load(checkpoint_of(model), map_location=encoder().device)['classifier'])
    return [TEAMS[index] for index in classifier(encoder().embed(texts)).argmax(dim=1).tolist()]


def checkpoint_of(model: str) -> Path:
    return CHECKPOINTS / f'{model}.pt'


def save(path: Path, state: dict) -> None:
    """Renames a complete file, so that a killed process leaves the previous checkpoint intact."""
    draft = path.with_suffix('.draft')
    torch.save(state, draft)
    draft.replace(path)
