import string

import pytest

from arpeggio_launcher.replacing import Deferred, change, missing_targets, replace_all, wrap, wrapping


class Wrapped:
    def greet(self, name, mark='!'):
        return f'hello {name}{mark}'


class Changed:
    prefix = 'meta-'


def test_a_patched_function_calls_its_wrappers_in_the_given_order_and_the_original_last():
    def outer(call, *args, **kwargs):
        return f'outer({call(*args, **kwargs)})'

    def inner(call, instance, name, **kwargs):
        return f'inner({call(instance, name.upper(), **kwargs)})'

    replace_all([wrap(f'{__name__}:Wrapped.greet', outer, inner)])
    assert Wrapped().greet('you', mark='?') == 'outer(inner(hello YOU?))'


def test_a_patch_applies_a_deferred_wrapper_outermost_and_skips_wrappers_that_are_none_or_false(request):
    deferred, target = Deferred(), 'string:capwords(s, sep)'
    request.addfinalizer(replace_all([wrap(target, deferred, False, None, lambda call, s: call(s) + '!')]))
    assert string.capwords('you') == 'You!'
    replace_all(deferred.replacements(wrapping(lambda call, s: f'({call(s)})')))
    assert string.capwords('you') == '(You!)'


def test_the_patch_helper_change_derives_a_new_value_from_the_old():
    target = f'{__name__}:Changed.prefix'
    replace_all([change(target, lambda own: 'ml:' + own)])
    assert Changed.prefix == 'ml:meta-'


def test_patching_the_same_attribute_twice_raises_before_anything_is_patched():
    target, before = f'{__name__}:Wrapped.greet', Wrapped.greet
    with pytest.raises(ValueError, match=r'Wrapped\.greet is named 2 times; name it once'):
        replace_all([wrap(target, print), wrap(f'{target}(self, name)', print)])
    assert Wrapped.greet is before


def test_the_check_of_patch_targets_lists_every_missing_module_class_and_attribute():
    targets = ['json:loads', 'json:gone', 'json:Gone.decode', 'json:JSONDecoder.gone', 'json.gone:loads']
    assert missing_targets([wrap(target) for target in targets]) == [
        'json.gone',
        'json.Gone.decode',
        'json.JSONDecoder.gone',
        'json.gone.loads',
    ]
