"""The entry point of the launcher. It checks the image, and then starts a Celery worker or beat, or describes the app.

The order of the steps matters: some must run before Celery is imported, and before gevent patches Python. This module
and its top-level imports also run on Python 3.6, so that such an image gets a clear error.
"""

import os
import signal
import sys

from .shared_with_operator import DESCRIBE_OPTION, DESCRIPTION_BEGUN, GKE_DRIVER_FOLDER
from .startup.image_check import import_celery, refuse_release, require_python


def main() -> None:
    # Until Celery listens for signals, the first process of a container would ignore SIGTERM.
    signal.signal(signal.SIGTERM, lambda *_: os._exit(143))
    require_python()
    from .pod import Pod

    pod = Pod(os.environ)
    if pod.gpus:
        from .gpus.search_path import use_gke_driver

        use_gke_driver(pod.gpus.get('gkeFolder', GKE_DRIVER_FOLDER))
    from .startup.restart import Command, show_celery_command

    command = Command()
    show_celery_command(sys.argv[1:])
    if sys.argv[1:2] == [DESCRIBE_OPTION]:
        print('\n' + DESCRIPTION_BEGUN, flush=True)
        import_celery('prefork')
        from .app_reports.app_description import print_description

        print_description(sys.argv[2])

    if 'ARPEGGIO_STOP_MARKER' in os.environ:
        from .startup.init_process import fork_worker

        fork_worker(os.environ.pop('ARPEGGIO_STOP_MARKER'))
        command.env.pop('ARPEGGIO_STOP_MARKER', None)

    from .liveness.hang_guard import HangGuard
    from .startup import native_threads  # noqa: F401

    if sys.argv[3:4] == ['beat']:
        import_celery('prefork')
        from .beat.run_beat import run_beat

        sys.exit(run_beat(pod, sys.argv[1:]))
    guard = HangGuard(pod.options.get('hangingSeconds') or 60)
    guard.start_process()
    gpu_monitor = None
    if pod.gpus:
        from .gpus.monitor import start_monitor

        gpu_monitor = start_monitor(pod.gpus)
    import_celery(pod.pool_type)
    try:
        from .run_worker import run_worker
    except ImportError as error:
        refuse_release('lacks a module or attribute that Arpeggio needs ({})'.format(error))
    sys.exit(run_worker(pod, guard, gpu_monitor, command))


if __name__ == '__main__':
    main()
