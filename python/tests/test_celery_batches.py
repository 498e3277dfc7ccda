import sys
from types import SimpleNamespace

import pytest

from arpeggio_launcher.batching.buffers import INTERNALS, is_supported


@pytest.mark.parametrize(('fields', 'expected'), [({}, False), ({'request_dict': {}}, True)], ids=['0.7', '0.8'])
def test_celery_batches_is_supported_only_in_versions_whose_requests_have_headers(monkeypatch, fields, expected):
    batches = type('Batches', (), {'flush_every': 10, **dict.fromkeys([*INTERNALS, 'Strategy', 'flush'])})
    library = SimpleNamespace(Batches=batches, SimpleRequest=type('SimpleRequest', (), fields))
    monkeypatch.setitem(sys.modules, 'celery_batches', library)

    assert is_supported(batches()) is expected
