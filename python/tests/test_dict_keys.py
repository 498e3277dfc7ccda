"""A result that JSON has refused keeps the keys of its dicts, or fails."""

import pytest
from kombu.exceptions import EncodeError

from arpeggio_launcher.large_values.binary import decode_stored, encode_result


def test_keys_keep_their_types_and_order_at_any_depth():
    value = [{'a': {2**70: {0.5: 1, None: 2, True: 3}, '1': [{-1: b'\xff'}], 0: {'keys': 1}}}]
    assert repr(decode_stored(encode_result(value, is_refused=True)[0])) == repr(value)


@pytest.mark.parametrize(
    ('value', 'says'),
    [({(0, 1): 1}, 'convert its keys'), ({float('nan'): 1}, 'convert its keys'), ({1: 1, '1': 2}, 'rename one')],
)
def test_a_key_that_cannot_be_kept_fails_with_an_error_that_says_what_to_do(value, says):
    with pytest.raises(EncodeError, match=says):
        encode_result(value, is_refused=True)
