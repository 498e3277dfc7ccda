import pytest

from arpeggio_launcher.pod_status import clear_online_mark, mark_online, report_termination
from arpeggio_launcher.user_app.app_import import find_app_or_refuse
from startup_probe import is_online


def test_a_pod_is_ready_once_its_worker_is_online(termination_log):
    assert not is_online(termination_log, 1)
    mark_online()
    assert is_online(termination_log, 1)


def test_a_pod_whose_app_cannot_be_imported_is_never_ready(termination_log):
    with pytest.raises(SystemExit) as ended:
        find_app_or_refuse(__import__, 'nowhere')
    assert ended.value.code == 78
    assert termination_log.read_text().startswith('AppNotImportable: the Celery app nowhere cannot be imported')
    assert not is_online(termination_log, 1)


def test_a_worker_that_reports_why_it_terminates_is_no_longer_online(termination_log):
    mark_online()
    report_termination('WorkerStalled', 'it hangs,\n  and starts again')
    assert termination_log.read_text() == 'WorkerStalled: it hangs, and starts again'
    assert not is_online(termination_log, 1)


def test_the_termination_log_gets_the_reason_even_if_the_error_has_invalid_unicode(termination_log):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr('arpeggio_launcher.pod_status.log', lambda _: None)
        report_termination('AppNotImportable', 'no file größe-\udcff.py')
    assert termination_log.read_text(encoding='utf-8') == 'AppNotImportable: no file größe-?.py'


def test_marking_a_worker_offline_empties_the_termination_log_unless_it_holds_a_termination_reason(termination_log):
    mark_online()
    clear_online_mark()
    assert termination_log.read_text() == ''
    report_termination('WorkerStalled', 'it hangs')
    clear_online_mark()
    assert termination_log.read_text() == 'WorkerStalled: it hangs'
