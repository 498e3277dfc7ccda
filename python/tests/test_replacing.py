from arpeggio_launcher.replacing import change, missing_targets, rely_on, replace_all, wrap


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


def test_a_value_is_made_from_the_one_before_and_what_is_only_relied_on_stays():
    target = f'{__name__}:Changed.prefix'
    replace_all([change(target, lambda own: 'ml:' + own), rely_on(target)])
    assert Changed.prefix == 'ml:meta-'


def test_every_missing_module_class_and_attribute_is_named():
    targets = ['json:loads', 'json:gone', 'json:Gone.decode', 'json:JSONDecoder.gone', 'json.gone:loads']
    assert missing_targets([rely_on(target) for target in targets]) == [
        'json.gone',
        'json.Gone.decode',
        'json.JSONDecoder.gone',
        'json.gone.loads',
    ]
