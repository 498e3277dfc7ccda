import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkflowRow } from '../../../dashboard/messages.ts';
import { attentionItemsOf } from '../../../dashboard/page/rows/attention.ts';
import { unloadedLists, RowStore } from '../../../dashboard/page/rows/row-store.ts';
import { filterWorkflows } from '../../../dashboard/page/rows/workflow-filter.ts';
import { poolRow } from '../../../dashboard/server/rows/pool-row.ts';
import { queueRow } from '../../../dashboard/server/rows/queue-row.ts';
import { workflowRow } from '../../../dashboard/server/rows/workflow-row.ts';
import { queue, workflow } from '../../support/fixtures/why-objects.ts';

const row = (name: string, fields: Partial<WorkflowRow> = {}): WorkflowRow => ({
  uid: name,
  namespace: 'ml',
  name,
  createdAt: '2026-12-24T00:00:00Z',
  state: 'Succeeded',
  done: 1,
  total: 1,
  running: 0,
  failed: 0,
  labels: [],
  ...fields,
});

const workflows = (isWhole: boolean, rows: readonly WorkflowRow[], gone: readonly string[] = []) =>
  ({ topic: 'workflows', isWhole, rows, gone }) as const;

test('the dashboard merges a partial update into its list of Workflows, and replaces the list on a full update', () => {
  const store = new RowStore();
  store.apply([workflows(true, [row('a'), row('b')]), workflows(false, [row('c')])]);
  store.apply([workflows(false, [row('b', { state: 'Failed' })], ['a'])]);
  expect(store.lists().workflows?.map(({ name, state }) => `${name} ${state}`)).toEqual(['b Failed', 'c Succeeded']);
  store.apply([workflows(true, [row('d')])]);
  expect(store.lists().workflows?.map(({ name }) => name)).toEqual(['d']);
  expect(store.lists().queues).toBeUndefined();
});

test('the dashboard lists the newest Workflow first, and does not rebuild that list when only the queues change', () => {
  const store = new RowStore();
  store.apply([workflows(true, [row('old'), row('new', { createdAt: '2026-12-24T01:00:00Z' })])]);
  const before = store.lists().workflows;
  expect(before?.map(({ name }) => name)).toEqual(['new', 'old']);
  store.apply([{ topic: 'queues', isWhole: true, rows: [], gone: [] }]);
  expect(store.lists().workflows).toBe(before);
});

test("the dashboard's filter matches the Workflows that contain all its words, and a word with a minus sign excludes Workflows", () => {
  const rows = [
    row('train', { labels: ['team=vision'] }),
    row('train-old', { state: 'Failed', why: 'ValueError: no <data>' }),
    row('mail', { state: 'NoQueue' }),
  ];
  const names = (words: string): readonly string[] =>
    filterWorkflows(rows, { searchText: words }).rows.map(({ name }) => name);
  expect(names('TRAIN')).toEqual(['train', 'train-old']);
  expect(names('train -valueerror')).toEqual(['train']);
  expect(names('team=vision train')).toEqual(['train']);
  expect(names('nothing')).toEqual([]);
  const failed = filterWorkflows(rows, { searchText: 'train', standing: 'failed' });
  expect(failed.rows.map(({ name }) => name)).toEqual(['train-old']);
  expect(failed.counts).toEqual({ waiting: 0, running: 0, failed: 1, succeeded: 1, cancelled: 0 });
});

test("the dashboard's overview flags a Workflow that is stuck until someone acts, or that failed within the last day", () => {
  const now = Date.parse('2026-12-24T12:00:00Z');
  const known = {
    workflows: [
      row('fine'),
      row('running', { state: 'Running' }),
      row('suspended', { state: 'Suspended' }),
      row('backlog', { state: 'OperatorFull' }),
      row('stuck', { state: 'NoQueue', why: 'no TaskQueue takes it' }),
      row('failed', { state: 'Failed', finishedAt: '2026-12-24T11:00:00Z' }),
      row('failed-long-ago', { state: 'Failed', finishedAt: '2026-12-22T11:00:00Z' }),
    ],
    queues: undefined,
    pools: undefined,
    workers: undefined,
  };
  expect(attentionItemsOf(known, now).map(({ name }) => name)).toEqual(['stuck', 'failed', 'backlog']);
});

test("the dashboard's overview merges runs with the same failure into one entry, and likewise a failing CronWorkflow and its runs", () => {
  const failed = (name: string, why: string, labels: readonly string[] = []) =>
    row(name, { state: 'Failed', why, labels });
  const ofSchedule = ['arpeggio.dev/cron-workflow=sync'];
  const rows = [
    failed('a', 'x'),
    failed('b', 'x'),
    failed('sync-1', 'y', ofSchedule),
    failed('sync-2', 'z', ofSchedule),
  ];
  const status = { failing: { runs: 2, workflow: 'sync-2', message: 'z' } };
  const schedules = [{ metadata: { name: 'sync', namespace: 'ml' }, spec: {}, status }];
  const entries = attentionItemsOf({ ...unloadedLists, workflows: rows, schedules }, 0);
  expect(entries.map((entry) => [entry, ...entry.sufferers].map(({ name }) => name).join())).toEqual([
    'sync,sync-1,sync-2',
    'a,b',
  ]);
});

test("the dashboard does not show a Workflow as blocked by a paused queue once the queue is resumed, even if the Workflow's status is stale", () => {
  const message = '0 of 1 tasks done; waiting for a worker: TaskQueue gpu is paused';
  const causes = [{ reason: 'QueuePaused', detail: 'TaskQueue gpu is paused' }];
  const rows = [workflowRow(workflow('Running', { message, causes }, { state: 'Running', pausedQueue: 'gpu' }))];
  const namesWith = (paused: boolean) =>
    attentionItemsOf(
      { ...unloadedLists, workflows: rows, queues: [queueRow(queue('gpu', { waiting: 1 }, { paused }))] },
      0,
    ).flatMap((entry) => [entry, ...entry.sufferers].map(({ name }) => name));
  expect([true, false].map(namesWith)).toEqual([['gpu', 'nightly'], []]);
});

const cannotRun = { status: 'False', reason: 'BeatCannotRun', message: 'no node' };
test.each([
  { sending: { status: 'True', reason: 'Sending' }, says: [] },
  { sending: { status: 'False', reason: 'BeatStarting' }, says: [] },
  { sending: cannotRun, says: ['is not sending scheduled tasks: no node'] },
  { sending: cannotRun, paused: true, says: ['is not sending scheduled tasks: no node'] },
  {
    sending: { status: 'True', reason: 'Sending' },
    error: 'TypeError',
    says: ['could not send entry nightly: TypeError'],
  },
])(
  "the dashboard flags a pool's Celery beat only if it fails to send tasks: a beat with the reason $sending.reason has the warnings $says",
  ({ sending, paused, error, says }) => {
    const conditions = [
      { type: 'Ready', status: 'True' },
      { type: 'BeatSending', ...sending },
    ];
    const pool = {
      metadata: { namespace: 'ml', name: 'cpu', uid: 'u' },
      spec: { queues: [], paused, celery: { app: 'shop', beat: {} } },
      status: { conditions, beat: { entries: [{ name: 'add' }, { name: 'nightly', error }] } },
    } as unknown as WorkerPool;
    const known = { workflows: [], queues: [], pools: [poolRow(pool)], workers: [] };
    expect(attentionItemsOf(known, 0).map(({ why }) => why.sentence)).toEqual(
      says.map((end) => `the Celery beat of WorkerPool cpu ${end}`),
    );
  },
);

test("the list of a schedule's runs leaves out those of a schedule with a similar name", () => {
  const rows = ['report', 'report-eu'].map((name) =>
    row(`${name}-1`, { labels: [`arpeggio.dev/cron-workflow=${name}`] }),
  );
  expect(filterWorkflows(rows, { searchText: '', schedule: 'report' }).rows).toEqual([rows[0]]);
});
