import { describe, expect, test } from 'vitest';
import { stepDurations } from '#core/runs/history/step-durations.ts';
import { findTasks, type TaskSearch } from '#core/queues/contents/find-tasks.ts';
import { parseSelector } from '#core/queues/contents/selector.ts';
import { showWorkflowTask, type WorkflowTask } from '#core/queues/contents/show-workflow-task.ts';
import { parseWorkflowTaskName } from '#core/queues/contents/workflow-task-name.ts';
import { encodeFailure, engineFailure } from '#core/runs/workflow/state/failure.ts';
import { TaskTimes } from '#core/runs/workflow/status/task-times.ts';
import { aRunView, type MemberState } from '../../support/runs/run-view.ts';

const identity = { uid: 'aaaaaaaa-bbbb-4000-8000-000000000000', run48: 'aaaaaaaabbbb', round: 0, roundsAt: [] };
const done = (seconds: number, member = 0): MemberState => ({
  state: 'Succeeded',
  kept: '1',
  atTicks: seconds * 100,
  member,
});

function aRun(spec: object, became: Readonly<Record<string, readonly MemberState[]>> = {}) {
  return { namespace: 'n', workflow: 'nightly', identity, view: aRunView(spec, became) };
}
type Run = ReturnType<typeof aRun>;

function find(run: Run, selector = '', search: Partial<TaskSearch> = {}) {
  const wanted = parseSelector(selector);
  if (!wanted.ok) throw new Error(wanted.error);
  return findTasks(run, { wanted: wanted.value, failedFirst: false, limit: 100, after: undefined, ...search });
}

function shown(
  run: Run,
  ...found: Parameters<typeof find> extends [Run, ...infer Rest] ? Rest : never
): WorkflowTask[] {
  const times = new TaskTimes(run.view.plan, run.view.state, []);
  const details = { times, queueOf: () => 'default', maxCharacters: 256, isAlone: false };
  return find(run, ...found).tasks.map((task) => showWorkflowTask(run, task, details));
}

describe('the tasks that the API lists for a Workflow', () => {
  const spec = {
    chain: [{ map: { task: 'resize', range: 3 } }, { task: 'load' }, { group: [{ task: 'a' }, { task: 'b' }] }],
    finally: [{ task: 'clean' }],
  };

  test('have names that encode their position in the canvas, and can be found by those names', () => {
    const names = shown(aRun(spec)).map(({ metadata }) => metadata.name);
    expect(names).toEqual([
      ...[0, 1, 2].map((item) => `nightly:chain-0.map.${item}`),
      'nightly:chain-1',
      'nightly:chain-2.group-0',
      'nightly:chain-2.group-1',
      'nightly:finally-0',
    ]);
    expect(parseWorkflowTaskName('at.night:chain-1.map.2')).toEqual({ workflow: 'at.night', path: 'chain-1.map.2' });
    expect(shown(aRun({ task: 'only' })).map(({ metadata }) => metadata.name)).toEqual(['nightly']);
  });

  test("have no timestamps if the run was restored from the checkpoint in the Workflow's status", () => {
    const run = aRun({ chain: [{ task: 'a' }, { task: 'b' }] }, { a: [done(0)], b: [done(9)] });
    const times = new TaskTimes(run.view.plan, run.view.state, [500]);
    const details = { times, queueOf: () => 'default', maxCharacters: 256, isAlone: false };
    const tasks = find(run).tasks.map((task) => showWorkflowTask(run, task, details));
    expect(tasks.map(({ dueAt = '', finishedAt = '' }) => Date.parse(finishedAt) - Date.parse(dueAt))).toEqual([
      NaN,
      4_000,
    ]);
    expect(stepDurations(run.view, times)).toMatchObject([{ task: 'b', seconds: 4 }]);
  });

  test('show when they became ready to start and when they ended, also if they depend on other tasks', () => {
    const run = aRun(spec, {
      resize: [done(3), done(6, 1), done(5, 2)],
      load: [done(7)],
      a: [done(8)],
      b: [{ state: 'Running', atTicks: 750 }],
    });
    const seconds = (time = ''): number => Date.parse(time) / 1000;
    expect(
      shown(run).map(({ state, dueAt, startedAt, finishedAt }) => [
        state,
        ...[dueAt, startedAt, finishedAt].map(seconds),
      ]),
    ).toEqual([
      ['Succeeded', 0, NaN, 3],
      ['Succeeded', 0, NaN, 6],
      ['Succeeded', 0, NaN, 5],
      ['Succeeded', 6, NaN, 7],
      ['Succeeded', 7, NaN, 8],
      ['Running', 7, 7.5, NaN],
      ['Waiting', NaN, NaN, NaN],
    ]);
  });

  test('are listed page by page, each exactly once, and the failed ones first on request', () => {
    const failure = encodeFailure(engineFailure('WorkerLost', 'gone'));
    const failed = [4, 9].map((member) => ({ state: 'Failed', kept: failure, member }) as const);
    const run = aRun({ map: { task: 'm', range: 12 } }, { m: failed });
    const members: number[] = [];
    const sizes: number[] = [];
    for (let after: TaskSearch['after'], more = true; more;) {
      const { tasks, last } = find(run, '', { failedFirst: true, limit: 5, after });
      members.push(...tasks.map(({ member }) => member));
      sizes.push(tasks.length);
      after = last;
      more = last !== undefined;
    }
    expect(members).toEqual([4, 9, 0, 1, 2, 3, 5, 6, 7, 8, 10, 11]);
    expect(sizes).toEqual([5, 5, 2]);
  });

  test('can be filtered with a field selector on their task name, item index, state or Workflow', () => {
    const run = aRun(spec, { resize: [done(3), done(7, 1)] });
    const paths = (selector: string): string[] =>
      shown(run, selector).map(({ path, member }) => `${path} ${member ?? ''}`);
    expect(paths('task=resize,member=1')).toEqual(['spec.chain[0].map 1']);
    expect(paths('state in (Held,Succeeded),task!=load')).toHaveLength(3);
    expect(paths('workflow=other')).toEqual([]);
  });
});
