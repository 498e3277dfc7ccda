"""Lists what `Runner` patches in Celery: the wrappers of a pool that need no Redis, in the same order.

`arpeggio_launcher/celery_replacements.py` has the reasons.
"""

from __future__ import annotations

from typing import Iterator

from arpeggio_launcher.batching.calls import defer_postrun, skip_repeated_prerun
from arpeggio_launcher.coroutines.late_writes import drop_if_late, refuse_if_late
from arpeggio_launcher.coroutines.tasks import replacements_for_asyncio
from arpeggio_launcher.errbacks import call_with_own_exception
from arpeggio_launcher.large_values.arguments import retry_with_values
from arpeggio_launcher.large_values.results import LargeResults, mark_reference
from arpeggio_launcher.large_values.streamed_lists import replace_with_streams
from arpeggio_launcher.raised_errors import describe_for_main_process
from arpeggio_launcher.replacing import Replacement, wrap
from arpeggio_launcher.request_placeholders.added_members import add_to_own_chord
from arpeggio_launcher.request_placeholders.around_tasks import (
    replace_without_placeholders,
    report_beside_result,
    retry_without_placeholders,
)
from arpeggio_launcher.request_placeholders.own_ends import hold_own_end
from arpeggio_launcher.request_placeholders.replacement import replace_and_mark
from arpeggio_launcher.results.base_classes import add_base_classes, record_base_classes, record_facts, record_for_retry
from arpeggio_launcher.results.ignored_results import store_other_end, store_progress, store_success

TASK = 'celery.app.task:Task'
ANY_BACKEND = 'celery.backends.base:Backend'
BACKEND = 'arpeggio_local.result_backend:LocalBackend'


def replacements_for_runner(large: LargeResults) -> Iterator[Replacement]:
    yield wrap('celery.app.trace:send_prerun', skip_repeated_prerun)
    yield wrap('celery.app.trace:send_postrun', defer_postrun)
    yield wrap(f'{TASK}.retry', refuse_if_late)
    yield wrap(f'{TASK}.signature_from_request', retry_with_values)
    yield wrap('celery.app.task:Context.as_execution_options', retry_without_placeholders)
    yield wrap(f'{TASK}.replace', refuse_if_late, replace_without_placeholders, replace_and_mark, replace_with_streams)
    yield wrap(f'{TASK}.add_to_chord', refuse_if_late, add_to_own_chord)
    yield wrap(f'{TASK}.update_state', drop_if_late, hold_own_end, store_progress)
    yield wrap(f'{ANY_BACKEND}.mark_as_done', drop_if_late, store_success)
    yield wrap(f'{ANY_BACKEND}.mark_as_failure', drop_if_late, record_base_classes, store_other_end)
    yield wrap('celery.app.trace:TraceInfo.handle_error_state', describe_for_main_process, record_for_retry)
    yield wrap(f'{ANY_BACKEND}.mark_as_revoked', drop_if_late, store_other_end)
    yield wrap(f'{ANY_BACKEND}._call_task_errbacks', call_with_own_exception)
    yield wrap(f'{BACKEND}.store_result', drop_if_late, record_facts, large.store_by_reference)
    yield wrap(f'{BACKEND}._get_result_meta', report_beside_result, add_base_classes, mark_reference)
    yield from replacements_for_asyncio()
