"""The preview of a binary result follows the same cases as that of the TypeScript worker."""

import json
import re
from pathlib import Path

import pytest

from arpeggio_launcher.large_values.binary import _file_of
from arpeggio_launcher.large_values.preview import preview_of

TEXT = (Path(__file__).parents[2] / 'test/unit/celery/preview-cases.json').read_text()
CASES = json.loads(re.sub(r'LONG(\d+)', lambda found: 'x' * int(found[1]), TEXT))


@pytest.mark.parametrize('case', CASES, ids=[case['of'] for case in CASES])
def test_the_preview_of_a_binary_task_result_keeps_only_its_small_fields(case):
    assert preview_of(_file_of({'key': '$tensor', 'value': json.dumps(case['value'])}, [])) == case['want']
