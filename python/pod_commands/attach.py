"""Runs at the start of each Python program of an attached pod, whose PYTHONPATH names the folder of this file.

It gives the program the path that it would have had, and loads the launcher only if the program imports Celery. The
init container writes it as `sitecustomize.py`. A monitoring agent puts its own first, so this file also has the names
of modules that those import before they need the path. Whichever copy runs first takes the folder off the path.
"""

import _thread
import os
import sys
from importlib import import_module
from types import ModuleType

FOLDER, FILE = os.path.split(os.path.abspath(__file__))
NATIVE_THREADS = {'allocate_lock': _thread.allocate_lock, 'start_new_thread': _thread.start_new_thread}


def read(name: str) -> str:
    with open(os.path.join(FOLDER, name), 'rb') as file:
        return os.fsdecode(file.read())


def is_listed() -> bool:
    """Whether the recorded value follows the folder, as it does if the Deployment has it in `env`."""
    return bool(RECORDED) and OURS in os.environ.get('PYTHONPATH', '') + ':'


def own_pythonpath() -> str:
    """The value that the variable would have without the pool."""
    path = os.environ.get('PYTHONPATH', '') + ':'
    return path.replace(OURS if is_listed() else FOLDER + ':', RECORDED + ':')[:-1]


def restore_path() -> None:
    """The variable stays, because this program may start the worker as a child."""
    entries = [os.path.abspath(each) for each in RECORDED.split(':')] if own_pythonpath() and not is_listed() else []
    sys.path[:] = [entry for each in sys.path for entry in (entries if each == FOLDER else [each])]


def load_hooks() -> ModuleType:
    if 'arpeggio_launcher' not in sys.modules:
        argv = getattr(sys, 'argv', [''])
        sys.argv = read('launcher').split('\0')[:-1]
        scope = {'__name__': 'attached'}
        try:
            exec(sys.argv[0], scope)
            exec('sys.meta_path.insert(0, PackedModules(take_sources(), {}))', scope)
        finally:
            sys.argv = argv
        import_module('arpeggio_launcher.startup.image_check').require_python()
        vars(import_module('arpeggio_launcher.startup.native_threads')).update(NATIVE_THREADS)
    return import_module('arpeggio_launcher.attach.hooks')


class FirstImportOfCelery:
    def find_spec(self, name: str, _path: object = None, _target: object = None) -> object:
        # The launcher's own copy of `arpeggio_celery` takes the place of the app's.
        if name not in ('celery', 'arpeggio_celery'):
            return None
        sys.meta_path.remove(self)  # type: ignore[arg-type]
        load_hooks().install(FOLDER, own_pythonpath)
        return import_module('importlib.util').find_spec(name)


def import_hidden_module(name: str, this: object) -> None:
    """Imports the module that this file hides, which then takes its place."""
    try:
        import_module(name)
    except ImportError as error:
        if error.name != name or name != 'sitecustomize':
            raise
    finally:
        if this:
            sys.modules.setdefault(name, this)  # type: ignore[arg-type]


RECORDED = read('pythonpath')
OURS = f'{FOLDER}:{RECORDED}:'
# The launcher may need the hidden module itself.
THIS = None if __name__ == '__main__' else sys.modules.pop(__name__, None)
restore_path()
sys.meta_path.insert(0, FirstImportOfCelery())  # type: ignore[arg-type]
if 'ARPEGGIO_GPUS' in os.environ:
    load_hooks().find_gpu_driver()
if os.getpid() == 1 and FILE == 'sitecustomize.py':
    load_hooks().leave_process_one()
if __name__ == '__main__':
    import_module('runpy').run_module('celery', run_name='__main__', alter_sys=True)
else:
    import_hidden_module(FILE[: -len('.py')], THIS)
