import { describe, expect, test } from 'vitest';
import { deletedRelease, type PoolReleases } from '#core/pools/releases/older-pods.ts';
import { mustWithdrawBefore } from '#core/pools/releases/release-failure.ts';
import { judgeReleases, withNewReleases } from '#core/pools/releases/release-wait.ts';
import { senderAmong } from '#core/pools/releases/workflow-sender.ts';
import type { WaitForRelease } from '#core/resources/workflow/releases.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { policyOf } from '#operator/controllers/workflow/release-gate.ts';

const startMs = Date.UTC(2027, 0, 1);
/** A capital letter is a ready pod of that release, and a small one a pod that is not ready. */
const pods = (text: string) =>
  (text.match(/./g) ?? []).map((each) => ({ release: each.toUpperCase(), isReady: each === each.toUpperCase() }));
const on = (release: string) => ({ wanted: release, applied: release, template: release });
const pool = (facts: Partial<PoolReleases> = {}): PoolReleases => ({
  pool: 'shop',
  ...on('B'),
  pods: pods('AAb'),
  mayRestore: false,
  isOverdue: false,
  ...facts,
});

/** The run arrives at the first state of the pool, and sees each later one after its number of seconds. */
function outcomeOf(policy: WaitForRelease, first: Partial<PoolReleases>, ...later: [number, Partial<PoolReleases>][]) {
  const context = { policy, nowMs: startMs, stuckPool: 'shop' };
  let verdict = judgeReleases(withNewReleases([], [pool(first)], context), () => pool(first), context);
  for (const [seconds, facts] of later)
    verdict = judgeReleases(verdict.awaited, () => pool(facts), { ...context, nowMs: startMs + seconds * 1_000 });
  if (verdict.failure !== undefined) return verdict.failure.replace('the release of WorkerPool shop ', '');
  return verdict.wait === undefined ? (verdict.older?.reason ?? 'starts') : 'waits';
}

describe('a new workflow run that prefers the latest release (pod template) of its worker pool', () => {
  test.for<[string, Partial<PoolReleases>, string]>([
    ['starts if all pods have the release', { pods: pods('BB') }, 'starts'],
    ['starts while a pod of the same release is added', { pods: pods('Bb') }, 'starts'],
    ['starts on a pool without pods, which its task scales up', { pods: [] }, 'starts'],
    ['starts on a pool whose first pod is loading', { pods: pods('b') }, 'starts'],
    ['waits while an older pod remains', { pods: pods('ABB') }, 'waits'],
    ['waits until a pool at zero has the new template', { applied: 'A', template: 'A', pods: [] }, 'waits'],
    ['waits while the old pod of a GPU pool may come back', { pods: pods('b'), mayRestore: true }, 'waits'],
    ['starts at once on a release that has failed', { failure: 'it exited' }, 'ReleaseFailed'],
    ['starts at once on a release that is overdue', { isOverdue: true }, 'ReleaseStalled'],
    ['starts at once on a restored template', { template: 'A', pods: [] }, 'ReleaseUndone'],
  ])('waits only while a healthy rollout of that release is in progress: it %s', ([, facts, outcome]) => {
    expect(outcomeOf('Preferred', facts)).toBe(outcome);
  });
});

describe('a workflow run that waits for its worker pool to roll out release B in place of release A', () => {
  const refused = { applied: 'A', template: 'A', refusal: 'a queue is missing' };
  test.for<[string, [number, Partial<PoolReleases>][], string]>([
    ['starts when the last pod of A is gone', [[5, { pods: pods('Bb') }]], 'starts'],
    ['accepts pods of B after C has followed', [[5, { ...on('C'), pods: pods('BBc') }]], 'starts'],
    ['accepts no pod of A after C has followed', [[5, { ...on('C'), pods: pods('ABc') }]], 'waits'],
    ['starts when the user goes back to A', [[5, { ...on('A'), pods: pods('AA') }]], 'ReleaseUndone'],
    ['starts when the operator restores A', [[5, { template: 'A' }]], 'ReleaseUndone'],
    ['starts when B fails', [[5, { failure: 'it exited' }]], 'ReleaseFailed'],
    ['ignores a refusal that the rest of the apply may end', [[9, refused]], 'waits'],
    ['starts when a refusal lasts', [[10, refused]], 'ReleaseFailed'],
    ['waits for almost ten minutes', [[599, {}]], 'waits'],
    ['starts after ten minutes without progress', [[600, {}]], 'ReleaseStalled'],
    [
      'counts the ten minutes anew when an older pod goes',
      [
        [500, { pods: pods('AB') }],
        [1_000, { pods: pods('AB') }],
      ],
      'waits',
    ],
    [
      'does not take older pods that come and go for progress',
      [
        [200, { pods: pods('AAA') }],
        [400, { pods: pods('AA') }],
        [600, { pods: pods('AA') }],
      ],
      'ReleaseStalled',
    ],
  ])('with `Preferred` waits until the rollout ends, fails, stalls or is undone: it %s', ([, later, outcome]) => {
    expect(outcomeOf('Preferred', {}, ...later)).toBe(outcome);
    expect(outcomeOf('Required', {}, ...later)).toBe(outcome === 'starts' ? 'starts' : 'waits');
  });

  test('starts if the pool is deleted', () => {
    const context = { policy: 'Required', nowMs: startMs } as const;
    expect(judgeReleases(withNewReleases([], [pool()], context), () => undefined, context).wait).toBeUndefined();
  });

  test('names the deleted pool, and no rollout, while pods of that pool remain', () => {
    const deleted = pool({ ...on(''), pods: [{ release: deletedRelease, isReady: true }] });
    const context = { policy: 'Preferred', nowMs: startMs } as const;
    expect(judgeReleases(withNewReleases([], [deleted], context), () => deleted, context).wait?.message).toBe(
      'the run waits, because WorkerPool shop was deleted, and 1 of its pods can still take tasks',
    );
  });

  test("keeps waiting for a healthy pool's rollout when the release of another pool fails", () => {
    const pools = [pool({ failure: 'it exited' }), pool({ pool: 'gpu' })];
    const context = { policy: 'Preferred', nowMs: 0 } as const;
    const named = (name: string) => pools.find((each) => each.pool === name);
    expect(judgeReleases(withNewReleases([], pools, context), named, context).wait?.message).toBe(
      'the run waits, because the release of WorkerPool shop has failed: it exited; the release of WorkerPool gpu is ' +
        'rolling out: 2 older pods can still take tasks',
    );
  });
});

test("a run that requires a pool's new release waits if that release is rolled back, but not if a later release is rolled back", () => {
  const done = { pods: pods('B') };
  expect(outcomeOf('Required', done, [60, { template: 'A', pods: pods('Ba') }])).toBe('waits');
  expect(outcomeOf('Required', done, [60, { ...on('C'), pods: pods('Bc') }])).toBe('starts');
  expect(outcomeOf('Required', done, [60, { ...on('C'), template: 'B', ...done }])).toBe('starts');
});

describe('a run with `waitForRelease: OrFail`', () => {
  type Facts = Partial<PoolReleases>;
  const crash = { failure: 'it exited', fault: { message: 'it exited', isOftenTransient: false } };
  const pull = { failure: 'no image', fault: { message: 'no image', isOftenTransient: true } };
  const done = { pods: pods('B'), earlier: ['A'] };
  const next = { ...on('C'), pods: pods('Bc') };
  const undone = { template: 'A', restored: 'A', pods: pods('A'), refusal: 'it was undone' };
  const restarting = (...restarts: string[]): Facts => ({
    restart: restarts.at(-1),
    pods: restarts.map((restart) => ({ release: 'B', restart, isReady: true })),
  });

  test.for<[string, Facts, [number, Facts][], string]>([
    ['waits for a node for hours', {}, [[7_200, { isOverdue: true }]], 'waits'],
    ['waits for a pod that crashes for less than a minute', crash, [[59, crash]], 'waits'],
    ['fails when pods crash for a minute', crash, [[60, crash]], 'could not start: it exited'],
    [
      'counts that minute anew after a recovery',
      crash,
      [
        [30, {}],
        [60, crash],
      ],
      'waits',
    ],
    ['waits for a pull that is being retried', pull, [[299, pull]], 'waits'],
    ['fails when a pull fails for five minutes', pull, [[300, pull]], 'could not start: no image'],
    ['fails when the user rolls back', {}, [[5, on('A')]], 'was undone'],
    ['fails when the operator decides to undo', {}, [[5, { restored: 'A' }]], 'was undone'],
    ['fails after its start when the user rolls back', done, [[5, { ...on('A'), pods: pods('B') }]], 'was undone'],
    ['fails after its start when an old template is restored', done, [[5, { template: 'A' }]], 'was undone'],
    ['fails after its start when an older pod appears', done, [[5, { pods: pods('Ba') }]], 'was undone'],
    ['fails when a later release is undone past its own', done, [[5, { ...next, restored: 'A' }]], 'was undone'],
    ['goes on when a later release is undone to its own', done, [[5, { ...next, restored: 'B' }]], 'starts'],
    [
      'goes on when the user returns to its release',
      done,
      [
        [5, next],
        [9, { ...next, wanted: 'B' }],
      ],
      'starts',
    ],
    [
      'goes on when a later release cannot start',
      done,
      [
        [5, { ...next, ...crash }],
        [99, { ...next, ...crash }],
      ],
      'starts',
    ],
    ['runs with a warning if it arrives after an undo', undone, [[600, { ...undone, pods: [] }]], 'ReleaseUndone'],
    ['waits if it arrives after the restart that ends an undo', { template: 'A' }, [[5, {}]], 'waits'],
    [
      'starts on a pool at zero whose pod failed long ago',
      { pods: [], failure: 'it exited' },
      [[600, { pods: pods('b'), failure: 'it exited' }]],
      'starts',
    ],
    [
      'fails if its task waits for a pool whose first pod crashes',
      { pods: [] },
      [
        [5, { ...crash, pods: pods('b') }],
        [65, { ...crash, pods: pods('b') }],
      ],
      'could not start: it exited',
    ],
    ['ignores a paused pool with a refused template', { ...crash, template: 'A', pods: [], isOff: true }, [], 'starts'],
    ['waits for the pods that a restart replaces', restarting('', 'monday'), [], 'waits'],
    ['does not wait for a later restart', restarting('', 'monday'), [[5, restarting('monday', 'tuesday')]], 'starts'],
    ['does not wait for a restart that was taken back', restarting('', 'monday'), [[5, restarting('')]], 'starts'],
    [
      'waits for the pods of a deleted pool',
      { ...on(''), pods: [{ release: 'deleted', isReady: false }] },
      [],
      'waits',
    ],
  ])('%s', ([, first, later, outcome]) => {
    expect(outcomeOf('OrFail', first, ...later)).toBe(outcome);
  });

  test('goes on if a pool without older pods cannot start, while other pools take its tasks', () => {
    const broken = pool({ ...crash, pods: pods('b') });
    const context = { policy: 'OrFail', nowMs: startMs } as const;
    let verdict = judgeReleases(withNewReleases([], [broken], context), () => broken, context);
    for (const afterMs of [1_000, 600_000])
      verdict = judgeReleases(verdict.awaited, () => broken, { ...context, nowMs: startMs + afterMs });
    expect(Object.keys(verdict)).toEqual(['awaited']);
  });
});

describe('a run that has started on release B', () => {
  const at = '2027-01-01T00:00:00Z';
  const of090 = { pool: 'shop', release: 'B', replaces: ['A'], olderPods: 0, since: at, progressAt: at, until: at };
  const awaited = { ...of090, retryFailed: 0 };
  const failed = { ...awaited, failure: 'it was undone' };

  test.for<[string, Parameters<typeof mustWithdrawBefore>[0], string, boolean]>([
    ['delays a rollback until it has noticed it', { releases: [awaited] }, 'A', true],
    ['delays a rollback while it has tasks in flight', { releases: [failed], running: 1 }, 'A', true],
    ['does not delay a rollback for its handlers', { releases: [failed], running: 0 }, 'A', false],
    ['does not delay a rollback after its end', { releases: [awaited], finishedAt: at }, 'A', false],
    ['does not delay a rollback if it accepts older pods', { releases: [of090], running: 1 }, 'A', false],
    ['does not delay a later release', { releases: [awaited], running: 1 }, 'C', false],
  ])('%s', ([, status, wanted, isDelayed]) => {
    expect(mustWithdrawBefore(status, { pool: 'shop', wanted }, wanted)).toBe(isDelayed);
  });

  test('keeps the default `Preferred` if 0.9.0 has started it', () => {
    const home = { connection: 'arpeggio', runId: 'id' };
    const policyWith = (status: object) => policyOf({ metadata: {}, spec: {}, status } as Workflow);
    expect(policyWith({ releases: [of090], home })).toBe('Preferred');
    expect(policyWith({ releases: [of090] })).toBe('OrFail');
    expect(policyWith({ releases: [awaited], home })).toBe('OrFail');
  });
});

test.for<[string[], string | undefined]>([
  [['kubectl-client-side-apply', 'arpeggio'], 'Apply'],
  [['kubectl'], 'Apply'],
  [['helm'], 'Apply'],
  [['helm-controller'], 'Apply'],
  [['kustomize-controller'], 'Apply'],
  [['argocd-controller'], 'Apply'],
  [['terraform-provider-helm_v3.0.2_x5'], 'Apply'],
  [['Terraform'], 'Apply'],
  [['pulumi-resource-kubernetes'], 'Apply'],
  [['pulumi-kubernetes-1a2b3c4d'], 'Apply'],
  [['fleetagent'], 'Apply'],
  [['kapp'], 'Apply'],
  [['tilt'], 'Apply'],
  [['kubectl-create'], 'Create'],
  [['kubectl-arpeggio'], 'Create'],
  [['arpeggio-operator'], undefined],
  [['OpenAPI-Generator', 'kubectl-patch', 'kubectl-label'], undefined],
])(
  "a Workflow's field managers show whether it was submitted with an apply (kubectl, Helm, GitOps) or with a create (%j: %s)",
  ([managers, sender]) => {
    expect(senderAmong(managers)).toBe(sender);
  },
);
