"""Counts how often a process searches for CUDA's driver library."""

from types import SimpleNamespace

import pytest

from arpeggio_launcher.gpus import cuda_context


@pytest.mark.parametrize(
    ('lacks_driver', 'has_raised', 'expected'),
    [(False, False, [0, 1, 2, 11]), (True, False, [0, 11]), (True, True, [0, 1, 2, 11])],
)
def test_a_process_without_a_driver_rarely_searches_unless_a_task_has_raised(
    monkeypatch, lacks_driver, has_raised, expected
):
    searches, times = [], []
    monkeypatch.setattr(cuda_context, 'lacks_driver', lambda: lacks_driver)
    monkeypatch.setattr(cuda_context, 'loaded_cuda', lambda: searches.append(times[-1]))
    monkeypatch.setattr(cuda_context, 'time', SimpleNamespace(monotonic=lambda: times[-1]))
    context = cuda_context.CudaContext()

    for now in (0, 0.01, 1, 2, 11):
        times.append(now)
        try:
            int('bad' if has_raised else '1')
        except ValueError:
            context.error()
        else:
            context.error()

    assert searches == expected
