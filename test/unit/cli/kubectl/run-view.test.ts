import { describe, expect, test } from 'vitest';
import { combineStates } from '#cli/kubectl/runs/element-states.ts';
import { renderRunView } from '#cli/kubectl/runs/run-view.ts';
import { elementRows } from '#cli/local/local-run.ts';
import type { WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { readResultOf } from '#core/base/read-result.ts';
import { aRunView } from '../../../support/runs/run-view.ts';

const at = (seconds: number): string => new Date(Date.UTC(2026, 11, 23, 8, 0, seconds)).toISOString();
const plain = (_format: unknown, text: string): string => text;

function workflow(spec: object, status: WorkflowStatus): Workflow {
  const metadata = { name: 'nightly', namespace: 'ml', uid: 'u', resourceVersion: '1', generation: 1 };
  return {
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind: 'Workflow',
    metadata: { ...metadata, creationTimestamp: at(0) },
    spec,
    status,
  };
}

function view(of: Workflow, tasks: readonly WorkflowTaskFields[] = [], maxLines = 100): readonly string[] {
  return renderRunView(
    { workflow: of, tasks: readResultOf(tasks), around: {} },
    { style: plain, maxLines, nowMs: Date.parse(at(90)) },
  );
}

describe('the tree that `kubectl arpeggio` shows for a workflow run', () => {
  test('mentions that a process of a step was killed for memory before its retry succeeded', () => {
    const lastError = 'WorkerLostError: out of memory (limit 1Gi)';
    const steps = [{ id: 0, path: 'spec', task: 'train', state: 'Succeeded', attempt: 1, lastError }];
    expect(view(workflow({ task: 'train' }, { state: 'Succeeded', steps }))).toContain(
      `✔ train  Succeeded  attempt 2  an earlier attempt failed: ${lastError}`,
    );
  });

  test('shows the state of each step in one word, and the error of the failed step', () => {
    const conditions = [
      {
        type: 'Succeeded',
        status: 'False' as const,
        reason: 'Failed',
        lastTransitionTime: at(9),
        message: 'spec.chain[1]: task train failed with ValueError: no rows',
      },
    ];
    const steps = [
      { id: 1, path: 'spec.chain[0]', task: 'load', state: 'Succeeded' },
      { id: 2, path: 'spec.chain[1]', task: 'train', state: 'Failed', worker: 'gpu-1', attempt: 2 },
      { id: 3, path: 'spec.chain[2]', task: 'tell', state: 'Skipped' },
    ];
    const failures = [{ step: 2, path: 'spec.chain[1]', task: 'train', type: 'ValueError', message: 'no rows' }];
    const times = { startedAt: at(0), finishedAt: at(9), duration: '9s' };
    const status = { state: 'Failed', progress: '2/3', failed: 1, conditions, steps, failures, ...times };
    expect(view(workflow({ chain: [{ task: 'load' }, { task: 'train' }, { task: 'tell' }] }, status))).toEqual([
      'nightly  Failed  2/3 tasks  1 failed  9s',
      '✘ chain     Failed',
      '├─ ✔ load   Succeeded',
      '├─ ✘ train  Failed  attempt 3  in pod gpu-1  ValueError: no rows',
      '└─ – tell   Skipped  a step that it depends on failed',
      'Why: spec.chain[1]: task train failed with ValueError: no rows',
      'Try: kubectl arpeggio logs nightly -n ml --failed',
    ]);
  });

  test('shows the steps inside a map without items as skipped, and gives the empty map as the reason', () => {
    const spec = { map: { over: [], each: { chain: [{ task: 'list' }, { map: { task: 'read' } }] } } };
    const steps = [
      { id: 0, path: 'spec', state: 'Succeeded', progress: '0/0' },
      { id: 3, path: 'spec.map.each.chain[1]', task: 'read', state: 'Skipped' },
    ];
    const within = view(workflow(spec, { state: 'Succeeded', steps })).slice(2, 5);
    expect(within.map((line) => line.replace(/.*?  (?=S|W)/, ''))).toEqual(
      Array.from({ length: 3 }, () => 'Skipped  the enclosing map had no items'),
    );
  });

  test.each([
    { first: 'Succeeded', failures: [], says: 'an enclosing step was skipped (PassedOver)' },
    { first: 'Cancelled', failures: [], says: 'a step that it depends on failed or was cancelled' },
    {
      first: 'Continued',
      failures: [{ step: 0, path: 'spec', type: 'TooManyFailures' }],
      says: 'more members failed than maxFailures allows',
    },
  ])('explains why a step was skipped: $says', ({ first, failures, says }) => {
    const steps = [first, 'Skipped'].map((state, at) => ({ id: at + 1, path: `spec.group[${at}]`, state }));
    const spec = {
      group: [
        { task: 'a', name: 'a' },
        { task: 'b', dependsOn: ['a'] },
      ],
    };
    expect(view(workflow(spec, { state: 'Failed', steps, failures })).join('\n')).toContain(`Skipped  ${says}`);
  });

  test('collapses a large group, and counts the hidden tasks', () => {
    const group = Array.from({ length: 300 }, () => ({ task: 'load' }));
    const tasks = group.map((_, index) => ({
      workflow: 'nightly',
      step: index + 1,
      path: `spec.group[${index}]`,
      task: 'load',
      attempt: 0,
      state: index === 250 ? 'Failed' : 'Succeeded',
    }));
    const lines = view(workflow({ group }, { state: 'Running' }), tasks, 12);
    expect(lines.length).toBeLessThanOrEqual(12);
    expect(lines.filter((line) => line.includes('✘ load'))).toHaveLength(1);
    expect(lines.find((line) => line.includes('more'))).toMatch(/… 29\d more {2}29\d Succeeded/);
  });

  test('shows a task as "not yet sent" while it waits for the cached result of an identical call in another run', () => {
    const spec = { map: { range: 1, each: { chain: [{ task: 'embed', cache: { ttl: '1h' } }] } } };
    const steps = [{ id: 0, path: 'spec', state: 'Running', progress: '0/1', waitsFor: 'earlier' }];
    const held = { workflow: 'nightly', step: 2, path: 'spec.map.each.chain[0]', task: 'embed', attempt: 0 };
    const lines = view(workflow(spec, { state: 'Running', steps }), [{ ...held, state: 'Held' }]);
    expect(lines.find((line) => line.includes('embed'))).toMatch(
      /Held {2}ready to run, but not yet sent to its queue$/,
    );
  });

  test("says how many of a map's items failed or were cancelled", () => {
    const steps = [{ id: 0, path: 'spec', state: 'Failed', progress: '7/9', failed: 2, cancelled: 4 }];
    const lines = view(workflow({ map: { task: 'embed', range: 9 } }, { state: 'Failed', steps }), []);
    expect(lines.find((line) => line.includes('embed'))).toContain('7/9  2 failed  4 cancelled');
  });

  test.each([
    { read: 'all', missing: [], says: '2 succeeded  5s' },
    { read: 'some', missing: ['only the first 2 tasks were read'], says: '2 succeeded' },
  ])(
    'shows the time of a stage only if all tasks were read, and never calls it slowest: $read',
    ({ missing, says }) => {
      const stages = [0, 1].map((nth) => ({ id: nth + 2, path: `spec.map.each.chain[${nth}]`, task: 'load' }));
      const times = { workflow: 'nightly', attempt: 0, state: 'Succeeded', startedAt: at(0), finishedAt: at(5) };
      const tasks = stages.map(({ id, ...stage }) => ({ ...stage, ...times, step: id }));
      const run = workflow(
        { map: { range: 2, each: { chain: [{ task: 'load' }, { task: 'load' }] } } },
        { state: 'Succeeded', stages: stages.map((stage) => ({ ...stage, state: 'Succeeded', succeeded: 2 })) },
      );
      const details = { workflow: run, tasks: readResultOf(tasks, missing), around: {} };
      const lines = renderRunView(details, { style: plain, maxLines: 100, nowMs: 0 });
      expect(lines.filter((line) => line.endsWith(says))).toHaveLength(2);
    },
  );

  test('writes the counts of a stage without separators, like the progress of the run', () => {
    const stages = [{ id: 2, path: 'spec.map.each.chain[0]', task: 'load', state: 'Succeeded', succeeded: 1_514 }];
    const spec = { map: { range: 1_514, each: { chain: [{ task: 'load' }, { task: 'save' }] } } };
    expect(view(workflow(spec, { state: 'Succeeded', stages }), []).join('\n')).toContain('1514 succeeded');
  });

  test('marks the slowest step', () => {
    const task = { workflow: 'nightly', attempt: 0, task: 'load' };
    const tasks = [
      { ...task, step: 1, path: 'spec.chain[0]', state: 'Succeeded', startedAt: at(0), finishedAt: at(5) },
      { ...task, step: 2, path: 'spec.chain[1]', state: 'Running', startedAt: at(5) },
    ];
    const lines = view(workflow({ chain: [{ task: 'load' }, { task: 'load' }] }, { state: 'Running' }), tasks);
    expect(lines.filter((line) => line.includes('slowest'))).toEqual(['└─ ● load  Running  1m25s  (slowest)']);
  });

  test.each([
    { listed: 2, marked: [expect.stringMatching(/map.*2\/2 +8s +\(slowest\)/)] },
    { listed: 1, marked: [] },
  ])(
    'marks a map as the slowest step only if the times of all its items are known ($listed of 2 known)',
    ({ listed, marked }) => {
      const timed = (path: string, from: number, to: number) => ({
        workflow: 'nightly',
        attempt: 0,
        task: 'load',
        step: 1,
        state: 'Succeeded',
        path,
        startedAt: at(from),
        finishedAt: at(to),
      });
      const members = [timed('spec.chain[1].map', 2, 6), timed('spec.chain[1].map', 6, 10)].slice(0, listed);
      const tasks = [timed('spec.chain[0]', 0, 2), ...members, timed('spec.chain[2]', 10, 11)];
      const spec = { chain: [{ task: 'load' }, { map: { task: 'load', range: 2 } }, { task: 'load' }] };
      const steps = [{ id: 2, path: 'spec.chain[1]', state: 'Succeeded', progress: '2/2' }];
      const lines = view(workflow(spec, { state: 'Succeeded', steps }), tasks);
      expect(lines.filter((line) => line.includes('slowest'))).toEqual(marked);
    },
  );
});

test.each([
  [['Succeeded', 'Waiting'], 'Running'],
  [['Waiting', 'Waiting'], 'Waiting'],
  [['Succeeded', 'PassedOver'], 'Succeeded'],
  [['Running', 'Failed'], 'Failed'],
  [['Skipped', 'Skipped'], 'Skipped'],
])('the state shown for a group of steps is derived from the states of those steps: %j give %s', (states, together) => {
  expect(combineStates(states)).toBe(together);
});

test.each([
  [at(120), 'ends in about 30s'],
  [at(60), 'taking longer than usual'],
])(
  'the CLI shows how a running workflow compares with its expected end time: for %s, it prints "%s"',
  (expectedEnd, text) => {
    expect(view(workflow({ task: 'load' }, { state: 'Running', startedAt: at(0), expectedEnd }))[0]).toBe(
      `nightly  Running  1m30s  ${text}`,
    );
  },
);

test('`arpeggio run` shows all steps inside a map without items as skipped', () => {
  const run = aRunView({ map: { over: [], each: { chain: [{ task: 'list' }, { map: { task: 'read' } }] } } });
  const within = [...elementRows(run.plan, run)].filter(([path]) => path.startsWith('spec.map.each'));
  expect(new Set(within.map(([, { state }]) => state))).toEqual(new Set(['Skipped']));
});
