from unittest.mock import Mock

from tasks import app


def test_the_user_is_notified_of_the_thumbnail(arpeggio):
    run = arpeggio.run('workflow.yaml', app)
    assert run.result == {'to': 'user-42', 'message': 'your thumbnail of 16 x 12 is ready'}


def test_a_failed_run_cleans_up_and_sends_no_notification(arpeggio):
    run = arpeggio.run('workflow.yaml', app, tasks={'make_thumbnail': Mock(side_effect=ValueError)})
    assert run.state == 'Failed'
    assert run.calls_of('notify_user') == []
    assert run.calls_of('clean_up')[0].result['after'] == 'Failed'
