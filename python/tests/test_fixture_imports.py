import subprocess
import sys
from pathlib import Path


def test_the_pytest_fixture_can_be_imported_without_the_arpeggio_celery_package():
    """Users may have no `arpeggio_celery`, or an older one."""
    source = "import sys; sys.modules['arpeggio_celery'] = None; import arpeggio_local.runner"
    result = subprocess.run([sys.executable, '-B', '-c', source], cwd=Path(__file__).parents[1], capture_output=True)
    assert (result.returncode, result.stderr) == (0, b'')
