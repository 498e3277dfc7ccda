import contextlib
import functools

import pytest
from celery import Celery, Task

from arpeggio_local.signature_mismatches import check_calls

app = Celery(set_as_current=False, broker='memory://')


def task(**options):
    return lambda function: app.task(name=function.__name__, shared=False, lazy=False, **options)(function)


def logged(function):
    @functools.wraps(function)
    def wrapper(*args, **kwargs):
        kwargs.get('x')
        return function(*args, **kwargs)

    return wrapper


def with_self(function):
    @functools.wraps(function)
    def wrapper(self, *args, **kwargs):
        return function(self, *args, **kwargs)

    return wrapper


def with_first(function):
    @functools.wraps(function)
    def wrapper(first, *args, **kwargs):
        return function(first, *args, **kwargs)

    return wrapper


def gives_first(function):
    @functools.wraps(function)
    def wrapper(*args, **kwargs):
        return function('session', *args, **kwargs)

    return wrapper


def gives_keyword(function):
    @functools.wraps(function)
    def wrapper(*args, **kwargs):
        kwargs['session'] = 'session'
        return function(*args, **kwargs)

    return wrapper


def takes_keyword(function):
    @functools.wraps(function)
    def wrapper(*args, **kwargs):
        kwargs.pop('tenant', None)
        return function(*args, **kwargs)

    return wrapper


def through_another(function):
    @functools.wraps(function)
    def wrapper(*args, **kwargs):
        return functools.partial(function, 'session')(*args, **kwargs)

    return wrapper


def hiding(function):
    def wrapper(*args, **kwargs):
        return function(*args, **kwargs)

    wrapper.__name__ = function.__name__
    return wrapper


@contextlib.contextmanager
def atomic():
    yield


class InContext(Task):
    def __call__(self, *args, **kwargs):
        with atomic():
            return self.run(*args, **kwargs)


class GivesTenant(Task):
    def __call__(self, *args, **kwargs):
        return super().__call__('tenant', *args, **kwargs)


class StartsWithTenant(Task):
    def before_start(self, task_id, args, kwargs):
        kwargs.setdefault('tenant', 'one')


class OfClass(Task):
    name = 'of_class'

    def run(self, x):
        pass


app.register_task(OfClass())


# fmt: off
@task()
def plain(x, y=2): pass
@task()
def nothing(): pass
@task(bind=True)
def bound(self, x): pass
@task(bind=True, autoretry_for=(OSError,))
def retrying(self, x): pass
@task(typing=False)
def untyped(x): pass
@task()
def anything(*args, **kwargs): pass
@task()
def by_name(x, *, size): pass
@task()
@logged
@atomic()
def decorated(x): pass
@task(bind=True)
@with_self
def bound_decorated(self, x): pass
@task()
@with_first
def renamed(x): pass
@task()
@gives_first
def given_first(session, x): pass
@task()
@gives_keyword
def given_keyword(x, session): pass
@task()
@takes_keyword
def taken_keyword(x): pass
@task()
@through_another
def obscure(session, x): pass
@task()
@hiding
def hidden(x): pass
@task(base=InContext)
def in_context(x): pass
@task(base=GivesTenant)
def of_tenant(tenant, x): pass
@task(base=StartsWithTenant)
def started(x, tenant): pass
@task()
def whole_failure(request, exc, traceback): pass
@task()
def half_failure(request, exc): pass
@task()
def labelled(task_id, label): pass
@task(bind=True)
def bound_failure(self, request, exc, traceback): pass
# fmt: on


# The repository's Python must parse as 3.7, which has no such parameters.
names = {'__name__': __name__}
exec('def by_place(x, /, **more): pass\ndef only_by_place(x, /): pass', names)
task(typing=False)(names['by_place'])
task(typing=False)(names['only_by_place'])


def mismatch_of(name, args, keywords=(), **more):
    call = {'task': name, 'front': 'Nothing', 'inFront': 0, 'args': args, 'keywords': keywords, 'isOpen': False}
    return check_calls(app, [{**call, **more}])['misfits'][0]


def really_fits(name, args, keywords):
    one, kwargs = app.tasks[name], dict.fromkeys(keywords)
    try:
        one.before_start('id', (None,) * args, kwargs)
        one(*[None] * args, **kwargs)
    except TypeError:
        return False
    return True


CALLS = [(count, keywords) for count in range(4) for keywords in ([], ['x'], ['size'], ['tenant'], ['first'])]
KNOWN = 'plain nothing bound retrying untyped anything by_name by_place only_by_place decorated bound_decorated'


@pytest.mark.parametrize('name', [*KNOWN.split(), 'in_context', 'of_class'])
def test_the_check_of_task_arguments_reports_a_mismatch_exactly_when_python_rejects_the_call(name):
    for args, keywords in CALLS:
        mismatch = mismatch_of(name, args, keywords)
        assert (mismatch is None) == really_fits(name, args, keywords), (args, keywords, mismatch)
        assert not (mismatch and mismatch['isDoubtful'])


@pytest.mark.parametrize(
    'name', ['renamed', 'given_first', 'given_keyword', 'taken_keyword', 'hidden', 'of_tenant', 'started']
)
def test_the_check_of_task_arguments_accepts_a_call_that_a_decorator_or_task_class_makes_valid(name):
    fitting = [call for call in CALLS if really_fits(name, *call)]
    assert fitting
    assert [mismatch_of(name, *call) for call in fitting] == [None] * len(fitting)


def test_the_check_of_task_arguments_marks_a_mismatch_as_uncertain_behind_a_decorator_that_it_cannot_analyze():
    assert really_fits('obscure', 1, [])
    assert mismatch_of('obscure', 1)['isDoubtful']


@pytest.mark.parametrize(
    ('name', 'args', 'in_front'),
    [
        ('whole_failure', 0, None),
        ('untyped', 0, None),
        ('bound', 0, None),
        ('of_class', 0, None),
        ('labelled', 1, None),
        ('half_failure', 0, 3),
        ('bound_failure', 0, 1),
        ('nothing', 0, 1),
    ],
)
def test_the_argument_check_follows_celery_on_whether_an_errback_gets_the_failure_or_a_task_id(name, args, in_front):
    assert (mismatch_of(name, args, front='Failure') or {}).get('inFront') == in_front


def test_a_call_whose_arguments_are_only_partly_known_may_have_too_few_arguments_but_not_too_many():
    assert mismatch_of('by_name', 0, isOpen=True) is None
    assert mismatch_of('by_name', 2, isOpen=True)['problem'] == 'too many positional arguments'


def test_the_report_of_wrong_task_arguments_lists_the_parameters_of_the_task_and_what_would_be_accepted():
    assert mismatch_of('retrying', 1, front='Result', inFront=1) == {
        'parameters': 'x',
        'problem': 'too many positional arguments',
        'inFront': 1,
        'fitsWith': [0],
        'isDoubtful': False,
    }
    mismatch = mismatch_of('plain', 1, ['z'])
    assert (mismatch['parameters'], mismatch['unknown']) == ('x, y=…', {'keyword': 'z', 'known': ['x', 'y']})
