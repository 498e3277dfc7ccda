import sys


def test_the_pytest_plugin_imports_neither_celery_nor_the_fixture_for_a_test_that_does_not_use_the_fixture():
    loaded = sorted(name for name in sys.modules if name.startswith(('arpeggio', 'celery')))
    assert loaded == ['arpeggio_cli', 'arpeggio_cli.pytest_plugin']
