from types import SimpleNamespace

from celery.worker.worker import WorkController
from kombu.asynchronous.semaphore import LaxBoundedSemaphore

from arpeggio_launcher.admission.requests import Admission


class OnlyTheLast(Admission):
    def _may_run(self, _worker, request):
        return request.is_last


def test_a_worker_with_a_free_slot_skips_thousands_of_tasks_that_may_not_run_and_starts_the_one_that_may():
    slots, begun = LaxBoundedSemaphore(1), []
    worker = SimpleNamespace(pool='pool', _quick_release=slots.release)
    requests, batcher = SimpleNamespace(watch=lambda _: None), SimpleNamespace(takes=lambda _: False)
    throttle = SimpleNamespace(mark=lambda _: None)
    admission = OnlyTheLast(1, None, None, None, None, requests, None, None, None, batcher, None, throttle)
    slots.acquire(lambda: None)
    for at in range(2001):
        request = SimpleNamespace(is_last=at == 2000, execute_using_pool=begun.append)
        slots.acquire(admission.admit, WorkController._process_task, worker, request)
    slots.release()
    assert (begun, slots.value) == (['pool'], 0)
