import { expect, test } from 'vitest';
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';
import type { WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';
import { elementStates } from '../../../cli/kubectl/runs/element-states.ts';
import { attentionItemsOf } from '../../../dashboard/page/rows/attention.ts';
import { recentFailuresOf } from '../../../dashboard/page/tasks/recent-failures.ts';
import { taskDurationsOf } from '../../../dashboard/page/workflow/tasks/task-durations.ts';

test("the dashboard's overview counts tasks that finally failed separately from attempts that were retried or lost", () => {
  const { failedTasks, groups } = recentFailuresOf([
    { errorType: 'WorkerLost', recentCount: 3, recentFailedTasks: 0 },
    { errorType: 'Timeout', recentCount: 40, recentFailedTasks: 0 },
    { errorType: 'ValueError', recentCount: 12, recentFailedTasks: 2 },
  ]);
  expect([failedTasks, groups.map(({ figure }) => figure)]).toEqual([2, ['2×, 10 retried', '40 retried', '3 lost']]);
});

test("the dashboard's overview flags a worker pool whose worker keeps exiting, even if no task is waiting", () => {
  const note = 'the worker in pod work-1 keeps exiting (3 restarts, the last after exit code 1)';
  const causes = [{ reason: 'WorkerRestarts', pod: 'work-1', detail: '3 restarts, the last after exit code 1' }];
  const conditions = [{ type: 'Ready', status: 'True', reason: 'Ready', message: `1 pod is ready; ${note}`, causes }];
  const metadata = { name: 'work', namespace: 'ml' };
  const seen = { metadata, spec: { queues: ['jobs'] }, status: { conditions, replicas: 1, readyReplicas: 1 } };
  const lists = { pools: [{ ...metadata, seen }] } as unknown as Parameters<typeof attentionItemsOf>[0];
  expect(attentionItemsOf(lists, 0)).toMatchObject([
    { name: 'work', why: { sentence: `in WorkerPool work, ${note}` } },
  ]);
});

test.each([
  { attempt: { runSeconds: 4 }, ms: 4_000 },
  { attempt: {}, ms: undefined },
])(
  'the dashboard does not show a duration of 0 ms for a step whose recorded start is later than its end: $attempt',
  ({ attempt, ms }) => {
    const [dueAt, finishedAt, startedAt] = [0, 5, 58].map((seconds) => new Date(seconds * 1_000).toISOString());
    const task = { path: 'spec', state: 'Failed', dueAt, startedAt, finishedAt, ...attempt } as WorkflowTaskFields;
    const graph = { path: 'spec', children: [] } as unknown as GraphElement;
    const inTree = elementStates({ graph, status: {}, tasks: [task], nowMs: 99_000 }).get('spec');
    expect([taskDurationsOf(task, 99_000)?.ranMs, inTree?.spentMs]).toEqual([ms, ms]);
  },
);

test("the dashboard's overview asks for attention to the dead letters of a healthy queue", () => {
  const queueOf = (name: string, dead: number) => {
    const metadata = { name, namespace: 'ml' };
    const conditions = [{ type: 'Ready', status: 'True', reason: 'Ready', message: '' }];
    return { ...metadata, dead, seen: { metadata, spec: {}, status: { conditions, dead } } };
  };
  const lists = { queues: [queueOf('mail', 0), queueOf('orders', 18)] };
  expect(attentionItemsOf(lists as unknown as Parameters<typeof attentionItemsOf>[0], 0)).toMatchObject([
    { name: 'orders', why: { sentence: 'TaskQueue orders has 18 dead letters to send again or drop' } },
  ]);
});
