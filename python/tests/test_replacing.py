import string

import pytest

from arpeggio_launcher.replacing import Deferred, change, missing_targets, rely_on, replace_all, wrap, wrapping


class Wrapped:
    def greet(self, name, mark='!'):
        return f'hello {name}{mark}'


class Changed:
    prefix = 'meta-'


def test_the_first_wrapper_is_called_first_and_the_original_last():
    def outer(call, *args, **kwargs):
        return f'outer({call(*args, **kwargs)})'

    def inner(call, instance, name, **kwargs):
        return f'inner({call(instance, name.upper(), **kwargs)})'

    replace_all([wrap(f'{__name__}:Wrapped.greet', outer, inner)])
    assert Wrapped().greet('you', mark='?') == 'outer(inner(hello YOU?))'


def test_a_deferred_wrapper_surrounds_the_others_and_one_that_is_not_needed_is_left_out(request):
    deferred, target = Deferred(), 'string:capwords(s, sep)'
    request.addfinalizer(replace_all([wrap(target, deferred, False, None, lambda call, s: call(s) + '!')]))
    assert string.capwords('you') == 'You!'
    replace_all(deferred.replacements(wrapping(lambda call, s: f'({call(s)})')))
    assert string.capwords('you') == '(You!)'


def test_change_derives_a_value_from_the_old_one_and_rely_on_leaves_it_unchanged():
    target = f'{__name__}:Changed.prefix'
    replace_all([change(target, lambda own: 'ml:' + own)])
    replace_all([rely_on(target)])
    assert Changed.prefix == 'ml:meta-'


def test_an_attribute_that_is_named_twice_is_refused_before_anything_is_patched():
    target, before = f'{__name__}:Wrapped.greet', Wrapped.greet
    with pytest.raises(ValueError, match=r'Wrapped\.greet is named 2 times; name it once'):
        replace_all([wrap(target, print), wrap(f'{target}(self, name)', print)])
    assert Wrapped.greet is before


def test_every_missing_module_class_and_attribute_is_named():
    targets = ['json:loads', 'json:gone', 'json:Gone.decode', 'json:JSONDecoder.gone', 'json.gone:loads']
    assert missing_targets([rely_on(target) for target in targets]) == [
        'json.gone',
        'json.Gone.decode',
        'json.JSONDecoder.gone',
        'json.gone.loads',
    ]
