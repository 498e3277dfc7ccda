import { expect, test } from 'vitest';
import { planOf } from '#core/runs/canvas/compile.ts';
import { graphOf, numberedElements } from '#core/runs/canvas/graph-element.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { StepStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { elementStates } from '../../../cli/kubectl/runs/element-states.ts';
import { byUrgency, elementAt } from '../../../dashboard/page/workflow/graph/collapsed-groups.ts';
import { elementStatusesOf } from '../../../dashboard/page/workflow/graph/element-statuses.ts';

const step = (path: string, state: string, more: Partial<StepStatus> = {}): StepStatus => ({
  id: 0,
  path,
  state,
  ...more,
});

test("the dashboard shows a group with a failed task as failed only after all the group's tasks have ended", () => {
  const graph = graphOf({ chain: [{ task: 'a' }, { group: [{ task: 'b' }, { task: 'c' }] }, { task: 'd' }] });
  const rows = [
    step('spec.chain[0]', 'Succeeded'),
    step('spec.chain[1].group[0]', 'Failed'),
    step('spec.chain[1].group[1]', 'Running'),
    step('spec.chain[2]', 'Waiting'),
  ];
  const running = elementStatusesOf(graph, { steps: rows, done: 2, total: 4, running: 1, failed: 1 });
  expect(running.get('spec.chain[1]')).toMatchObject({ state: 'Running', counts: { done: 1, total: 2, failed: 1 } });
  expect(running.get('spec.chain[2]')?.state).toBe('Waiting');
  const steps = rows.map((row) => (row.state === 'Running' ? { ...row, state: 'Succeeded' } : row));
  expect(elementStatusesOf(graph, { steps, done: 3, total: 4, failed: 1 }).get('spec.chain[1]')?.state).toBe('Failed');
});

test('the dashboard shows a group as succeeded if its failures are within `maxFailures`, and as failed if it was aborted for too many', () => {
  const graph = graphOf({ group: [{ chain: [{ task: 'a' }] }, { map: { task: 'b', range: 9 } }], maxFailures: 2 });
  const steps = [step('spec.group[0].chain[0]', 'Failed'), step('spec.group[1]', 'Continued', { progress: '3/9' })];
  const failures = [{ step: 0, path: 'spec', type: 'TooManyFailures' }];
  const statuses: readonly WorkflowStatus[] = [{ steps }, { steps, failures }];
  for (const states of [
    statuses.map((status) => elementStatusesOf(graph, status).get('spec')?.state),
    statuses.map((status) => elementStates({ graph, status, tasks: [], nowMs: 0 }).get('spec')?.state),
  ])
    expect(states).toEqual(['Succeeded', 'Failed']);
  expect(graph.details).toEqual(['maxFailures=2']);
});

test("the dashboard counts a map's failed and cancelled items, but failures that the map tolerates do not fail the enclosing group", () => {
  const map = { task: 'b', range: 9, maxFailures: 2 };
  const graph = graphOf({ group: [{ map }, { map, onFailure: 'Continue' }] });
  const steps = [
    step('spec.group[0]', 'Succeeded', { progress: '9/9', failed: 2 }),
    step('spec.group[1]', 'Continued', { progress: '7/9', failed: 3, cancelled: 4 }),
  ];
  const standings = elementStatusesOf(graph, { steps });
  expect(standings.get('spec.group[0]')?.counts).toMatchObject({ done: 9, failed: 2, cancelled: 0 });
  expect(standings.get('spec')).toMatchObject({ state: 'Succeeded', counts: { done: 16, failed: 5, cancelled: 4 } });
});

test.each([
  ['Waiting', 'Waiting'],
  ['Running', 'PerItem'],
  ['Succeeded', 'PerItem'],
  ['Skipped', 'Skipped'],
])(
  "the dashboard derives the state of the task inside a map from the map's state: a map that is %s shows its task as %s",
  (map, task) => {
    const graph = graphOf({ map: { range: 2, each: { chain: [{ task: 'files' }] } } });
    expect(elementStatusesOf(graph, { steps: [step('spec', map)] }).get('spec.map.each.chain[0]')?.state).toBe(task);
  },
);

test("the dashboard shows a chord's header as succeeded even if the chord's body has failed", () => {
  const graph = graphOf({ chord: { header: [{ task: 'a' }], body: { task: 'b' } } });
  const steps = [step('spec.chord.header[0]', 'Succeeded'), step('spec.chord.body', 'Failed')];
  const standings = elementStatusesOf(graph, { steps });
  expect(standings.get('spec.chord.header')).toMatchObject({ state: 'Succeeded', counts: { total: 1, failed: 0 } });
  expect(standings.get('spec')).toMatchObject({ state: 'Failed', counts: { total: 2 } });
});

test("the dashboard's graph numbers a Workflow's steps as the operator does, so that each cost is shown at the right step", () => {
  const task = (name: string) => ({ task: name });
  const each = { chain: [task('c'), { map: task('d'), link: [task('e')] }] };
  const chord = { header: [{ map: { each } }, { map: { each: task('f') } }], body: task('g') };
  const spec = { chain: [{ ...task('a'), linkError: [task('b')] }, { chord }], finally: [task('h')] };
  const labels = numberedElements(graphOf(spec)).map(({ label }) => label.replace('map ', ''));
  const tasks = planOf(normalise(spec)).steps.flatMap((each) => (each.kind === 'Task' ? [each] : []));
  expect(tasks.map(({ index }) => labels[index]).join('')).toBe('abcdefgh');
});

test("the dashboard shows how many of a group's 10,000 tasks are done, although the Workflow's status does not list them all", () => {
  const group = Array.from({ length: 10_000 }, () => ({ task: 'part' }));
  const graph = graphOf({ chain: [{ task: 'load' }, { group }, { task: 'reduce' }] });
  const status: WorkflowStatus = {
    done: 6_001,
    total: 10_002,
    running: 10,
    failed: 1,
    steps: [
      step('spec.chain[0]', 'Succeeded'),
      step('spec.chain[1].group[7000]', 'Failed'),
      step('spec.chain[1].group[7001]', 'Running'),
      step('spec.chain[2]', 'Waiting'),
    ],
  };
  const standings = elementStatusesOf(graph, status);
  expect(standings.get('spec.chain[1]')?.counts).toMatchObject({ done: 6_000, total: 10_000, running: 10, failed: 1 });
  const members = elementAt(graph, 'spec.chain[1]')?.children ?? [];
  expect(
    byUrgency(members, standings)
      .slice(0, 3)
      .map(({ path }) => path),
  ).toEqual(['spec.chain[1].group[7000]', 'spec.chain[1].group[7001]', 'spec.chain[1].group[0]']);
});

test("the dashboard shows how many items of a map are done, and shows the map's `finally` task with its own state", () => {
  const graph = graphOf({ map: { task: 'page', range: 50 }, finally: [{ task: 'clean' }] });
  const standings = elementStatusesOf(graph, {
    steps: [step('spec', 'Running', { progress: '20/50' })],
    handlers: [{ kind: 'Finally', path: 'spec.finally[0]', task: 'clean', state: 'Queued' }],
  });
  expect(standings.get('spec')).toMatchObject({ state: 'Running', counts: { done: 20, total: 50 } });
  expect(standings.get('spec.finally[0]')).toEqual({ state: 'Queued' });
});

test('the dashboard shows a callback that never ran as skipped once the Workflow has ended, unless the status was too large to list it', () => {
  const graph = graphOf({ task: 'divide', link: [{ task: 'tell' }] });
  const stateIn = (status: WorkflowStatus) => elementStatusesOf(graph, status).get('spec.link[0]')?.state;
  expect(stateIn({ state: 'Pending' })).toBe('Waiting');
  expect(stateIn({ state: 'Failed' })).toBe('Skipped');
  const other = { kind: 'Finally', path: 'spec.finally[0]', task: 'clean', state: 'Succeeded' } as const;
  expect(stateIn({ state: 'Failed', handlers: Array.from({ length: 100 }, () => other) })).toBe('NotListed');
});

test("the dashboard derives the state of an errback chain from its tasks, and leaves those tasks out of the Workflow's total", () => {
  const graph = graphOf({ group: [{ task: 'a' }], linkError: [{ chain: [{ task: 'undo' }, { task: 'tell' }] }] });
  const handlers = ['Succeeded', 'Running'].map((state, at) => ({
    kind: 'LinkError' as const,
    task: 't',
    state,
    path: `spec.linkError[0].chain[${at}]`,
  }));
  const standings = elementStatusesOf(graph, { steps: [step('spec.group[0]', 'Failed')], handlers, done: 1, total: 1 });
  expect(standings.get('spec.linkError[0]')).toMatchObject({ state: 'Running', counts: { done: 1, total: 2 } });
  expect(standings.get('spec.linkError[0].chain[0]')?.state).toBe('Succeeded');
  expect(standings.get('spec')).toMatchObject({ state: 'Failed', counts: { total: 1 } });
});
