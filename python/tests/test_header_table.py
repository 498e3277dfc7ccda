"""Compares the launcher's decoding of AMQP headers with py-amqp's."""

from datetime import datetime
from decimal import Decimal

import pytest
from amqp.serialization import dumps, loads

from arpeggio_launcher.on_rabbitmq.header_table import load_headers


@pytest.mark.parametrize(
    'headers',
    [
        {},
        {'task': 'shop.add', 'eta': None, 'retries': 3, 'timelimit': [None, 1.5], 'stamps': {'a': ['b']}, 'last': ''},
        {'größe': '日本', 'ignore_result': False, 'large': 2**40, 'price': Decimal('1.25'), 'long': 'x' * 70_000},
        {'at': datetime(2020, 1, 2, 3, 4, 5), 'last': None},
        {'task': 'shop.add', 'surrogate': '\ud800'},
        {'task': 'shop.add', 'binary': b'\xff\xfe'},
    ],
)
def test_headers_are_decoded_as_py_amqp_decodes_them(headers):
    data = b'before' + dumps('F', [headers]) + b'after'

    assert load_headers(loads, 'F', data, 6) == loads('F', data, 6)
