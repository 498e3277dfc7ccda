import dataclasses
import gc
import sys
import traceback
import weakref
from unittest.mock import Mock

import pytest
from celery import Celery, Task
from celery.app import trace
from celery.exceptions import Ignore, Reject, SoftTimeLimitExceeded

from arpeggio_launcher.large_values.arguments import LargeArguments
from arpeggio_launcher.memory import failed_tasks
from arpeggio_launcher.shared_with_operator import MAY_SPLIT_HEADER
from arpeggio_launcher.task_layers import TaskLayers

OUT_OF_MEMORY = 'CUDA out of memory. Tried to allocate 2.00 GiB'
live = weakref.WeakSet()


class Tensor:
    def __init__(self):
        live.add(self)


@pytest.fixture(autouse=True)
def _without_garbage_collection():
    live.clear()
    gc.disable()
    yield
    gc.enable()


@pytest.fixture
def collect(monkeypatch):
    monkeypatch.setattr(gc, 'collect', Mock(wraps=gc.collect))
    return gc.collect


def traced(function, *args, fields=None, **options):
    """Returns the tracer's outcome, which holds the exception as Celery's pool does."""
    function.__name__ = 'embed'  # Celery compiles a function of this name.
    app = Celery(set_as_current=False, broker='memory://', backend='cache+memory://')
    task = app.task(function, name='embed', lazy=False, shared=False, **options)
    layers = TaskLayers(LargeArguments(None, Mock()), None)
    layers.apply_to(task, app)
    tracer = layers.build_tracer(trace.build_tracer, task.name, task, app=app)
    return tracer('id', args, {}, {'id': 'id', 'delivery_info': {}, **(fields or {})})


def allocate_and_fail(message='no'):
    tensor = Tensor()
    raise RuntimeError(message if tensor else None)


def caught():
    try:
        allocate_and_fail()
    except RuntimeError as error:
        return error


@dataclasses.dataclass(frozen=True)
class Frozen(Exception):
    pass


class Unpicklable(Exception):
    def __init__(self, first, second):
        super().__init__(first)


def while_handling(end):
    def run(self):
        try:
            allocate_and_fail()
        except RuntimeError as error:
            end(self, error)

    return run


def throw(error, cause=None):
    raise error from cause


def in_closure(_):
    tensor = Tensor()
    (lambda: tensor and allocate_and_fail())()


FAILURES = {
    'an exception': lambda _: allocate_and_fail(),
    'a cause': lambda _: throw(ValueError(), caught()),
    'a suppressed context': while_handling(lambda *_: throw(ValueError())),
    'a cause as argument': lambda _: throw(ValueError(caught())),
    'a frozen cause': lambda _: throw(ValueError(), Frozen().with_traceback(caught().__traceback__)),
    'an exception that cannot be pickled': while_handling(lambda *_: throw(Unpicklable(1, 2))),
    'a retry': lambda self: self.retry(exc=caught()),
    'Ignore': while_handling(lambda *_: throw(Ignore())),
    'Reject': while_handling(lambda _, error: throw(Reject(error, requeue=False))),
    'a closure': in_closure,
    'a missing attribute': lambda _: Tensor().missing,
}
if sys.version_info >= (3, 11):
    FAILURES['nested groups'] = lambda _: throw(ExceptionGroup('a', [ExceptionGroup('b', [caught(), caught()])]))  # noqa: F821


@pytest.mark.parametrize('failure', FAILURES)
def test_a_failed_task_frees_its_variables_without_a_garbage_collection(failure, collect):
    outcome = traced(lambda self: FAILURES[failure](self), bind=True)
    assert outcome.info is not None
    assert (len(live), collect.call_count) == (0, 0)


def test_a_failure_hook_sees_the_variables_of_a_cause_and_can_print_the_traceback_later():
    class Reporting(Task):
        def on_failure(self, error, *_):
            seen.extend([error, error.__cause__.__traceback__.tb_next.tb_frame.f_locals['message'], len(live)])

    seen = []
    traced(lambda: throw(ValueError(), caught()), base=Reporting)
    assert (seen[1:], len(live)) == (['no', 1], 0)
    assert traceback.extract_tb(seen[0].__cause__.__traceback__)[-1].line.startswith('raise RuntimeError(message')


def test_a_generator_that_has_caught_the_cause_of_a_failure_continues():
    def serve():
        while True:
            try:
                raise KeyError
            except KeyError as error:
                yield error

    server = serve()
    traced(lambda: throw(ValueError(), next(server)))
    assert isinstance(next(server), KeyError)


def fail_with_cycle(error):
    tensor = Tensor()
    tensor.model = tensor
    raise error


def test_a_process_with_a_gpu_also_frees_reference_cycles_but_collects_nothing_for_a_success_or_retry(
    monkeypatch, collect
):
    monkeypatch.setattr(failed_tasks, 'loaded_cuda', lambda: True)
    traced(lambda: 1)
    traced(lambda self: self.retry(), bind=True)
    assert collect.call_count == 0
    traced(lambda: fail_with_cycle(ValueError()))
    assert len(live) == 0
    with pytest.raises(SystemExit):
        traced(lambda: fail_with_cycle(SystemExit()))
    assert len(live) == 0


@pytest.fixture
def generations(monkeypatch):
    """The generations that a process with a GPU collects, starting just after a full collection."""
    monkeypatch.setattr(failed_tasks, 'loaded_cuda', lambda: True)
    collect, collected = gc.collect, []
    collect()
    monkeypatch.setattr(gc, 'collect', lambda generation=2: collected.append(generation) or collect(generation))
    monkeypatch.setattr(gc, 'get_threshold', lambda: (700, 10, 10))
    return collected


def test_ten_of_eleven_failures_collect_only_young_objects(generations):
    for _ in range(12):
        traced(lambda: fail_with_cycle(ValueError()))
        assert len(live) == 0
    assert generations == [*[1] * 10, 2, 1]


@pytest.mark.parametrize('afterwards', [lambda: None, lambda: traced(lambda: 1)], ids=['alone', 'before an inner task'])
def test_a_failed_task_frees_a_cycle_that_a_collection_has_promoted(generations, afterwards):
    def run():
        tensor = Tensor()
        tensor.model = tensor
        gc.collect(1)
        afterwards()
        raise ValueError

    traced(run)
    assert (len(live), generations) == (0, [1, 2])


@pytest.mark.parametrize(
    ('message', 'expected'),
    [
        (OUT_OF_MEMORY, True),
        ('CUDA error: out of memory', True),
        ('CUDA error: CUBLAS_STATUS_ALLOC_FAILED when calling `cublasCreate(handle)`', True),
        ('Out of memory allocating 8,000,000,000 bytes (allocated so far: 0 bytes).', True),
        ('RESOURCE_EXHAUSTED: Out of memory while trying to allocate 7406166528 bytes.', True),
        ('BFCArena::AllocateRawInternal Failed to allocate memory for requested buffer of size 939524096', True),
        ('CUDA failed with error out of memory', True),
        ('CUDA driver error: out of memory', True),
        ('HIP error: out of memory', True),
        ('Triton Error [CUDA]: out of memory', True),
        ('cuMemAlloc failed: out of memory', True),
        ('NVML_SUCCESS == r INTERNAL ASSERT FAILED at "../c10/cuda/CUDACachingAllocator.cpp":830, please report', True),
        ('failed to allocate memory [Op:AddV2]', True),
        ('failed to allocate memory\n\t [[{{node model/add}}]]', True),
        ('cuDNN error: CUDNN_STATUS_INTERNAL_ERROR_DEVICE_ALLOCATION_FAILED', True),
        ('Allocation on device 0 would exceed allowed memory. (out of memory)', True),
        ('cuFFT error: CUFFT_ALLOC_FAILED', True),
        ('CUDA failed with error device-side assert triggered', False),
        ('failed to allocate memory for the XML parser', False),
        ('Out of memory error on GPU 0. Cannot allocate 1.1GB memory on GPU 0', True),
        ('cudaMalloc error out of memory [2]', True),
        ('RESOURCE_EXHAUSTED: Quota exceeded', False),
        ("OOM command not allowed when used memory > 'maxmemory'", False),
        ('out of memory for query result', False),
    ],
)
def test_only_the_messages_of_gpu_libraries_count_as_out_of_gpu_memory(message, expected):
    assert failed_tasks.is_out_of_gpu_memory(RuntimeError(message)) is expected


@pytest.mark.parametrize(('module', 'expected'), [('torch', True), ('torch.cuda', True), ('redis.exceptions', False)])
def test_the_out_of_memory_error_of_pytorch_counts_whatever_its_message(module, expected):
    kind = type('OutOfMemoryError', (RuntimeError,), {'__module__': module})
    assert failed_tasks.is_out_of_gpu_memory(kind('no room')) is expected


def split(items, fits, name='embed', results=list, error=RuntimeError, **options):
    """Returns the outcome, and for each call its items and how many tensors it found."""
    calls = []

    def embed(batch):
        calls.append((''.join(batch), len(live)))
        given = batch[:]
        batch.clear()
        if not fits(given):
            try:
                fail_with_cycle(RuntimeError(OUT_OF_MEMORY))
            except RuntimeError as cause:
                raise error('too large') from cause
        return results(each.upper() for each in given)

    return traced(embed, list(items), fields={MAY_SPLIT_HEADER: name}, **options), calls


@pytest.mark.parametrize('options', [{}, {'autoretry_for': (Exception,)}])
def test_a_batch_that_runs_out_of_gpu_memory_runs_again_in_halves_once_that_memory_is_free(options):
    outcome, calls = split('abcde', lambda batch: len(batch) <= 2, **options)
    assert outcome.retval == list('ABCDE')
    assert calls == [('abcde', 0), ('abc', 0), ('ab', 0), ('c', 0), ('de', 0)]


def test_only_the_first_split_of_a_batch_collects_the_garbage_of_earlier_tasks(generations):
    earlier = Tensor()
    earlier.model = earlier
    gc.collect(1)
    del earlier
    _, calls = split('abcd', lambda batch: len(batch) == 1)
    assert [found for _, found in calls] == [1, 0, 0, 0, 0, 0, 0]
    assert generations == [1, 2, 1, 1]


def test_a_batch_fails_with_the_tasks_own_error_if_one_item_does_not_fit():
    outcome, calls = split('abcd', lambda batch: 'b' not in batch)
    assert repr(outcome.info.retval) == "RuntimeError('too large')"
    assert [items for items, _ in calls] == ['abcd', 'ab', 'a', 'b']


@pytest.mark.parametrize(
    'options', [{'name': None}, {'name': 'other'}, {'error': SoftTimeLimitExceeded}, {'error': Ignore}]
)
def test_a_batch_is_not_split_without_its_own_header_or_after_the_task_was_ended(options):
    assert split('ab', lambda _: False, **options)[1] == [('ab', 0)]


def test_a_split_batch_fails_if_only_the_total_of_its_results_is_right():
    lengths = iter([2, 0])
    outcome, _ = split('ab', lambda batch: len(batch) == 1, results=lambda _: [0] * next(lengths))
    assert type(outcome.info.retval).__name__ == 'BatchMismatch'


def test_a_batch_is_split_if_the_tasks_class_puts_an_argument_in_front():
    class WithLabels(Task):
        def __call__(self, *args):
            return self.run(['cat', 'dog'], *args)

    def embed(labels, batch):
        return [labels[batch[0]]] if len(batch) == 1 else allocate_and_fail(OUT_OF_MEMORY)

    assert traced(embed, [1, 0], fields={MAY_SPLIT_HEADER: 'embed'}, base=WithLabels).retval == ['dog', 'cat']


def test_each_half_gets_the_arguments_as_they_were_sent_and_may_return_nothing():
    seen = []

    def embed(rows):
        seen.append([row.pop() for row in rows])
        return None if len(rows) == 1 else allocate_and_fail(OUT_OF_MEMORY)

    assert traced(embed, [[0, 1], [0, 2]], fields={MAY_SPLIT_HEADER: 'embed'}).retval == [None, None]
    assert seen == [[1, 2], [1], [2]]
