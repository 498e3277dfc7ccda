import { describe, expect, test } from 'vitest';
import { planScaleIn, type ScaleInPod, type ScaleInPlan, type ScaleInTarget } from '#core/pools/scaling/scale-in.ts';

const idle = { template: 'new', isReady: true, held: 0, isCordoned: false, cost: 0 };
const busy = { ...idle, held: 1 };
const resting = { ...idle, isCordoned: true };
const finishing = { ...busy, isCordoned: true };
const starting = { ...idle, isReady: false };

type Pods = Readonly<Record<string, Omit<ScaleInPod, 'uid'>>>;

function plan(
  pods: Pods,
  { replicas, wanted, maxReplicas = 100 }: Omit<ScaleInTarget, 'maxReplicas'> & { maxReplicas?: number },
) {
  const seen = Object.entries(pods).map(([uid, pod]) => ({ uid, ...pod }));
  return planScaleIn(seen, { replicas, wanted, maxReplicas });
}

interface Case {
  readonly why: string;
  readonly pods: Pods;
  readonly target: Omit<ScaleInTarget, 'maxReplicas'> & { maxReplicas?: number };
  readonly want: Partial<Omit<ScaleInPlan, 'costs'>> & { costs?: Readonly<Record<string, number>> };
}

function expectPlan({ pods, target, want }: Case): void {
  const { costs, ...others } = plan(pods, target);
  expect({ ...others, costs: Object.fromEntries(costs) }).toMatchObject(want);
}

describe('when a worker pool scales in, its surplus pods', () => {
  test.each<Case>([
    {
      why: 'are cordoned first, and none is removed before its cordon is seen',
      pods: { a: idle, b: busy, c: idle },
      target: { replicas: 3, wanted: 1 },
      want: { cordoned: ['a', 'c'], replicas: 3, costs: {}, waitsFor: 'Rest' },
    },
    {
      why: 'are removed once they have no tasks, with a lower deletion cost than the others',
      pods: { a: resting, b: busy, c: resting },
      target: { replicas: 3, wanted: 1 },
      want: { cordoned: ['a', 'c'], replicas: 1, costs: { b: 1 } },
    },
    {
      why: 'are the least busy when there are no idle ones, and stay until they are idle',
      pods: { a: { ...busy, held: 3 }, b: busy, c: { ...busy, held: 2 } },
      target: { replicas: 3, wanted: 1 },
      want: { cordoned: ['b', 'c'], replicas: 3, waitsFor: 'BusyPods' },
    },
    {
      why: 'do not wait for one another',
      pods: { a: resting, b: busy, c: finishing },
      target: { replicas: 3, wanted: 1 },
      want: { cordoned: ['a', 'c'], replicas: 2, costs: { a: -1 }, waitsFor: 'BusyPods' },
    },
    {
      why: 'remain the same while others become as busy as they are',
      pods: { a: { ...busy, held: 1 }, b: { ...finishing, held: 2 } },
      target: { replicas: 2, wanted: 1 },
      want: { cordoned: ['b'], replicas: 2 },
    },
    {
      why: 'are exchanged for other pods that have become idle',
      pods: { a: idle, b: finishing },
      target: { replicas: 2, wanted: 1 },
      want: { cordoned: ['a'], replicas: 2 },
    },
    {
      why: 'need no deletion order if all pods go at once',
      pods: { a: resting, b: resting },
      target: { replicas: 2, wanted: 0 },
      want: { cordoned: ['a', 'b'], replicas: 0, costs: {} },
    },
    {
      why: 'are first those that have not started: Kubernetes takes them first, whatever they cost',
      pods: { a: idle, b: starting },
      target: { replicas: 2, wanted: 1 },
      want: { cordoned: ['b'] },
    },
    {
      why: 'are those that were never created',
      pods: { a: busy },
      target: { replicas: 5, wanted: 1 },
      want: { cordoned: [], replicas: 1, costs: {} },
    },
  ])('stop taking tasks (are cordoned) and are removed only when idle: they $why', expectPlan);

  test.each<Case>([
    {
      why: 'stay cordoned until they are gone, and no others are cordoned',
      pods: { a: { ...resting, cost: -1 }, b: busy, c: idle },
      target: { replicas: 2, wanted: 2 },
      want: { cordoned: ['a'], replicas: 2, costs: {} },
    },
    {
      why: 'are counted once: the next are chosen beside them',
      pods: { a: { ...resting, cost: -1 }, b: busy, c: idle },
      target: { replicas: 2, wanted: 1 },
      want: { cordoned: ['a', 'c'], replicas: 2 },
    },
    {
      why: 'take tasks again when work returns, and get the usual deletion cost',
      pods: { a: { ...resting, cost: -1 }, b: { ...finishing, cost: -1 } },
      target: { replicas: 2, wanted: 3 },
      want: { cordoned: [], replicas: 3, costs: { a: 0, b: 0 } },
    },
  ])('that are already chosen for removal take no tasks unless they are needed again: they $why', expectPlan);

  test.each<Case>([
    {
      why: 'are removed at once although they are busy, the least busy first',
      pods: { a: { ...finishing, held: 2 }, b: busy, c: resting },
      target: { replicas: 3, wanted: 1, maxReplicas: 1 },
      want: { cordoned: ['c', 'a'], replicas: 1, costs: { b: 1 } },
    },
    {
      why: 'are not removed before all of them are cordoned',
      pods: { a: busy, b: idle, c: resting },
      target: { replicas: 3, wanted: 1, maxReplicas: 1 },
      want: { replicas: 3, waitsFor: 'Rest' },
    },
    {
      why: 'are no more than the bound says, while the work asks for still fewer',
      pods: { a: finishing, b: finishing, c: resting, d: busy },
      target: { replicas: 4, wanted: 1, maxReplicas: 2 },
      want: { replicas: 2, waitsFor: 'BusyPods' },
    },
  ])('above `maxReplicas` are removed even if busy, once they have stopped taking tasks: they $why', expectPlan);

  test.each<Case>([
    {
      why: 'may be taken from either template, so that both must have enough that are idle',
      pods: { a: { ...resting, template: 'old' }, b: { ...resting, template: 'old' }, c: busy, d: idle },
      target: { replicas: 4, wanted: 2 },
      want: { replicas: 4, waitsFor: 'Rollout' },
    },
    {
      why: 'go when there is nothing to do at all',
      pods: { a: { ...resting, template: 'old' }, b: resting, c: { ...starting, isCordoned: true } },
      target: { replicas: 2, wanted: 0 },
      want: { replicas: 0, costs: {} },
    },
    {
      why: 'are none because a new one comes before an old one goes',
      pods: { a: { ...idle, template: 'old' }, b: { ...busy, template: 'old' }, c: starting },
      target: { replicas: 2, wanted: 2 },
      want: { cordoned: [], replicas: 2, costs: {} },
    },
    {
      why: 'are none while Kubernetes would first take one that works and does not look ready',
      pods: { a: resting, b: { ...busy, isReady: false }, c: busy },
      target: { replicas: 3, wanted: 1 },
      want: { replicas: 3 },
    },
  ])('are removed during a rollout only if Kubernetes cannot pick a busy pod instead: they $why', expectPlan);
});
