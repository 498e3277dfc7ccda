import gzip
import hashlib
import json
import subprocess
import sys
from pathlib import Path

import pytest

PROGRAM = (Path(__file__).parents[1] / 'pod_commands/load_mounted.py').read_text()
CONTENT = json.dumps({'pod_commands/bootstrap.py': 'print(sys.argv[1:])'}).encode()
DIGEST = hashlib.sha256(CONTENT).hexdigest()


@pytest.mark.parametrize(
    ('file', 'fault'),
    [(gzip.compress(CONTENT), None), (None, 'missing'), (gzip.compress(CONTENT + b' '), 'invalid'), (b'?', 'invalid')],
    ids=['right', 'deleted', 'edited', 'corrupt'],
)
def test_a_mounted_worker_launcher_runs_only_if_the_file_has_the_expected_hash(tmp_path, file, fault):
    path = tmp_path / 'launcher.json.gz'
    if file:
        path.write_bytes(file)
    end = subprocess.run(
        [sys.executable, '-c', PROGRAM, path, DIGEST, '-A'], capture_output=True, text=True, check=False
    )
    assert (end.returncode, end.stdout) == ((1, '') if fault else (0, "['-A']\n"))
    assert fault is None or end.stderr.startswith(f'the launcher {DIGEST} is {fault}')
