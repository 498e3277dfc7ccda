import { describe, expect, test } from 'vitest';
import { readRunArguments } from '#core/runs/from-celery/options/run-arguments.ts';
import { resolveTemplate } from '#core/runs/templates/resolve-template.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { limitUsesOf, whyLimited } from '#core/reports/why/runs/why-limit.ts';
import {
  contenderOf,
  decideLimit,
  fitsBesideDeleted,
  limitIdOf,
  limitOf,
  parsePermit,
  permitOf,
  ticketOf,
} from '#core/runs/workflow/admission/limit-queue.ts';
import { endNeverStarted } from '#core/runs/workflow/status/never-started.ts';

const home = { connection: 'arpeggio', runId: 'r' };
const started = { status: { home, startedAt: '2027-01-01T00:00:00Z' } };
const failed = { home, state: 'Failed', finishedAt: '2027-01-01T00:01:00Z' };

interface Options {
  readonly limit?: object;
  readonly spec?: object;
  readonly status?: object;
  readonly metadata?: object;
}

/** The runs are named a, b, c and so on, and were created in that order. */
const runs = (...all: readonly Options[]): Workflow[] =>
  all.map(({ limit, spec, status, metadata }, at) => ({
    metadata: { name: 'abcdef'[at], namespace: 'ml', resourceVersion: String(9 + at), ...metadata },
    spec: { task: 't', limit: { name: 'release', ...limit }, ...spec },
    status,
  })) as Workflow[];

const skip = { overlap: 'Skip' };
const replace = { overlap: 'Replace' };
const two = { maxRunning: 2 };
const cancelled = { spec: { cancel: true } };
const retried = { spec: { retryFailed: 1 }, status: failed };

test.each<[string, readonly Options[], string]>([
  ['runs start in the order of their arrival', [{}, {}, {}], 'a Run, b Wait, c Wait'],
  ['maxRunning is the number of permits', [{ limit: two }, { limit: two }, { limit: two }], 'a Run, b Run, c Wait'],
  ['a run keeps its permit, whichever run came first', [{}, started], 'b Run, a Wait'],
  [
    'a lower limit counts the present runs',
    [{ ...started, limit: two }, { ...started, limit: two }, {}],
    'a Run, b Run, c Wait',
  ],
  [
    'a run with a higher limit overtakes no other',
    [started, {}, { limit: { maxRunning: 9 } }],
    'a Run, b Wait, c Wait',
  ],
  ['an ended run holds nothing', [{ status: failed }, {}], 'b Run'],
  ['a deleted run passes its permit on', [{ ...started, metadata: { deletionTimestamp: 'now' } }, {}], 'b Run'],
  ['a cancelled holder keeps its permit until it has ended', [{ ...started, ...cancelled }, {}], 'a Run, b Wait'],
  ['a cancelled run that waits blocks no other', [cancelled, {}], 'a Wait, b Run'],
  ['Skip runs if a permit is free', [{ limit: skip }], 'a Run'],
  ['Skip names the holder', [started, { limit: skip }, {}], 'a Run, b Skip a, c Wait'],
  ['Replace cancels the holder and waits for its end', [started, { limit: replace }], 'a Cancel b, b Wait'],
  ['Replace cancels once', [{ ...started, ...cancelled }, { limit: replace }], 'a Run, b Wait'],
  [
    'the newest of several replaces all',
    [started, { limit: replace }, { limit: replace }],
    'a Cancel b, b Cancel c, c Wait',
  ],
  [
    'Replace cancels no more than it needs',
    [started, started, { limit: { ...replace, ...two } }],
    'a Cancel c, b Run, c Wait',
  ],
  ['Replace leaves later runs alone', [{ limit: replace }, {}], 'a Run, b Wait'],
  ['a retry waits, and replaces nobody', [started, { ...retried, limit: replace }], 'a Run, b Wait'],
  ['a retry is never skipped', [started, { ...retried, limit: skip }], 'a Run, b Wait'],
  ['a retry that was cancelled needs no permit', [{ status: failed, spec: { retryFailed: 1, cancel: true } }], ''],
])(
  "a Workflow's `limit` lets only `maxRunning` runs be active at once, and the others wait in line: %s",
  (_, all, expected) => {
    const verdicts = decideLimit(runs(...all).flatMap((run) => contenderOf(run) ?? []));
    expect([...verdicts].map(([name, verdict]) => [name, ...Object.values(verdict)].join(' ')).join(', ')).toBe(
      expected,
    );
  },
);

test.each<[string, readonly Options[], number, boolean]>([
  ['the next run waits for its tasks', [{}], 1, false],
  ['the next run starts when its tasks have stopped', [{}], 0, true],
  ['a run does not wait for its tasks if another permit is free', [{ limit: two }], 1, true],
  ['a run waits for its tasks if an earlier run gets the free permit', [started, { limit: two }], 1, false],
])(
  'a deleted Workflow counts against its concurrency `limit` until its tasks have stopped: %s',
  (_, all, deleted, fits) => {
    const contenders = runs(...all).flatMap((run) => contenderOf(run) ?? []);
    expect(fitsBesideDeleted(contenders.at(-1)!, decideLimit(contenders), deleted)).toBe(fits);
  },
);

test("a run under a concurrency `limit` stores a record of its Workflow's name and that limit, and a run without a limit stores none", () => {
  const [run, plain] = runs({ limit: { key: 'Acme Inc' } }, { spec: { limit: undefined } });
  expect(parsePermit(permitOf(run!)!)).toEqual({ name: 'a', limitId: limitIdOf(run!) });
  expect(permitOf(plain!)).toBeUndefined();
});

test('a run that waits for a concurrency `limit` keeps its place in line when it is edited, but gets a new place when it is retried', () => {
  const ticket = { resourceVersion: '3', retryFailed: 0 };
  const [edited, again] = runs({ status: { ticket } }, { ...retried, status: { ...failed, ticket } });
  expect([ticketOf(edited!), ticketOf(again!)]).toEqual([ticket, { resourceVersion: '10', retryFailed: 1 }]);
});

test('a run that waits for a concurrency `limit` can be cancelled, and its deadline does not count while it waits', () => {
  const waiting = { why: { reason: 'WaitingForLimit', message: '' }, deadlineMs: 1, ageMs: 2 } as const;
  expect(endNeverStarted({ ...waiting, cancel: true })?.reason).toBe('Cancelled');
  expect(endNeverStarted({ ...waiting, cancel: false })).toBeUndefined();
});

test('concurrency limits on runs are counted separately by namespace, name and key, and the keys 7 and "7" are the same', () => {
  const others = [{ limit: { name: 'backup' } }, { metadata: { namespace: 'web' } }];
  const uses = limitUsesOf(runs({}, { limit: { key: 7 } }, { limit: { key: '7' } }, ...others));
  expect(uses.map(({ namespace, name, key, holders, waiting }) => [namespace, name, key, holders, waiting])).toEqual([
    ['ml', 'backup', '', ['d'], []],
    ['ml', 'release', '', ['a'], []],
    ['ml', 'release', '7', ['b'], ['c']],
    ['web', 'release', '', ['e'], []],
  ]);
});

test("`kubectl arpeggio why` names the run that occupies a concurrency `limit`, and the waiting run's place in line", () => {
  const all = runs(started, {}, {});
  expect(whyLimited(all[0]!, all)).toBeUndefined();
  expect(whyLimited(all[2]!, all)).toEqual({
    sentence:
      'the run waits for a permit of limit release, which allows 1 run at a time and is held by a; 1 run will start before it',
    command: 'kubectl arpeggio why a -n ml',
  });
});

describe('the `limit` field of a Workflow, which caps concurrent runs,', () => {
  test.each([
    [{}, 'spec: limit.name is required'],
    ['release', 'spec.limit: must be an object'],
    [{ name: 'a', maxRunning: 0 }, 'spec.limit.maxRunning: must be 1 or more'],
    [{ name: 'a', overlap: 'Allow' }, 'spec.limit.overlap: must be Wait, Skip or Replace'],
    [{ name: 'a', key: ['x'] }, 'spec.limit.key: must be text of at most 253 characters, or an integer'],
    [{ name: 'a', maxRuning: 2 }, 'did you mean maxRunning?'],
  ])('is refused if it is %j', (limit, says) => {
    const parsed = parseWorkflowSpec({ task: 't', limit });
    expect(parsed.ok ? '' : summariseProblems(parsed.error)).toContain(says);
  });

  test("takes its name from the template, and its key from the template's parameters", () => {
    const spec = { parameters: [{ name: 'id', type: 'integer' }], limit: { key: { $parameter: 'id' } }, task: 't' };
    const run = resolveTemplate(
      { metadata: { name: 'ship' }, spec },
      { template: { name: 'ship', parameters: { id: 7 } } },
    );
    expect(run.ok && limitOf({ spec: run.value })).toEqual({ name: 'ship', key: '7', maxRunning: 1, overlap: 'Wait' });
  });

  test("accepts Python's spelling `max_running` in `arpeggio.run`", () => {
    expect(readRunArguments({ limit: { name: 'a', max_running: 2 } })).toEqual({ limit: { name: 'a', maxRunning: 2 } });
  });
});
