import { describe, expect, test } from 'vitest';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { at, condition, pool, queue, ready, workflow } from '../../support/fixtures/why-objects.ts';

const small = pool('gpu', {
  replicas: 2,
  readyReplicas: 2,
  conditions: [ready, condition('ScalingLimited', 'True', 'TooManyReplicas')],
});

describe('the explanation that `kubectl arpeggio why` gives for a Workflow', () => {
  test('says that the Workflow has not started if the operator has not seen it yet', () => {
    const { status: _, ...unseen } = workflow('', '');
    expect(whyWorkflow(unseen).command).toBe('kubectl arpeggio doctor -n ml');
  });

  test.each(['ValueError', 'PoisonMessage'])(
    'that failed with %s gives the error, and the command that shows the log',
    (type) => {
      const message = `spec.chain[1]: task train failed with ${type}: no rows`;
      const failures = [{ step: 1, path: 'spec.chain[1]', task: 'train', type }];
      expect(whyWorkflow(workflow('Failed', message, { failures }))).toEqual({
        sentence: message,
        command: 'kubectl arpeggio logs nightly -n ml --failed',
      });
    },
  );

  test("with waiting tasks falls back on the Workflow's status message if the queues cannot be read", () => {
    const message = '0 of 2 tasks done; waiting for a worker: TaskQueue gpu is paused. Try: kubectl arpeggio resume';
    const causes = [{ reason: 'QueuePaused', detail: 'TaskQueue gpu is paused' }];
    expect(whyWorkflow(workflow('Running', { message, causes }, { pausedQueue: 'gpu' })).sentence).toBe(
      "the run's tasks are waiting: TaskQueue gpu is paused",
    );
  });

  test('that waits in a namespace without any WorkerPool names that cause and suggests `kubectl arpeggio pools`', () => {
    const queues = [queue('gpu', { waiting: 1, conditions: [condition('Ready', 'True', 'NoWorkerPool')] })];
    const steps = [{ id: 1, path: 'spec', task: 'nap', state: 'Queued', queue: 'gpu' }];
    const message = '0 of 1 tasks done; waiting for a worker: no WorkerPool serves TaskQueue gpu';
    expect(whyWorkflow(workflow('Running', message, { unservedQueue: 'gpu', steps }), { queues })).toMatchObject({
      cause: 'NoWorkerPool',
      command: 'kubectl arpeggio pools -n ml',
    });
  });

  test('whose task runs in a draining pod does not advise deleting the pod', () => {
    const steps = [{ id: 1, path: 'spec', task: 'nap', state: 'Running', worker: 'cpu-1' }];
    const stoppingPods = new Map([['cpu-1', '2027-01-01T10:00:00Z']]);
    expect(whyWorkflow(workflow('Running', '', { steps }), { stoppingPods })).toEqual({
      sentence: 'nap is running in pod cpu-1, which is stopping: its tasks have until 2027-01-01T10:00:00Z',
      command: 'kubectl arpeggio logs nightly -n ml --follow',
    });
  });

  test('whose connection Secret is not ready does not blame a queue that uses another connection', () => {
    const conditions = [condition('Ready', 'False', 'ConnectionInvalid', 'no key')];
    const queues = ['other', 'own'].map((connection) => queue(connection, { conditions }, { connection }));
    expect(
      whyWorkflow(workflow('ConnectionNotReady', reportCause('ConnectionNotReady', { connection: 'own' }, 'no key')), {
        queues,
      }),
    ).toMatchObject({
      sentence: 'connection own: no key',
      command: 'kubectl edit secret own -n ml',
    });
  });

  test("whose task is not allowed in its queue suggests a command in which the task's name is quoted for the shell", () => {
    const message = reportCause('TaskNotAllowed', { queue: 'gpu', task: "it's$x" });
    expect(whyWorkflow(workflow('NoQueue', message)).command).toContain(`"value":"it'\\''s$x"}]'`);
  });

  test('that waits for a retry gives the time, and the error of the last attempt', () => {
    const steps = [{ id: 1, path: 'spec', task: 'load', state: 'Scheduled', dueAt: at, lastError: 'OSError: away' }];
    expect(whyWorkflow(workflow('Running', '', { nextDueAt: at, steps })).sentence).toBe(
      `load failed with OSError: away and will be retried at ${at}`,
    );
  });

  test('names the `maxParallel` of a `map` if that holds back its tasks', () => {
    const steps = [{ id: 1, path: 'spec', task: 'load', state: 'Running', progress: '2/9', heldBack: 5, queue: 'gpu' }];
    const queues = [queue('gpu', { waiting: 0, inFlight: 2 })];
    expect(whyWorkflow(workflow('Running', '', { steps, running: 2 }), { queues, pools: [small] })).toMatchObject({
      cause: 'MaxParallel',
      sentence:
        'load (2/9) is running, and more tasks wait: spec.map.maxParallel is reached, so 5 members of the map cannot start yet',
    });
  });

  test('names the `maxParallel` of a `map` that holds back its tasks, also if a Celery client sent the canvas', () => {
    const spec = { chain: [{ task: 'list' }, { map: { task: 'load', range: 9 } }], celeryCanvas: 'packed' };
    const steps = [
      { id: 2, path: 'spec.chain[1]', task: 'load', state: 'Running', progress: '2/9', heldBack: 5, queue: 'gpu' },
    ];
    const context = { queues: [queue('gpu', { waiting: 0, inFlight: 2 })], pools: [small] };
    expect(whyWorkflow(workflow('Running', '', { steps, running: 2 }, spec), context).sentence).toContain(
      'more tasks wait: maxParallel of step 2 is reached',
    );
  });

  test('names `spec.maxParallel` if that holds back its tasks', () => {
    const steps = [{ id: 1, path: 'spec.group[0]', task: 'load', state: 'Held', queue: 'gpu' }];
    const limited = workflow('Running', '', { steps, held: 3, running: 2 }, { maxParallel: 2 });
    expect(whyWorkflow(limited, { pools: [small] }).sentence).toContain(
      'spec.maxParallel limits the run to 2 tasks at a time',
    );
  });

  test('that is running shows which tasks run, and where', () => {
    const steps = [{ id: 1, path: 'spec', task: 'load', state: 'Running', worker: 'cpu-1', progress: '3/9' }];
    expect(whyWorkflow(workflow('Running', '', { steps }))).toEqual({
      sentence: 'load (3/9) is running in pod cpu-1',
      command: 'kubectl arpeggio logs nightly -n ml --follow',
    });
  });

  test('whose TaskQueue does not exist suggests creating that TaskQueue', () => {
    const message = reportCause('UnknownQueue', { task: 'load', queue: 'gpu' });
    expect(whyWorkflow(workflow('NoQueue', message)).command).toContain('"metadata":{"name":"gpu"}');
  });

  test('suggests creating a missing TaskQueue only if a pool would serve that queue', () => {
    const run = workflow('NoQueue', reportCause('UnknownQueue', { task: 'load', queue: 'gpu' }));
    const commandWith = (queue: string) =>
      whyWorkflow(run, { pools: [{ metadata: { name: 'a', namespace: 'ml' }, spec: { queues: [queue] } }] }).command;
    expect(commandWith('cpu')).toBe('kubectl arpeggio queues -n ml');
    expect(commandWith('gpu')).toContain('kubectl apply');
  });

  test("in a state that this version does not know still gives the Workflow's own message", () => {
    expect(whyWorkflow(workflow('Dreaming', 'it dreams')).sentence).toBe('it dreams');
  });
});

describe('the explanation that `kubectl arpeggio why` gives for a WorkerPool', () => {
  test("names the pool's paused queue, and no unrelated queue", () => {
    const beside = (name: string) =>
      whyPool(pool('big', { replicas: 0, conditions: [ready] }), {
        queues: [queue(name, { held: 1 }, { paused: true })],
      });
    expect(beside('gpu')).toEqual({
      cause: 'QueuePaused',
      sentence: 'WorkerPool big has no pods; 1 task waits: TaskQueue gpu is paused',
      command: 'kubectl arpeggio resume queue/gpu -n ml',
    });
    expect(beside('other').sentence).toContain('there is no work');
  });

  test.each([
    [{ conditions: [condition('Ready', 'False', 'ContainerCrashing', 'it ends')] }, 'it ends', '--previous'],
    [{ conditions: [ready, condition('PodsSchedulable', 'False', 'Unschedulable', 'no GPU')] }, 'no GPU', 'describe'],
    [{ replicas: 0, conditions: [ready] }, 'there is no work', undefined],
    [
      { replicas: 1, readyReplicas: 1, slots: { busy: 1, free: 3 }, conditions: [ready] },
      '1 of 4 slots busy',
      undefined,
    ],
  ])('gives the cause and a command for the status %j', (status, sentence, command) => {
    const why = whyPool(pool('gpu', status));
    expect(why.sentence).toContain(sentence);
    if (command === undefined) expect(why.command).toBeUndefined();
    else expect(why.command).toContain(command);
  });
});

describe('the explanation that `kubectl arpeggio why` gives for a TaskQueue', () => {
  test('names a pool that is too small', () => {
    expect(whyQueue(queue('gpu', { waiting: 3, conditions: [ready] }), { pools: [small] }).sentence).toBe(
      '3 tasks wait: WorkerPool gpu is too small: it is limited to 2 pods, and the load needs more',
    );
  });

  test("names the queue's own `maxInFlight` when tasks wait for that limit", () => {
    const limited = queue('gpu', { waiting: 1, inFlight: 5, conditions: [ready] }, { maxInFlight: 5 });
    expect(whyQueue(limited).sentence).toBe(
      '1 task waits: TaskQueue gpu is limited to 5 running tasks at a time (maxInFlight)',
    );
  });

  test('names a store for large results that does not work', () => {
    const told = condition('Ready', 'True', 'ValueStoreUnavailable', {
      message: 'large results go nowhere: make the bucket',
      causes: [{ reason: 'ObjectStoreUnavailable', connection: 'redis' }],
    });
    const broken = queue(
      'gpu',
      { waiting: 1, conditions: [told] },
      { connection: 'redis', largeValues: { above: '1Mi' } },
    );
    expect(whyQueue(broken)).toEqual({
      cause: 'ValueStoreUnavailable',
      sentence: 'TaskQueue gpu: large results go nowhere: make the bucket',
      command: 'kubectl edit secret redis -n ml',
    });
  });

  test('points to dead letters when no task waits', () => {
    expect(whyQueue(queue('gpu', { waiting: 0, dead: 2, conditions: [ready] }))).toEqual({
      sentence: 'no tasks are waiting in TaskQueue gpu; 2 dead letters',
      command: 'kubectl arpeggio dead list gpu -n ml',
    });
  });
});

test('for a failed Workflow whose retry was requested, `kubectl arpeggio why` says that it will restart, instead of reporting the earlier failure', () => {
  const again = workflow('Failed', 'it failed', { state: 'Failed', retried: 0 }, { retryFailed: 1 });
  expect(whyWorkflow(again).sentence).toBe(
    'spec.retryFailed was increased; the run restarts as soon as the operator has enough free memory',
  );
});

test('`kubectl arpeggio why` names the tasks of a running Workflow that have already failed', () => {
  const steps = [{ id: 1, path: 'spec.group[0]', task: 'load', state: 'Running', worker: 'cpu-1' }];
  const failures = [{ step: 2, path: 'spec.group[1]', task: 'train', type: 'ValueError', message: 'no rows' }];
  expect(whyWorkflow(workflow('Running', '', { steps, failures, failed: 3 }))).toEqual({
    sentence: 'load is running in pod cpu-1; train has failed with ValueError: no rows, and 2 more',
    command: 'kubectl arpeggio logs nightly -n ml --failed',
  });
});

test('`kubectl arpeggio why` explains a `map` that has sent no task yet as waiting for the pods that are starting', () => {
  const steps = [{ id: 1, path: 'spec.map', task: 'load', state: 'Running', progress: '0/100', queue: 'gpu' }];
  const starting = pool('cpu', { replicas: 3, readyReplicas: 0, conditions: [ready] });
  const idle = workflow('Running', '', { steps, running: 0, held: 100 });
  expect(whyWorkflow(idle, { queues: [queue('gpu', { held: 100 })], pools: [starting] }).sentence).toBe(
    'load (0/100) waits: 3 pods of WorkerPool cpu are starting; 0 of 3 ready',
  );
});

test('`kubectl arpeggio why` names the upcoming step for which a pod was started early, both for the pool and for the Workflow', () => {
  const guess = { id: 'a', work: 'train of Workflow nightly', source: 'History', expectedAt: at, pods: 1 };
  const guesses = [
    { ...guess, id: 'b', workflow: 'nightly', pods: 0 },
    { ...guess, workflow: 'nightly' },
    { ...guess, id: 'c', workflow: 'other', pods: 2 },
  ];
  const ahead = pool('gpu', { replicas: 3, readyReplicas: 3, ahead: { pods: 3, guesses } });
  const started = `1 pod was started in advance for train of Workflow nightly, expected from earlier runs at ${at}`;
  const nowMs = Date.parse(at) - 1;
  expect(whyPool(ahead, { nowMs }).sentence).toBe(
    `WorkerPool gpu is running normally: 3 pods ready; ${started}, and 2 more for other work`,
  );
  expect(whyPool(ahead, { nowMs: nowMs + 1 }).sentence).toContain('from earlier runs at any moment, and 2 more');
  expect(whyPool(ahead).sentence).toContain('from earlier runs, and 2 more');
  const steps = [{ id: 1, path: 'spec.chain[0]', task: 'load', state: 'Running' }];
  expect(whyWorkflow(workflow('Running', '', { steps }), { queues: [], pools: [ahead], nowMs }).sentence).toBe(
    `load is running; in WorkerPool gpu, ${started}`,
  );
});
