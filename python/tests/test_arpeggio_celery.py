"""What the package sends, and when it leaves a canvas to Celery. The broker is kombu's own in memory."""

import contextvars
import json
import logging
import os
import pickle
import re
import sqlite3
import sys
import threading
import time
import uuid
from datetime import datetime
from pathlib import Path

import pytest
from celery import Celery, Task, chain, chord, group, signals
from celery.exceptions import ChordError, TimeoutError
from kombu import Exchange, Queue
from kombu.common import Broadcast

import arpeggio_celery
from arpeggio_celery import waiting
from arpeggio_celery.canvas_queue import CanvasQueue


@pytest.fixture
def app(monkeypatch):
    # Only Redis and RabbitMQ can say who reads a queue.
    # test/integration/sent-canvases/celery-package.test.ts tests that with both.
    monkeypatch.setattr(CanvasQueue, '_fault_of', lambda *_: None)
    app = Celery('case', broker='memory://', backend='cache+memory://')
    app.conf.task_default_queue = f'tasks-{uuid.uuid4()}'
    app.canvases = f'canvases-{uuid.uuid4()}'
    arpeggio_celery.install(app, queue=app.canvases)
    for name in 'abcdef':
        task(app, name)
    return app


@pytest.fixture
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp('locks')


def anything(*args, **kwargs):
    return 1


def at_most_one(value=None):
    return value


def double(n):
    return 2 * n


def by_size(name, args, *_, **__):
    return {'queue': 'large'} if args and args[0] > 100 else None


def task(app, name, run=anything, **options):
    return app.task(run, name=name, shared=False, lazy=False, **options)


def signatures(app):
    return [app.tasks[name].s() for name in 'abcdef']


def taken(app, queue):
    with app.connection_for_read() as connection:
        return list(iter(lambda: connection.default_channel.basic_get(queue, no_ack=True), None))


def sent(app):
    [message] = taken(app, app.canvases)
    assert taken(app, app.conf.task_default_queue) == []
    return message.payload[0][0]


def natively_sent(app):
    assert taken(app, app.canvases) == []
    return [message.headers['task'] for message in taken(app, app.conf.task_default_queue)]


def logged(caplog):
    return [record.getMessage() for record in caplog.records if record.name == 'arpeggio_celery']


def outline(sig):
    """`a>b` has a callback, and `a~b` an errback."""
    kind, parts = sig.get('subtask_type'), sig.get('kwargs')
    if kind == 'chain':
        return '(' + ' | '.join(map(outline, parts['tasks'])) + ')'
    if kind:
        members = '[' + ', '.join(map(outline, parts.get('tasks', parts.get('header')))) + ']'
        return members + (' ' + outline(parts['body']) if kind == 'chord' else '')
    marks = (('link', '>'), ('link_error', '~'))
    return sig['task'] + ''.join(mark + outline(each) for name, mark in marks for each in sig['options'].get(name, ()))


@pytest.mark.parametrize(
    ('source', 'expected'),
    [
        ('group(a, group(b, group(c, d)), chain())()', '([a, b, c, d])'),
        ('group(a, chain(group(b, c)))()', '([a, ([b, c])])'),
        ('chain([group(), a, group(b), chain(), c], app=app)()', '(a | b | c)'),
        ('chord([a], group(b))()', '([a] [b])'),
        ('chord([])(a)', '([] a)'),
        ('chord([a, b], c | group(d, e) | f)()', '([a, b] c | [d, e] f)'),
        ('(a | group(b, c) | d).apply_async(link=e, link_error=f)', '(a~f | [b, c] d>e~f)'),
        ('chord([a], group(b, c)).apply_async(link=e, link_error=f)', '([a] [b>e~f, c~f])'),
        ('a.apply_async(link=[b, b], link_error=[c, c])', 'a>b>b~c~c'),
        ('(a | b.set(link=[c])).apply_async(link=[c, c], link_error=[d, d])', '(a~d | b>c>c>c~d)'),
        ('chord([a], b).apply_async(link=[c, c], link_error=[d, d])', '([a] b>c~d)'),
        ('chord([a], b | c).apply_async(link=[d, d])', '([a] b | c>d)'),
        ('(a | group(b, c) | d).apply_async(link=[e, e])', '(a | [b, c] d>e)'),
        ('a.on_error(group(b, c)).on_error(d | e).delay()', 'a~b~c~(d | e)'),
        ('app.tasks["a"].chunks([(1,), (2,), (3,)], 2)()', '([celery.starmap, celery.starmap])'),
    ],
)
def test_the_client_sends_a_canvas_with_the_same_structure_that_celery_gives_it(app, source, expected):
    eval(source, {'chain': chain, 'chord': chord, 'group': group, 'app': app, **dict(zip('abcdef', signatures(app)))})
    assert outline(sent(app)) == expected


def test_task_allow_error_cb_on_chord_header_adds_the_errback_to_each_task_of_a_chord_header(app):
    a, b, c, d, e, _ = signatures(app)
    app.conf.task_allow_error_cb_on_chord_header = True
    (a | group(b, c) | d).apply_async(link_error=e)
    assert outline(sent(app)) == '(a~e | [b~e, c~e] d~e)'


def test_apply_async_on_a_chain_gives_its_arguments_to_the_first_task_and_its_task_id_to_the_last(app):
    a, b, *_ = signatures(app)
    canvas = a.clone((2,)) | b
    before = json.dumps(canvas)
    result = canvas.apply_async((1,), {'n': 3}, task_id='last', eta=datetime(2030, 1, 2), arpeggio=True)
    first, last = sent(app)['kwargs']['tasks']
    assert (first['args'], first['kwargs'], first['options']['eta']) == ([1, 2], {'n': 3}, '2030-01-02T00:00:00+00:00')
    ids = {'task_id': 'last', 'root_id': result.parent.id, 'parent_id': result.parent.id}
    assert last == {'task': 'b', 'options': {**ids, 'queue': app.conf.task_default_queue}}
    assert (result.id, json.dumps(canvas)) == ('last', before)


def test_the_parent_of_a_chords_result_is_the_result_of_its_header_even_if_the_body_is_a_chain(app):
    a, b, c, d, *_ = signatures(app)
    result = chord([a, b])(c | d)
    header = sent(app)['kwargs']['tasks'][0]['kwargs']['header']
    assert [each.id for each in result.parent.results] == [each['options']['task_id'] for each in header]


def test_a_frozen_canvas_keeps_its_task_ids_when_it_is_sent(app):
    a, b, c, d, *_ = signatures(app)
    canvas = a | group(b, c) | d
    frozen = canvas.freeze().as_tuple()
    assert canvas().as_tuple() == frozen


def test_celerys_before_and_after_publish_signals_fire_for_each_task_of_a_canvas_in_order(app):
    a, b, c, *_ = signatures(app)
    heard = []
    arpeggio_celery.install(app, queue=app.canvases, trust_hooks=True)

    def before(sender, headers, body, properties, **_):
        heard.append((sender, list(body[0])))
        headers['tenant'], body[1]['n'], properties['priority'] = 'acme', 1, 7

    def after(sender, **_):
        heard.append((sender, taken(app, app.canvases)))

    signals.before_task_publish.connect(before)
    signals.after_task_publish.connect(after)
    try:
        (a | b.on_error(c))(5)
    finally:
        signals.before_task_publish.disconnect(before)
        signals.after_task_publish.disconnect(after)
    assert heard == [('a', [5]), ('a', []), ('b', [None]), ('b', [])]
    last = sent(app)['kwargs']['tasks'][1]
    assert (last.get('args'), last['kwargs'], last['options']['priority']) == (None, {'n': 1}, 7)
    assert last['options']['headers'] == last['options']['link_error'][0]['options']['headers'] == {'tenant': 'acme'}


def test_a_task_routed_by_exchange_and_routing_key_is_sent_with_the_name_of_the_bound_queue(app):
    app.conf.task_queues = [Queue('video', Exchange('media', 'topic'), 'media.#')]
    app.conf.task_routes = {'a': {'exchange': 'media', 'routing_key': 'media.cut'}}
    chain(app.tasks['a'].s())()
    assert sent(app)['options']['queue'] == 'video'


def test_sending_a_chain_raises_type_error_for_wrong_arguments_of_its_first_task_but_not_of_later_tasks(app):
    one = task(app, 'one', double)
    with pytest.raises(TypeError):
        (one.s() | one.s())()
    (one.s(1) | one.s(2))()
    assert outline(sent(app)) == '(one | one)'


class ReadsResult(Task):
    def apply_async(self, args=None, kwargs=None, **options):
        return super().apply_async(args, {'key': str(args[0])}, **options)


class RunsHere(Task):
    def apply_async(self, args=None, kwargs=None, **options):
        return self.apply(args, kwargs, **options)


@pytest.mark.parametrize(
    ('settings', 'of_task', 'reason'),
    [
        ({}, {'serializer': 'pickle'}, 'the task last uses the serializer pickle'),
        ({'result_serializer': 'pickle'}, {}, 'result_serializer uses the serializer pickle'),
        ({'result_backend': 'rpc://'}, {}, 'rpc://'),
        ({}, {'base': ReadsResult}, 'of last needs the result of the previous step'),
        ({'task_routes': [by_size]}, {}, 'needs the'),
        (
            {'task_routes': {'last': {'queue': Broadcast('all')}}},
            {},
            'last is not routed to exactly one queue: it is broadcast',
        ),
        ({}, {'base': RunsHere}, 'runs the task in the calling process'),
    ],
)
def test_an_unsupported_canvas_falls_back_to_plain_celery_with_one_log_line(app, caplog, settings, of_task, reason):
    app.conf.update(settings)
    canvas = app.tasks['a'].s() | task(app, 'last', **of_task).s()
    assert [arpeggio_celery.workflow_name(canvas.clone()()) for _ in range(2)] == [None, None]
    assert natively_sent(app) == ['a', 'a']
    assert [reason in message for message in logged(caplog)] == [True]
    arpeggio_celery.install(app, fallback=False)
    with pytest.raises(arpeggio_celery.UnsupportedCanvas, match=reason):
        canvas()
    assert natively_sent(app) == []


@pytest.mark.parametrize('when', [{'countdown': 491 * 86_400}, {'eta': datetime(2999, 1, 1)}])
def test_a_delayed_canvas_falls_back_to_plain_celery_only_if_it_is_due_in_more_than_490_days(app, caplog, when):
    a, b, *_ = signatures(app)
    (a | b).apply_async(**when)
    (b | a.clone().set(**when)).apply_async()
    assert natively_sent(app) == ['a', 'b']
    assert 'the task a is due in more than 490 days' in logged(caplog)[0]
    for options in [{**when, 'arpeggio': True}, {'countdown': 601}, {'countdown': 489 * 86_400}]:
        (a | b).apply_async(**options)
        assert outline(sent(app)) == '(a | b)'


def test_a_task_whose_apply_async_defers_sending_until_a_database_commit_is_sent_once(app):
    on_commit = []

    class AfterCommit(Task):
        def apply_async(self, *args, **options):
            on_commit.append(lambda: Task.apply_async(self, *args, **options))

    (task(app, 'late', base=AfterCommit).s() | app.tasks['a'].s())()
    for send in on_commit:
        send()
    assert natively_sent(app) == ['late']


class FileLock(Task):
    """A duplicate is dropped without a word."""

    def apply_async(self, args=None, kwargs=None, **options):
        try:
            os.mkdir(self.folder / self.name)
        except Exception:
            return None
        return super().apply_async(args, kwargs, **options)

    def held(self):
        return os.listdir(self.folder)


class RowAfterSending(Task):
    def apply_async(self, args=None, kwargs=None, **options):
        result = super().apply_async(args, kwargs, **options)
        self.database.execute('insert into held values (?)', (self.name,))
        return result

    def held(self):
        return [name for (name,) in self.database.execute('select * from held')]


class SetLock(Task):
    def apply_async(self, args=None, kwargs=None, **options):
        if self.name in self.names:
            raise LookupError('already queued')
        self.names.add(self.name)
        return super().apply_async(args, kwargs, **options)

    def held(self):
        return list(self.names)


class DictLock(Task):
    def apply_async(self, args=None, kwargs=None, **options):
        return super().apply_async(args, kwargs, **options) if self.lock() else None

    def lock(self):
        is_free = self.name not in self.times
        self.times[str(self.name)] = time.time()
        return is_free

    def held(self):
        return list(self.times)


@pytest.mark.parametrize('base', [FileLock, RowAfterSending, SetLock, DictLock])
@pytest.mark.parametrize(
    ('source', 'first', 'held'),
    [
        ('(x | y)()', ['x'], ['x']),
        ('(x | reads)()', ['x'], ['x']),
        ('group(x, y, reads)(1)', ['x', 'y', 'reads'], ['x', 'y']),
        ('(a | y.set(immutable=True))()', ['a'], []),
        ('(a | b).on_error(y.set(immutable=True))()', ['a'], []),
    ],
)
def test_an_apply_async_override_locks_once_and_only_for_tasks_that_are_sent(app, folder, base, source, first, held):
    database = sqlite3.connect(':memory:')
    database.execute('create table held (name)')
    shared = {'base': base, 'folder': folder, 'database': database, 'names': set(), 'times': {}}
    x, y = (task(app, name, at_most_one, **shared) for name in 'xy')
    names = {'x': x.s(), 'y': y.s(), 'reads': task(app, 'reads', base=ReadsResult).s(), 'group': group}
    eval(source, {**names, **dict(zip('ab', signatures(app)))})
    assert (natively_sent(app), sorted(x.held()), sys.getprofile()) == (first, held, None)
    database.close()


def test_a_task_whose_apply_async_override_ignores_the_given_producer_is_sent_once(app):
    class OwnProducer(Task):
        def apply_async(self, args=None, kwargs=None, producer=None, **options):
            return super().apply_async(args, kwargs, **options)

    own = task(app, 'own', base=OwnProducer)
    (own.s() | own.si())()
    assert natively_sent(app) == ['own']


def test_with_trust_hooks_a_canvas_that_falls_back_to_celery_is_sent_although_its_task_takes_a_lock(app, folder):
    arpeggio_celery.install(app, queue=app.canvases, trust_hooks=True)
    (task(app, 'x', base=FileLock, folder=folder).s() | task(app, 'reads', base=ReadsResult).s())()
    assert natively_sent(app) == ['x']


@pytest.mark.parametrize('hook', ['router', 'send_task', 'before_task_publish', 'after_task_publish'])
def test_a_router_or_publish_hook_with_side_effects_causes_a_logged_fallback_to_celery(app, folder, caplog, hook):
    a, b, *_ = signatures(app)

    def lock(name=None, *_, sender=None, **__):
        (folder / (name or sender)).mkdir()

    if hook == 'router':
        app.conf.task_routes = [lock]
    elif hook == 'send_task':
        app.send_task = lambda *args, **options: lock(*args) or Celery.send_task(app, *args, **options)
    else:
        getattr(signals, hook).connect(lock)
    (a | b)()
    signals.before_task_publish.disconnect(lock)
    signals.after_task_publish.disconnect(lock)
    assert (natively_sent(app), os.listdir(folder)) == (['a'], ['a'])
    assert ['may have a side effect' in each and 'posix.mkdir' in each for each in logged(caplog)] == [True]


tenant = contextvars.ContextVar('tenant', default='acme')
of_thread = threading.local()


class WithTenant(Task):
    def apply_async(self, args=None, kwargs=None, **options):
        import colorsys  # noqa: F401 (an import reads files)

        logging.getLogger('shop').warning('sending %s', self.name)
        options.setdefault('headers', {})['tenant'] = tenant.get()
        self.headers_in(options).update(user=getattr(of_thread, 'user', None), step=self.name)
        options['headers']['request'] = f'{uuid.uuid4()} {datetime.now()} {os.getpid()} {json.dumps(kwargs)}'
        return super().apply_async(args, kwargs, **options)

    def headers_in(self, options):
        return options['headers']


def test_an_apply_async_override_that_only_adds_headers_does_not_cause_a_fallback_to_plain_celery(app, caplog):
    canvas = group(task(app, name, base=WithTenant).s() for name in 'xy').set(headers={'own': 1})
    canvas()
    headers = [each['options']['headers'] for each in sent(app)['kwargs']['tasks'][0]['kwargs']['tasks']]
    assert [(each['own'], each['tenant'], each['step']) for each in headers] == [(1, 'acme', 'x'), (1, 'acme', 'y')]
    assert (canvas.options['headers'], logged(caplog)) == ({'own': 1}, [])


def test_sending_a_canvas_leaves_an_active_python_profiler_installed(app):
    def profiler(*_):
        pass

    canvas = chain(task(app, 'x', base=WithTenant).s())
    sys.setprofile(profiler)
    try:
        canvas()
        assert sys.getprofile() is profiler
    finally:
        sys.setprofile(None)
    assert natively_sent(app) == ['x']


def test_an_error_in_the_apply_async_override_of_a_later_task_is_not_raised_to_the_sender_of_the_chain(app):
    class Refuses(Task):
        def apply_async(self, *_, **__):
            raise PermissionError

    (app.tasks['a'].s() | task(app, 'x', base=Refuses).si())()
    assert natively_sent(app) == ['a']


@pytest.mark.parametrize(
    ('source', 'rest', 'first'),
    [
        ('chord([a], b | c).apply_async(arpeggio=False)', 'embed["chord"]', ['b']),
        ('chord([a.set(arpeggio=False)], group(b, c))()', 'embed["chord"]', ['b', 'c']),
        ('chord([a], b.on_error(c)).apply_async(arpeggio=False)', 'embed["chord"]', ['b']),
        ('(a | group(b, c)).apply_async(arpeggio=False)', 'embed["chain"][-1]', ['b', 'c']),
        ('(a | group(b, c)).apply_async(serializer="pickle")', 'embed["chain"][-1]', ['b', 'c']),
        ('a.apply_async(link=b | c, arpeggio=False)', 'embed["callbacks"][0]', ['b']),
        ('a.apply_async(link_error=b | c, arpeggio=False)', 'embed["errbacks"][0]', ['b']),
        ('polling() or chord([a], b | c).apply_async(arpeggio=False)', 'args[1]', ['b']),
    ],
)
def test_a_canvas_that_started_on_plain_celery_also_sends_its_later_steps_by_plain_celery(app, source, rest, first):
    def polling():
        app.backend.apply_chord = lambda of, body, **_: app.backend.fallback_chord_unlock(app.GroupResult(*of), body)

    eval(source, {'chord': chord, 'group': group, 'polling': polling, **dict(zip('abc', signatures(app)))})
    message = taken(app, app.conf.task_default_queue)[0]
    args, _, embed = pickle.loads(message.body) if 'pickle' in source else message.payload
    app.signature(eval(rest, {'args': args, 'embed': embed})).delay([1])
    assert natively_sent(app) == first


def test_a_chain_used_as_the_link_of_a_plain_celery_call_still_goes_through_arpeggio_when_called_directly(app):
    a, b, c, *_ = signatures(app)
    callback = b | c
    a.apply_async(link=callback, arpeggio=False)
    assert natively_sent(app) == ['a']
    callback()
    assert outline(sent(app)) == '(b | c)'


def test_single_tasks_other_apps_and_canvases_that_opt_out_use_plain_celery_without_a_log_line(app, caplog):
    a, b, c, d, e, _ = signatures(app)
    other = Celery('other', broker='memory://', backend='cache+memory://', set_as_current=False)
    other.conf.task_default_queue = app.conf.task_default_queue
    a.delay()
    (b | a).apply_async(arpeggio=False)
    group(c, d.set(arpeggio=False) | e)()
    (task(other, 'x').s() | other.signature('y'))()
    assert (natively_sent(app), logged(caplog)) == (['a', 'b', 'c', 'd', 'x'], [])


def test_an_app_with_task_always_eager_runs_its_canvases_in_the_calling_process(app):
    app.conf.task_always_eager = True
    twice = task(app, 'twice', double)
    assert (twice.s(1) | twice.s()).apply_async(arpeggio={'deadline': 5}).get() == 4
    assert natively_sent(app) == []


def test_settings_in_the_arpeggio_option_such_as_deadline_are_sent_in_the_message_of_the_canvas(app):
    a, b, *_ = signatures(app)
    result = (a | b).set(arpeggio={'deadline': 60})()
    [message] = taken(app, app.canvases)
    assert message.payload[1] == {'deadline': 60, 'as_celery': True}
    assert arpeggio_celery.workflow_name(result) == f'canvas-{message.headers["id"]}'
    with pytest.raises(TypeError, match="the option arpeggio is 'no'"):
        (a | b).apply_async(arpeggio='no')


def test_the_title_option_of_a_canvas_is_sent_as_a_message_header_and_truncated_if_too_long(app):
    a, b, *_ = signatures(app)
    for title in (None, 7, 'long \ud800' * 100):
        (a | b).apply_async(arpeggio={'title': title})
    untitled, number, long = taken(app, app.canvases)
    assert 'arpeggio_title' not in untitled.headers
    assert (number.headers['arpeggio_title'], number.payload[1]) == ('7', {'as_celery': True})
    assert long.headers['arpeggio_title'] == ('long ?' * 100)[:121]


def test_a_canvas_with_the_title_option_can_still_fall_back_to_plain_celery(app):
    a, b, *_ = signatures(app)
    (a | b).apply_async(countdown=500 * 86400, arpeggio={'title': 'in two years'})
    assert natively_sent(app) == ['a']


def test_a_canvas_above_the_size_limit_of_the_operator_raises_and_is_not_sent_if_fallback_is_off(app):
    limits = (Path(__file__).parents[2] / 'core/base/limits.ts').read_text()
    max_mib = int(re.search(r'sentCanvasBytes: (\d+) \* 1024 \* 1024', limits)[1])
    arpeggio_celery.install(app, queue=app.canvases, fallback=False)
    with pytest.raises(arpeggio_celery.UnsupportedCanvas, match=f'larger than {max_mib} MiB'):
        chain(app.tasks['a'].s('x' * max_mib * 2**20))()
    assert natively_sent(app) == []


def test_result_get_reads_the_backend_again_if_it_missed_the_notification_of_the_result(app, monkeypatch):
    a, b, *_ = signatures(app)
    result = (a | b)()
    wait = app.backend.wait_for_pending

    def miss_it(_result, timeout, **_):
        assert timeout is not None, 'this wait would never end'
        app.backend.mark_as_done(result.id, 7)
        monkeypatch.setattr(app.backend, 'wait_for_pending', wait)
        time.sleep(timeout)
        raise TimeoutError

    monkeypatch.setattr(waiting, 'RECHECK_SECONDS', 0.05)
    with pytest.raises(TimeoutError):
        result.get(timeout=0.12, interval=0.01)
    monkeypatch.setattr(app.backend, 'wait_for_pending', miss_it)
    assert result.get() == 7
    assert pickle.loads(pickle.dumps(result)).id == result.id


def test_get_on_a_chord_raises_the_error_of_a_header_task_that_fails_just_as_the_wait_begins(app, monkeypatch):
    a, b, *_ = signatures(app)
    result = chord([a], b)()

    def fail_both(_result, **_):
        app.backend.mark_as_failure(result.parent[0].id, KeyError('gone'))
        raise ChordError

    monkeypatch.setattr(type(app.backend), 'is_async', True)
    monkeypatch.setattr(app.backend, 'wait_for_pending', fail_both)
    with pytest.raises(KeyError):
        result.get()


@pytest.mark.parametrize(('ended', 'raised'), [(2, ChordError), (1, KeyError)])
def test_polling_a_failed_chord_raises_chord_error_only_if_its_whole_header_has_ended(app, monkeypatch, ended, raised):
    a, b, c, *_ = signatures(app)
    result = chord([a, b], c)()
    ends = [
        lambda: [app.backend.mark_as_failure(each.id, KeyError('gone')) for each in result.parent.results[:ended]],
        lambda: None,
        lambda: app.backend.mark_as_failure(result.id, ChordError('Dependency raised')),
    ]
    monkeypatch.setattr(time, 'sleep', lambda _: ends.pop(0)())
    with pytest.raises(raised):
        result.get()


def test_a_task_in_the_finally_option_follows_task_routes_and_is_sent_without_task_ids(app):
    a, b, *_ = signatures(app)
    app.conf.task_routes = {'b': {'queue': 'cleaning'}}
    a.apply_async(arpeggio={'finally': b.clone((1,)), 'deadline': 5})
    [message] = taken(app, app.canvases)
    [last] = message.payload[1]['finally']
    assert (last['task'], last['args'], last['options']['queue']) == ('b', [1], 'cleaning')
    assert not {'task_id', 'root_id', 'parent_id'} & set(last['options'])


@pytest.mark.parametrize(
    ('source', 'error', 'says'),
    [
        ("a.apply_async(arpeggio={'finally': ['b']})", TypeError, r"finally\[0\] is 'b'; give a signature"),
        ("a.apply_async(arpeggio={'finally': [b, b | c]})", TypeError, r'finally\[1\] must be a single task'),
        ("a.apply_async(arpeggio={'finally': [b.set(task_id='x')]})", TypeError, 'remove the id'),
        ("(a.set(arpeggio={'finally': [c]}) | b)()", TypeError, 'applies to the whole canvas'),
        ("a.type.apply_async(arpeggio={'finally': [c]})", TypeError, 'finally needs a signature'),
        ("(a | b.set(arpeggio=False)).apply_async(arpeggio={'finally': c})", 'Unsupported', 'needs the operator'),
        ("a.set(serializer='pickle').apply_async(arpeggio={'finally': c})", 'Unsupported', 'reads only json'),
    ],
)
def test_a_finally_option_that_cannot_be_honoured_raises_an_error_and_nothing_is_sent(app, source, error, says):
    with pytest.raises(arpeggio_celery.UnsupportedCanvas if error == 'Unsupported' else error, match=says):
        eval(source, dict(zip('abcdef', signatures(app))))
    assert natively_sent(app) == []


@pytest.mark.parametrize(
    'settings',
    [{'limit': {'name': 'n'}}, {'deadline': 5}, {'max_parallel': 2}, {'waitForRelease': 'Required'}, {'dealine': 5}],
)
@pytest.mark.parametrize(
    ('source', 'error'),
    [
        ("(a | b.set(serializer='pickle')).apply_async(arpeggio=settings)", arpeggio_celery.UnsupportedCanvas),
        ('(a | b.set(arpeggio=False)).set(arpeggio=settings).delay()', arpeggio_celery.UnsupportedCanvas),
        ('(a.set(arpeggio=settings) | b)()', TypeError),
        ('a.type.apply_async(arpeggio=settings)', TypeError),
        ('a.type.apply_async(link=(b | c).set(arpeggio=settings))', arpeggio_celery.UnsupportedCanvas),
        ('(a.set(arpeggio=False) | b.set(arpeggio=settings))()', arpeggio_celery.UnsupportedCanvas),
    ],
)
def test_a_setting_that_celery_would_ignore_raises_an_error_and_nothing_is_sent(app, settings, source, error):
    with pytest.raises(error, match=next(iter(settings))):
        eval(source, dict(zip('abcdef', signatures(app)), settings=settings))
    assert natively_sent(app) == []


def test_a_single_signature_with_a_limit_goes_to_the_operator(app):
    signatures(app)[0].apply_async(arpeggio={'limit': {'name': 'n'}})
    assert [message.payload[1]['limit'] for message in taken(app, app.canvases)] == [{'name': 'n'}]


def test_a_canvas_with_only_settings_that_celery_cannot_break_may_run_natively(app):
    a, b, *_ = signatures(app)
    settings = {'title': 't', 'ttl_after_finished': 5, 'show_result': False, 'limit': None}
    (a | b.set(arpeggio=False)).apply_async(arpeggio=settings)
    assert len(natively_sent(app)) == 1


@pytest.mark.parametrize('method', ['apply', 'apply_async'])
def test_a_canvas_with_a_limit_and_a_deadline_runs_eagerly(app, method):
    app.conf.task_always_eager = method == 'apply_async'

    @app.task(shared=False)
    def double(n):
        return 2 * n

    settings = {'limit': {'name': 'n'}, 'deadline': 5}
    assert getattr(double.s(1) | double.s(), method)(arpeggio=settings).get() == 4
    assert getattr(group(double.s(1), double.s(2)), method)(arpeggio=settings).get() == [2, 4]
    assert getattr(double, method)((1,), arpeggio=settings).get() == 2


@pytest.mark.parametrize(('divisor', 'state'), [(1, 'Succeeded'), (0, 'Failed')])
def test_a_task_in_the_finally_option_also_runs_with_task_always_eager(app, divisor, state):
    app.conf.task_always_eager = True
    outcomes = []

    @app.task(shared=False)
    def invert(n):
        return 1 / n

    @app.task(shared=False)
    def note(outcome):
        outcomes.append(outcome)

    group(invert.s(1), invert.s(divisor)).apply_async(arpeggio={'finally': [note.s()]})
    assert [each['state'] for each in outcomes] == [state]
