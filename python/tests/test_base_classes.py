import importlib.util
import json
import sys
from concurrent.futures.thread import BrokenThreadPool

from billiard.exceptions import WorkerLostError
from celery import Celery
from celery.app.task import Context

from arpeggio_launcher.raised_errors import with_facts
from arpeggio_launcher.replacing import replace_all, wrap
from arpeggio_launcher.results.base_classes import add_base_classes, exported_names, record_facts


def test_an_exception_has_the_names_under_which_its_package_exports_it_and_its_bases():
    assert exported_names(json.decoder.JSONDecodeError) == ('json.JSONDecodeError',)
    assert exported_names(BrokenThreadPool) == ('concurrent.futures.BrokenExecutor',)


def test_the_search_for_names_loads_no_lazy_module(tmp_path, monkeypatch):
    (tmp_path / 'lazy.py').write_text('raise SystemError')
    spec = importlib.util.spec_from_file_location('lazy', tmp_path / 'lazy.py')
    module = importlib.util.module_from_spec(spec)
    importlib.util.LazyLoader(spec.loader).exec_module(module)
    monkeypatch.setitem(sys.modules, 'lazy', module)
    assert exported_names(type('Declined', (Exception,), {})) == ()


def test_the_facts_of_an_error_are_stored_with_it_also_for_the_rest_of_its_chain(request):
    owner = 'celery.backends.cache:CacheBackend'
    patches = [wrap(f'{owner}.store_result', record_facts), wrap(f'{owner}._get_result_meta', add_base_classes)]
    request.addfinalizer(replace_all(patches))
    backend = Celery(backend='cache+memory://', set_as_current=False).backend
    context = Context(id='first', chain=[{'task': 'b', 'options': {'task_id': 'last'}}])
    backend.mark_as_failure('first', with_facts(WorkerLostError('gone'), exc_forbidden_by='app'), request=context)
    stored = [backend.decode(backend.get(backend.get_key_for_task(each))) for each in ('first', 'last')]
    assert [each['result']['exc_forbidden_by'] for each in stored] == ['app', 'app']
