import json
import re
import threading

import pytest
from celery import Celery
from kombu import Exchange, Queue, binding
from kombu.common import Broadcast

from arpeggio_launcher.user_app.app_routes import AppRoutes

JOBS = Exchange('jobs', type='topic')
PLAIN = Exchange('plain')
QUEUES = [
    Queue('celery', JOBS, 'jobs.default'),
    Queue('images', JOBS, 'jobs.image.#'),
    Queue('mail', [binding(PLAIN, 'letter'), binding(PLAIN, 'card')]),
]


def work():
    pass


def app_with(decorator=None, namespace=None, **settings):
    app = Celery(set_as_current=False, broker='memory://')
    app.config_from_object(settings, namespace=namespace)
    app.task(name='shop.work', shared=False, **decorator or {})(work)
    return app


def by_name(name, *_args, **_kwargs):
    return {'queue': 'heavy'} if name == 'shop.work' else None


class OldRouter:
    def route_for_task(self, *_):
        return {'queue': 'heavy'}


def queues_that_get_a_call(app):
    names = ['celery', 'heavy', 'images', 'mail', 'site']
    with app.connection() as connection:
        channel = connection.default_channel
        channel.state.clear()
        for queue in app.amqp.queues.values():
            queue(channel).declare()
        app.tasks['shop.work'].delay()
        return [name for name in names if channel.queue_purge(name)]


@pytest.mark.parametrize(
    ('settings', 'queue'),
    [
        ({}, 'celery'),
        ({'decorator': {'queue': 'heavy'}, 'task_routes': {'shop.*': 'mail'}}, 'heavy'),
        ({'task_routes': ([(re.compile(r'shop\.(work|rest)'), {'queue': 'heavy'})],)}, 'heavy'),
        ({'task_routes': [by_name, {'shop.work': 'mail'}]}, 'heavy'),
        ({'task_routes': [f'{__name__}.OldRouter']}, 'heavy'),
        ({'namespace': 'CELERY', 'CELERY_TASK_ROUTES': {'shop.*': {'queue': 'heavy'}}}, 'heavy'),
        ({'namespace': 'CELERY', 'CELERY_TASK_DEFAULT_QUEUE': 'site'}, 'site'),
        ({'CELERY_ROUTES': {'shop.work': {'queue': 'heavy'}}}, 'heavy'),
        ({'task_routes': {'shop.work': {'routing_key': 'heavy'}}}, 'celery'),
        ({'task_queues': QUEUES, 'task_routes': {'shop.work': {'routing_key': 'jobs.image.small'}}}, 'images'),
        ({'task_queues': QUEUES, 'decorator': {'exchange': 'plain', 'routing_key': 'card'}}, 'mail'),
    ],
)
def test_the_queue_reported_for_a_task_is_the_queue_to_which_celery_really_sends_it(settings, queue):
    app = app_with(**settings)
    route = AppRoutes(app).tasks['shop.work']
    assert (route.get('queue'), route.get('doubt')) == (queue, None)
    assert queues_that_get_a_call(app) == [queue]


@pytest.mark.parametrize(
    ('settings', 'says'),
    [
        ({'task_routes': [lambda _name, args, *_, **__: 'heavy' if args[0] > 9 else None]}, 'reads the arguments'),
        ({'task_routes': [lambda _name, _args, kwargs, *_, **__: kwargs.get('to')]}, 'reads the arguments'),
        ({'task_routes': ['no.such.router']}, 'raises ModuleNotFoundError'),
        ({'task_queues': QUEUES, 'decorator': {'routing_key': 'jobs.video'}}, 'jobs.video to no queue'),
        ({'task_queues': [*QUEUES, Broadcast('all')], 'decorator': {'queue': 'all'}}, 'is broadcast'),
    ],
)
def test_a_task_whose_route_does_not_lead_to_exactly_one_queue_is_reported_as_uncertain(settings, says):
    assert says in AppRoutes(app_with(**settings)).tasks['shop.work']['doubt']


def test_listing_the_queues_of_an_app_covers_settings_routes_tasks_and_beat_without_changing_the_app():
    app = app_with(
        {'queue': 'heavy'},
        task_queues=[Queue('listed'), Broadcast('all')],
        task_routes={'elsewhere.*': 'foreign'},
        beat_schedule={'nightly': {'task': 'shop.work', 'schedule': 60, 'options': {'queue': 'night'}}},
    )
    assert AppRoutes(app).queue_names() == {'heavy', 'listed', 'foreign', 'night'}
    assert 'heavy' not in app.amqp.queues


def test_a_task_exposes_its_queue_and_priority_to_celery_inspect():
    app = app_with(task_routes={'shop.work': {'queue': 'celery', 'priority': 3}})
    AppRoutes(app).show_to_inspect()
    assert json.loads(app.tasks['shop.work'].arpeggio_route) == {'queue': 'celery', 'isDefault': False, 'priority': 3}


def test_a_task_router_that_never_returns_times_out_instead_of_blocking_the_worker(monkeypatch):
    monkeypatch.setattr('arpeggio_launcher.user_app.app_routes.MAX_SECONDS', 0.01)
    released = threading.Event()
    app = Celery(set_as_current=False)
    app.conf.task_routes = [lambda *_args, **_options: released.wait() and None]

    @app.task(name='stuck', shared=False)
    def stuck():
        pass

    try:
        assert AppRoutes(app).tasks['stuck'] == {'doubt': 'the router timed out'}
    finally:
        released.set()


def dead_letters_to(exchange, key=None, **more):
    return {'x-dead-letter-exchange': exchange, **({'x-dead-letter-routing-key': key} if key else {}), **more}


DEAD = Exchange('dead')


@pytest.mark.parametrize(
    ('arguments', 'others', 'found'),
    [
        (dead_letters_to('dead', 'a'), [Queue('a', DEAD, 'a'), Queue('b', DEAD, 'b')], {'a'}),
        (dead_letters_to('', 'a'), [Queue('a'), Queue('b')], {'a'}),
        (dead_letters_to('dead'), [Queue('a', [binding(DEAD, 'celery')]), Queue('b')], {'a'}),
        (
            dead_letters_to('', 'later'),
            [Queue('later', queue_arguments=dead_letters_to('', 'celery', **{'x-message-ttl': 5000}))],
            {'later'},
        ),
        (dead_letters_to('', 'a'), [Queue('a', queue_arguments=dead_letters_to('', 'b')), Queue('b')], {'b'}),
        (dead_letters_to('', 'celery'), [], set()),
        ({}, [Queue('dead', DEAD, 'dead')], set()),
    ],
)
def test_the_dead_letter_queues_of_an_app_are_told_apart_from_its_task_queues(arguments, others, found):
    app = app_with(task_queues=[Queue('celery', queue_arguments=arguments), *others])
    assert AppRoutes(app).dead_letter_queues() == found
