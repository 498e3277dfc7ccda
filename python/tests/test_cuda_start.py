from unittest.mock import Mock

import pytest

from arpeggio_launcher.startup import cuda_start


@pytest.mark.parametrize(('left', 'checked'), [('1', '1'), ('', None), ('-1', None)])
def test_a_successor_checks_the_devices_of_its_predecessor_unless_that_has_hidden_all(
    tmp_path, monkeypatch, left, checked
):
    error_of_start = Mock(return_value='')
    monkeypatch.setattr(cuda_start, '_error_of_start', error_of_start)
    start = cuda_start.CudaStart(Mock(state_folder=tmp_path, uid='pod'))
    monkeypatch.setenv('CUDA_VISIBLE_DEVICES', left)
    start.record_use()
    monkeypatch.delenv('CUDA_VISIBLE_DEVICES')

    start.wait(Mock())
    start.distrust()

    assert error_of_start.call_args[0][0].get('CUDA_VISIBLE_DEVICES') == checked
