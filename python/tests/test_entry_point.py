import json
import subprocess
import sys
from pathlib import Path

LIST_MODULES = """
import json, sys, arpeggio_launcher.__main__
modules = {name: vars(each) for name, each in sys.modules.items() if name.startswith('arpeggio_')}
print(json.dumps({name: 'annotations' in each for name, each in modules.items()}))"""


def test_no_module_that_loads_before_the_check_of_python_has_a_future_import_that_python_3_6_refuses():
    printed = subprocess.check_output([sys.executable, '-B', '-c', LIST_MODULES], cwd=Path(__file__).parents[1])
    imports_annotations = json.loads(printed)
    assert 'arpeggio_launcher.startup.image_check' in imports_annotations
    assert [name for name, does in imports_annotations.items() if does] == []
