"""Starts `celery beat` in a pod: applies the pool's settings, wraps the scheduler, and then calls Celery's own `main`.

`__main__.py` calls `run_beat`, and an attached pod `run_service`. `_Beat.replacements` lists all patches.
"""

from __future__ import annotations

import contextlib
import faulthandler
import os
import signal
import sys
import tempfile
from typing import Any, Callable, Iterator

import celery.bin.celery as celery_program
from celery import signals
from celery.beat import Scheduler, Service

from ..connections.certificate_check import wait_for_right_certificates
from ..connections.certificate_rules import disable_strict_check_for_ca_file
from ..connections.servers import Servers
from ..connections.silent_redis import check_results, pool_of_backend, pool_of_channel
from ..pod import Pod
from ..pod_status import clear_online_mark, log, refuse
from ..private_names import BEAT, EVERY_PROGRAM
from ..replacing import Replacement, wrap
from ..settings.app_settings import AppSettings
from ..signature_check import check_and_patch
from .capture import Capture
from .guarded_scheduler import WRAPPED, GuardedScheduler
from .publisher import Publisher
from .redbeat_lease import add_lease, is_redbeat
from .sender import Sender
from .state_store import StateStore

# How long the scheduler's loop may hang before the process exits with a traceback, and its container restarts.
HANGING_SECONDS = 120
# Beat's state file is temporary: during a rollout, two pods would share one on a volume. The cursors replace it.
STATE_FILE = 'celerybeat-schedule'


def run_beat(pod: Pod, argv: list[str]) -> Any:
    """`argv` are the arguments of `celery -A app beat …`. Returns what Celery's `main` returns."""
    with _beat_in_pod(pod, app_name=argv[1]) as beat:
        sys.argv = ['celery', *argv, '--schedule', beat.state_file]
        return celery_program.main()


def run_service(pod: Pod, service: Service, start: Callable[[], None]) -> None:
    """Runs a beat that the app's own command has created. `start` is Celery's own method of the service."""
    pod.results_url_of_app = os.environ.get('CELERY_RESULT_BACKEND', '')
    with _beat_in_pod(pod, pod.beat_name) as beat:
        service.schedule_filename = beat.state_file
        beat.settings.other_apps.adopt_used(service.app)
        beat.stop_between_ticks()
        start()


@contextlib.contextmanager
def _beat_in_pod(pod: Pod, app_name: str) -> Iterator[_Beat]:
    disable_strict_check_for_ca_file(pod)
    wait_for_right_certificates(pod)
    beat = _Beat(pod, app_name)
    check_and_patch(beat.replacements(), EVERY_PROGRAM, BEAT, {'celery.beat:Scheduler': ' '.join(WRAPPED)})
    try:
        with tempfile.TemporaryDirectory() as folder:
            beat.state_file = os.path.join(folder, STATE_FILE)
            yield beat
    finally:
        clear_online_mark()
        beat.end()


class _Beat:
    def __init__(self, pod: Pod, app_name: str) -> None:
        self._pod = pod
        self._servers = Servers(pod, os.environ)
        os.environ.update(self._servers.variables())
        self.settings = AppSettings(pod, self._servers, 'beat')
        signals.import_modules.connect(self.settings.put_into_app, weak=False)
        self._state_store = StateStore(
            self._servers.connect_to_in_flight_store(), self._servers.broker_prefix, pod, app_name
        )
        self._capture = Capture(self._servers.broker_url)
        self._sender: Sender | None = None
        self._must_stop = False
        self._is_redbeat = False
        self.state_file = ''

    def replacements(self) -> Iterator[Replacement]:
        yield from self.settings.other_apps.replacements()
        # Sends each due entry once.
        yield wrap('celery.beat:Service.get_scheduler(self, lazy, extension_namespace)', self._guard_scheduler)
        # Stops beat between two ticks.
        yield wrap('celery.apps.beat:Beat.install_sync_handler(self, service)', self.stop_between_ticks)
        # Captures the messages of beat for its outbox.
        yield wrap(
            'kombu:Producer._publish(self, body, priority, content_type, content_encoding, headers, properties, '
            'routing_key, mandatory, immediate, exchange, declare)',
            self._capture.take,
        )
        # Keeps beat from subscribing to results.
        yield wrap(
            'celery.backends.redis:RedisBackend.on_task_call(self, producer, task_id)', self._capture.skip_subscription
        )
        # These five add deadlines.
        yield wrap('kombu.transport.redis:Channel._get_pool(self, asynchronous)', pool_of_channel)
        yield wrap('kombu.transport.redis:SentinelChannel._get_pool(self, asynchronous)', pool_of_channel)
        yield wrap('celery.backends.redis:RedisBackend._get_pool(self)', pool_of_backend)
        yield wrap('celery.backends.redis:SentinelBackend._get_pool(self)', pool_of_backend)
        yield wrap('celery.backends.redis:ResultConsumer.drain_events(self, timeout)', check_results)

    def end(self) -> None:
        if self._sender:
            self._sender.release()

    def _guard_scheduler(self, make: Callable[..., Scheduler], service: Service, lazy: bool = False) -> Scheduler:
        self.settings.put(service.app.conf)  # The application's modules may have changed them.
        self._is_redbeat = is_redbeat(_checked_class(make, service))
        scheduler = make(service, lazy)
        if lazy:
            return scheduler
        publisher = Publisher(service.app, self._servers)
        self._sender = Sender(self._state_store, publisher, self._check_for_exit)
        if self._is_redbeat:
            add_lease(scheduler, self._sender, self._check_for_exit)
        else:
            scheduler.producer = publisher.producer  # The scheduler's own would wait silently for the broker.
            GuardedScheduler(scheduler, self._sender, self._capture, self._check_for_exit)
        return scheduler

    def stop_between_ticks(self, *_: object) -> None:
        """Celery's own handler saves the state at any moment, also that of a run that is not sent yet."""
        with contextlib.suppress(ValueError):  # An app may run its beat in a thread.
            for number in (signal.SIGTERM, signal.SIGINT):
                signal.signal(number, self._stop)

    def _stop(self, *_: object) -> None:
        """RedBeat may be waiting for its lock or the broker. It must not be killed, because its lock would stay."""
        is_repeated, self._must_stop = self._must_stop, True
        if self._is_redbeat and not is_repeated:
            raise SystemExit

    def _check_for_exit(self) -> None:
        if self._must_stop:
            raise SystemExit
        servers = Servers(self._pod, os.environ)
        if (servers.broker_url, servers.results_url) != (self._servers.broker_url, self._servers.results_url):
            log('the connection Secret has changed; restarting beat')
            raise SystemExit
        if not self._is_redbeat:
            seconds = self._pod.options.get('hangingSeconds') or HANGING_SECONDS
            faulthandler.dump_traceback_later(seconds, exit=True, file=2)


def _checked_class(make: Callable[..., Scheduler], service: Service) -> type:
    """Refuses a scheduler that cannot be loaded."""
    advice = 'correct spec.celery.beat.scheduler, or beat_scheduler of the app'
    try:
        kind = type(make(service, True))
    except (ImportError, AttributeError, ValueError) as error:
        refuse('AppNotImportable', f'the scheduler {service.scheduler_cls} cannot be loaded ({error}): {advice}')
    if hasattr(kind, '_get_crontab_exclude_query'):
        from django.db.models import Q

        # django-celery-beat loads a crontab only within two hours of its hour. Outside them the entry would have no
        # cursor and no next run, and a missed run would wait for most of a day.
        kind._get_crontab_exclude_query = lambda _: Q()
    return kind
