import functools

from celery import Celery, Task

from arpeggio_launcher.stop_notice import FILE_VARIABLE, StopNotice


def test_task_retry_passes_on_the_publishing_option_named_retry(monkeypatch, tmp_path):
    monkeypatch.setenv(FILE_VARIABLE, str(tmp_path / 'stop'))
    monkeypatch.setattr('celery.app.task.Context.arpeggio_stop_deadline', None, raising=False)
    app = Celery(set_as_current=False)

    @app.task(shared=False)
    def task():
        pass

    task.push_request(id='a', called_directly=False, is_eager=True)
    retry = functools.partial(StopNotice(None).retry_unless_requeued, Task.retry)

    assert retry(task, retry=False, throw=False).sig.options['retry'] is False
