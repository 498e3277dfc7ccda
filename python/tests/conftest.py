import json

import pytest

from arpeggio_launcher import pod_status
from arpeggio_launcher.pod import Pod


@pytest.fixture(autouse=True)
def termination_log(tmp_path, monkeypatch):
    """The empty file that the kubelet gives each container."""
    path = tmp_path / 'termination-log'
    path.touch()
    monkeypatch.setattr(pod_status, 'TERMINATION_LOG', str(path))
    return path


@pytest.fixture
def pod_with(tmp_path):
    """Makes a pod whose connection Secret has these keys."""

    def make(options=None, **secret):
        for key, value in secret.items():
            (tmp_path / key).write_text(value)
        return Pod({'ARPEGGIO_CONNECTION_DIR': str(tmp_path), 'ARPEGGIO_CELERY': json.dumps(options or {})})

    return make
