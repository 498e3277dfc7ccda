import functools

import pytest
from celery import Celery, chord
from celery.exceptions import ChordError

from arpeggio_launcher.request_placeholders.replacement import marked_as_replacement
from arpeggio_launcher.results.client_ids import ClientIdResults, track_failing_body

STEP = 'aaaaaaaa-bbbb-8000-8000-040000000000'


@pytest.mark.parametrize('is_chain', [False, True])
@pytest.mark.parametrize(('may_retry', 'states'), [(True, ['RETRY', 'FAILURE']), (False, ['FAILURE', 'PENDING'])])
def test_a_task_replaced_by_a_failing_chord_gets_state_retry_if_it_may_retry(tmp_path, may_retry, states, is_chain):
    app = Celery(set_as_current=False, backend=f'file://{tmp_path}')

    @app.task(shared=False)
    def work():
        pass

    backend, kind = app.backend, type(app.backend)
    backend.store_result = functools.partial(ClientIdResults().store_twice, kind.store_result, backend)
    work.push_request(id='given', arpeggio_step_id=[STEP, 'given'], arpeggio_may_retry=may_retry)
    replacement = marked_as_replacement(
        work, chord([work.s(), work.s()], work.s() | work.s() if is_chain else work.s())
    )
    replacement.freeze('given')
    try:
        raise ChordError('a member failed')
    except ChordError as error:
        track_failing_body(kind.chord_error_from_stack, backend, replacement.body, error)
    assert [backend.get_state('given'), backend.get_state(STEP)] == states
