import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.skipif(sys.platform != 'linux', reason='pods run on Linux')

START = """
import os, signal, subprocess, sys, time
from arpeggio_launcher.startup.init_process import fork_worker
fork_worker(sys.argv[1])
"""
ORPHAN = """
orphan = int(subprocess.check_output('sleep 60 >&- & echo $!', shell=True))
assert int(open(f'/proc/{orphan}/stat').read().split()[3]) == os.getppid()
os.kill(orphan, 9)
while os.path.exists(f'/proc/{orphan}'): time.sleep(0.01)
"""
STOP = """
signal.signal(15, lambda *_: sys.exit(7))
open(sys.argv[1], 'w')
os.kill(os.getppid(), 15)
time.sleep(20)
"""


def exit_code_of(worker, marker):
    return subprocess.call([sys.executable, '-c', START + worker, marker], cwd=Path(__file__).parents[1], timeout=30)


def test_the_init_process_of_a_worker_container_reaps_orphaned_processes(tmp_path):
    assert exit_code_of(ORPHAN, tmp_path / 'stopping') == 0


def test_the_init_process_forwards_a_signal_to_the_worker_and_a_restarted_container_still_starts(tmp_path):
    assert exit_code_of(STOP, tmp_path / 'stopping') == 7
    assert exit_code_of('', tmp_path / 'stopping') == 0


def test_the_init_process_starts_no_worker_in_a_pod_that_is_stopping(tmp_path):
    (tmp_path / 'stopping').touch()
    assert exit_code_of('', tmp_path / 'stopping') == 143
