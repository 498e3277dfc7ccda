import { describe, expect, test } from 'vitest';
import { showWhy } from '#cli/kubectl/runs/why-command.ts';
import { busiestKeys } from '#core/queues/contents/waiting/busiest-keys.ts';
import { showParked, shownKey, type ParkedFacts } from '#core/queues/contents/waiting/parked-facts.ts';
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { QueuedTaskFields } from '#core/resources/queue-contents/queued-task.ts';
import type { TaskAttemptFields } from '#core/resources/queue-contents/task-attempt.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { keyRuleWarnings } from '#core/reports/why/queues/why-keys.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { whyAttempt } from '#core/reports/why/queues/why-unqueued-task.ts';
import { whyWaitingTask } from '#core/reports/why/queues/why-waiting-task.ts';
import { pool, queue, workflow } from '../../support/fixtures/why-objects.ts';
import { listOf, performed } from '../cli/kubectl/fake-call.ts';

const mutex = { perKey: { key: 'kwargs.tenant', maxInFlight: 1 } };
const pods = (busy: number, free: number) => ({ replicas: 1, readyReplicas: 1, slots: { busy, free } });
const full = pool('big', pods(2, 0), { autoscaling: undefined, replicas: 1 });
const roomy = pool('big', pods(1, 3));
const asleep = pool('big', { replicas: 0 });
const waits = (startable: number, spec: object = mutex) =>
  queue('gpu', { waiting: 50, parked: 50, startable, rateOut: '6/m' }, spec);

describe('the cause that `kubectl arpeggio why` gives for waiting tasks in a queue with `perKey` limits', () => {
  test.each([
    ['all keys are full, and so is the pool', waits(0), full, 'KeyLimit'],
    [
      'a rate holds all, and the pool has no pod',
      waits(0, { perKey: { key: 'task', rateLimit: '1/h' } }),
      asleep,
      'KeyLimit',
    ],
    [
      'a rate lets a few begin, beside free slots',
      waits(2, { perKey: { key: 'task', rateLimit: '10/m' } }),
      roomy,
      'KeyLimit',
    ],
    [
      'all tasks wait for a quiet period',
      waits(0, { unique: [{ task: 'index', debounce: '5s' }] }),
      asleep,
      'EqualCall',
    ],
    ['keys would let some begin', waits(20), full, 'PoolTooSmall'],
    ['keys would let some begin, and no pod is there', waits(20), asleep, 'PodsStarting'],
    ['no task waits for its key', waits(50), roomy, 'Backlog'],
    ['the limit of the queue is the tighter', waits(4, { ...mutex, maxInFlight: 3 }), roomy, 'Backlog'],
    ['the queue is paused', waits(0, { ...mutex, paused: true }), roomy, 'QueuePaused'],
  ])('is the per-key limit only if that limit is what holds the tasks back (case: %s)', (_, seen, serving, cause) => {
    expect(whyQueue(seen, { queues: [seen], pools: [serving] }).cause).toBe(cause);
  });

  test('can be the limit of one key, which is not reported as a problem of the pool', () => {
    const around = { queues: [waits(0)], pools: [full] };
    expect(findTroubles(around)).toEqual([]);
    expect(whyPool(full, around).cause).toBe('KeyLimit');
    expect(whyQueue(waits(0), around)).toEqual({
      cause: 'KeyLimit',
      sentence: '50 tasks wait: TaskQueue gpu limits each key to 1 running task at a time (perKey.maxInFlight)',
      command: 'kubectl arpeggio keys gpu -n ml',
    });
  });
});

const parkedTask = (facts: Partial<ParkedFacts>): QueuedTaskFields => ({
  queue: 'gpu',
  task: 'index',
  taskId: 'x',
  position: 7,
  bytes: 1,
  parked: showParked({ reason: 'Turn', key: '=acme', ...facts }, '10/m'),
});
const ofMutex = { reason: 'MaxInFlight', ahead: 1_200, running: 1, maxInFlight: 1 } as const;

describe('when `kubectl arpeggio why` explains a task that waits in a per-key queue, and the pool is also too small', () => {
  const around = { queues: [waits(20)], pools: [full] };

  test.each<[Partial<ParkedFacts>, string, string]>([
    [
      ofMutex,
      'KeyLimit',
      'because its key is at the concurrency limit (perKey.maxInFlight is 1, with 1 in flight); it is behind 1,200 tasks with key "acme"',
    ],
    [
      { reason: 'RateLimit', ahead: 0, soonestMs: 4_200 },
      'KeyLimit',
      'because its key is at the rate limit (perKey.rateLimit is 10/m); it is the next task with key "acme", and starts in about 5s at the earliest',
    ],
    [
      { reason: 'Debounce', key: '', soonestMs: 3_000 },
      'EqualCall',
      'for its debounce period, which ends in about 3s at the earliest',
    ],
    [
      { reason: 'EqualTask', survivor: 'y' },
      'EqualCall',
      'for task y to finish, because it is a duplicate of that call (key "acme")',
    ],
    [
      { reason: 'Merged', key: '', survivor: 'y' },
      'EqualCall',
      'for the result of task y, into which it was merged as a duplicate',
    ],
  ])(
    'the `perKey` or `unique` setting that holds the task back is given as the cause, not the lack of pods: %o',
    (facts, cause, words) => {
      const sentence = `index x waits in TaskQueue gpu ${words}`;
      expect(whyWaitingTask(parkedTask(facts), around, 'ml')).toMatchObject({ cause, sentence });
    },
  );

  test('the small pool is given as the cause if no per-key limit holds the task back', () => {
    const why = whyWaitingTask(parkedTask({ key: '?', ahead: 3 }), around, 'ml');
    expect([why.cause, why.sentence]).toEqual([
      'PoolTooSmall',
      expect.stringContaining('behind 3 tasks with an unreadable key'),
    ]);
    expect(why.others?.[0]?.sentence).toContain('send the key in a header');
  });

  test.each([
    ['task/x', true],
    ['task/parent', true],
    ['queue/gpu', true],
    ['task/other', false],
  ])(
    'a possible deadlock between a subtask and its parent is shown only when asking about either task or their queue (%s: %s)',
    async (word, isNamed) => {
      const metadata = { namespace: 'ml' };
      const running = (taskId: string) => ({ metadata, task: 'index', taskId, queue: 'gpu', state: 'Running' });
      const found: Record<string, object> = {
        taskqueues: listOf(around.queues),
        workerpools: listOf(around.pools),
        'taskqueues/gpu': waits(0),
        queuedtasks: listOf(word === 'task/x' ? [{ metadata, ...parkedTask(ofMutex) }] : []),
        'taskattempts/parent': running('parent'),
        'taskattempts/other': running('other'),
        'keybacklogs/gpu': { metadata, cycles: [{ rule: 'PerKey', running: 'parent', waiting: 'x' }] },
      };
      const answer = ({ path }: { path: string }) =>
        path.includes('/celeryjobs/') ? undefined : (found[path.split('/namespaces/ml/')[1] ?? ''] ?? listOf([]));
      const { out, err } = await performed(showWhy, { words: [word], answer });
      expect(err).toBe('');
      const deadlock =
        'possible deadlock: task parent is running, and its subtask x has the same key in TaskQueue gpu, so it needs the concurrency permit';
      expect(out.includes(deadlock)).toBe(isNamed);
    },
  );

  test('a Workflow step that waits for its key is not blamed on the lack of pods', async () => {
    const steps = [{ id: 0, path: 'spec', task: 'index', state: 'Queued' as const, queue: 'gpu', taskId: 'x' }];
    const run = workflow('Running', '', { state: 'Running', steps });
    const found: Record<string, object> = {
      nightly: run,
      taskqueues: listOf(around.queues),
      workerpools: listOf(around.pools),
      queuedtasks: listOf([{ metadata: { namespace: 'ml' }, ...parkedTask(ofMutex) }]),
    };
    const answer = ({ path }: { path: string }) => found[path.split('/').at(-1) ?? ''] ?? listOf([]);
    const { out } = await performed(showWhy, { words: ['nightly'], answer });
    expect(out).toMatch(
      /^index waits: in TaskQueue gpu because its key is at the concurrency limit \(perKey\.maxInFlight is 1, with 1 in flight\); it is behind 1,200 tasks with key "acme".*\nTry: .* keys gpu/,
    );
    expect(out).not.toContain('WorkerPool');
  });
});

test('`kubectl arpeggio why` explains a call that `unique` merged as a duplicate by naming the call that actually ran', () => {
  const attempt = { task: 'index', taskId: 'x', state: 'Merged', mergedInto: 'y' } as TaskAttemptFields;
  expect(whyAttempt(attempt, 'ml')).toEqual({
    sentence: "index x was merged as a duplicate into y, and received that task's result",
    command: 'kubectl arpeggio tasks show y -n ml',
  });
});

test.each([
  ['=', { line: 'Key', key: '' }],
  ['=?', { line: 'Key', key: '?' }],
  ['=a\x1b[31m\n"\u202e\x9bä', { line: 'Key', key: String.raw`a\u001b[31m\n\"\u202e\u009b` + 'ä' }],
  ['', { line: 'NoKey' }],
  ['?', { line: 'Unreadable' }],
])('a key of a queue with `perKey` that is stored as %j is shown as readable text', (stored, shown) => {
  expect(shownKey(stored)).toEqual(shown);
});

describe('the busiest keys that are reported for a queue with `perKey`', () => {
  const count = (key: string, waiting: number) => ({ key, waiting, running: 0, merged: 0 });
  const backlogOf = (keys: readonly ReturnType<typeof count>[], withNames = true): BacklogFields => ({
    queueName: 'gpu',
    waiting: 0,
    scheduled: 0,
    dead: 0,
    ...busiestKeys({ keys, isWhole: true }, withNames),
  });

  test('are limited to twenty, and always include the tasks without a key', () => {
    const keys = [count('', 1), ...Array.from({ length: 30 }, (_, at) => count(`=tenant${at}`, at + 5))];
    const { busiestKeys: shown = [], keys: number } = backlogOf(keys);
    expect([number, shown.length, shown[0]?.key, shown.at(-1)?.line]).toEqual([30, 21, 'tenant29', 'NoKey']);
    expect(JSON.stringify(backlogOf(keys, false))).not.toContain('tenant');
  });

  test.each([
    [
      'a path at which no task has a key',
      backlogOf([count('', 9)]),
      'no task in TaskQueue gpu has a key at kwargs.tenant',
    ],
    ['unreadable tasks', backlogOf([count('?', 9)]), 'cannot read the key of 9 of its tasks'],
    [
      'the bound on RabbitMQ',
      { ...backlogOf([]), beyondMaxParked: 7 },
      'has reached maxParked, its limit on tasks in per-key queues in Redis, so 7 tasks wait in RabbitMQ',
    ],
  ])('come with a warning about %s', (_, backlog, words) => {
    expect(keyRuleWarnings(waits(0), backlog).map(({ sentence }) => sentence)).toEqual([
      expect.stringContaining(words),
    ]);
  });

  test('give no warning if only some of the tasks have no key', () => {
    expect(keyRuleWarnings(waits(0), backlogOf([count('', 9), count('=a', 1)]))).toEqual([]);
  });
});

test.each([
  {
    why: 'many bypass a limit',
    spec: mutex,
    missingKey: 50,
    says: '50 of 1,000 messages in TaskQueue gpu had no value at the key path',
  },
  { why: 'many are not merged', spec: { unique: [{ task: 'a', key: 'args[0]' }] }, missingKey: 50, says: 'by unique' },
  { why: 'they are a small share', spec: mutex, missingKey: 49 },
  { why: 'they are few', spec: mutex, missingKey: 19, keyed: 19 },
  { why: 'no key is limited', spec: { perKey: { key: 'args[0]' } }, missingKey: 900 },
])(
  'messages that lack the key for `perKey` or `unique` cause a warning only if they matter: $why',
  ({ spec, missingKey, keyed = 1_000, says }) => {
    const queues = [queue('gpu', { waiting: 0, missingKey, keyed }, spec)];
    const warning = { level: 'Warning', why: { sentence: expect.stringContaining(says ?? '') as string } };
    expect(findTroubles({ queues, pools: [roomy] })).toMatchObject(says === undefined ? [] : [warning]);
  },
);
