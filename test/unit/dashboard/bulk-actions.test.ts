import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withNeededRole } from '#core/resources/needed-role.ts';
import { createBulkRunner } from '../../../dashboard/page/actions/bulk-actions.ts';
import { Problem } from '../../../dashboard/page/connection/problem.ts';
import { viewRoleExplanation } from '../../../dashboard/page/text/result-labels.ts';
import { taskDurationsOf } from '../../../dashboard/page/workflow/tasks/task-durations.ts';

const at = (seconds: number): string => new Date(seconds * 1_000).toISOString();

test.each([
  [
    'ended after a long wait',
    { state: 'Failed', startedAt: at(720), finishedAt: at(722), runSeconds: 1.5 },
    [720, 1.5, 722],
  ],
  ['running', { state: 'Running', startedAt: at(900) }, [900, 100, 1_000]],
  ['queued', { state: 'Queued' }, [1_000, undefined, 1_000]],
  ['waiting for its retry', { state: 'Retrying', startedAt: at(5) }, [1_000, undefined, 1_000]],
  ['without a recorded start', { state: 'Succeeded', finishedAt: at(722) }, [undefined, undefined, 722]],
  [
    'by a worker whose clock is behind',
    { state: 'Succeeded', startedAt: at(-5), finishedAt: at(2), runSeconds: 1 },
    [0, 1, 2],
  ],
])("the dashboard shows a task's waiting time and running time separately: %s", (_what, task, seconds) => {
  const spans = taskDurationsOf({ dueAt: at(0), ...task }, 1_000_000);
  expect([spans?.waitedMs, spans?.ranMs, spans?.totalElapsedMs].map((ms) => ms && ms / 1_000)).toEqual(seconds);
});

const cannot = (what: string, group: string, where = 'in the namespace "ml"'): string =>
  `it is forbidden: User "ann" cannot ${what} in API group "${group}" ${where}`;

test.each([
  [
    cannot('patch resource "taskqueues"', 'arpeggio.dev'),
    '; ask an administrator for the role admin in the namespace ml',
  ],
  [
    cannot('patch resource "workerpools/scale"', 'arpeggio.dev'),
    '; ask an administrator for the role edit in the namespace ml',
  ],
  [
    cannot('list resource "deadletters"', 'data.arpeggio.dev'),
    '; ask an administrator for the role edit in the namespace ml',
  ],
  [cannot('get resource "pods/log"', ''), '; ask an administrator for the role view in the namespace ml'],
  [
    cannot('list resource "workflows"', 'arpeggio.dev', 'at the cluster scope'),
    '; ask an administrator for the role view in the whole cluster, or specify a single namespace',
  ],
  [
    'resource "backlogs" in API group "data.arpeggio.dev" in the namespace "ml" is forbidden: User "ann" cannot delete it',
    '; ask an administrator for the role edit in the namespace ml',
  ],
  [cannot('list resource "nodes"', '', 'at the cluster scope'), ''],
  ['workflows.arpeggio.dev "a" is forbidden: exceeded quota: runs', ''],
])(
  'the dashboard adds the role that the user needs to a Forbidden error of the Kubernetes API: %s',
  (refusal, advice) => {
    expect(withNeededRole(refusal)).toBe(refusal + advice);
  },
);

test('a bulk action in the dashboard continues after one row fails, and a retry repeats only the failed row', async () => {
  const ran: string[] = [];
  const run = (name: string): Promise<string> =>
    ran.push(name) === 2 ? Promise.reject(new Problem('Denied', 'you may not')) : Promise.resolve('');
  const runAll = createBulkRunner(
    ['a', 'b', 'c'].map((name) => ({ name, run: () => run(name) })),
    'All are done.',
  );
  await expect(runAll()).rejects.toThrow('The action succeeded for 2 of 3.\nb: you may not');
  expect(await runAll()).toBe('All are done.');
  expect(ran).toEqual(['a', 'b', 'c', 'b']);
});

test('a bulk action in the dashboard reports a row that no longer exists, and does not offer to retry it', async () => {
  const gone = { name: 'b', run: () => Promise.reject(new Problem('Missing', 'workflows "b" not found')) };
  const runAll = createBulkRunner([{ name: 'a', run: () => Promise.resolve('') }, gone], 'All are done.');
  expect(await runAll()).toBe(
    'The action succeeded for 1 of 2. Already gone, perhaps because somebody else was first: b.',
  );
});

test('docs/watch/access.md explains the view role in the same words as the dashboard', () => {
  const text = readFileSync(new URL('../../../docs/watch/access.md', import.meta.url), 'utf8');
  expect(text.replaceAll('`', '').replaceAll('\n', ' ')).toContain(viewRoleExplanation);
});
