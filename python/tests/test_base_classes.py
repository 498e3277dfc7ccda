import importlib.util
import json
import sys
from concurrent.futures.thread import BrokenThreadPool

from arpeggio_launcher.results.base_classes import exported_names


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
