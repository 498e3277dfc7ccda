import { describe, expect, test } from 'vitest';
import { judgeReleases, withNewReleases, type PoolReleases } from '#core/releases/release-wait.ts';
import { senderAmong } from '#core/releases/workflow-sender.ts';
import type { WaitForRelease } from '#core/resources/workflow/releases.ts';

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
  const context = { policy, nowMs: startMs };
  let verdict = judgeReleases(withNewReleases([], [pool(first)], context), () => pool(first), context);
  for (const [seconds, facts] of later)
    verdict = judgeReleases(verdict.awaited, () => pool(facts), { policy, nowMs: startMs + seconds * 1_000 });
  return verdict.wait === undefined ? (verdict.older?.reason ?? 'starts') : 'waits';
}

describe('a new workflow run that prefers the latest release (pod template) of its worker pool', () => {
  test.for<[string, Partial<PoolReleases>, string]>([
    ['starts if all pods have the release', { pods: pods('BB') }, 'starts'],
    ['starts during a restart, whose pods have the same release', { pods: pods('Bb') }, 'starts'],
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
  ])('by default waits until the rollout ends, fails, stalls or is undone: it %s', ([, later, outcome]) => {
    expect(outcomeOf('Preferred', {}, ...later)).toBe(outcome);
    expect(outcomeOf('Required', {}, ...later)).toBe(outcome === 'starts' ? 'starts' : 'waits');
  });

  test('starts if the pool is deleted', () => {
    const context = { policy: 'Required', nowMs: startMs } as const;
    expect(judgeReleases(withNewReleases([], [pool()], context), () => undefined, context).wait).toBeUndefined();
  });

  test("keeps waiting for a healthy pool's rollout when the release of another pool fails", () => {
    const [pools, context] = [
      [pool({ failure: 'it exited' }), pool({ pool: 'gpu' })],
      { policy: 'Preferred', nowMs: 0 } as const,
    ];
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

test.for<[string[], string | undefined]>([
  [['kubectl-client-side-apply', 'arpeggio'], 'Apply'],
  [['kubectl'], 'Apply'],
  [['helm'], 'Apply'],
  [['helm-controller'], 'Apply'],
  [['kustomize-controller'], 'Apply'],
  [['argocd-controller'], 'Apply'],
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
