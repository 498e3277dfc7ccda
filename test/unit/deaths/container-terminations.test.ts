import { describe, expect, test } from 'vitest';
import { containerEndAt, incarnationIn, type ContainerEnd } from '#core/pools/container-end.ts';
import type { Change } from '#io/kube/object-store.ts';
import { recordDeathCauses } from '#operator/maintenance/workers/record-death-causes.ts';
import { containerEndsOf } from '#operator/observed/diagnoses/container-terminations.ts';
import { TerminationHistory } from '#operator/observed/diagnoses/termination-history.ts';
import type { Reflectors } from '#operator/observed/reflectors.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { jobHarnessOf } from '../../support/fixtures/job-harness.ts';

const time = (second: number): string => new Date(second * 1_000).toISOString();
const running = { running: { startedAt: time(10) } };
const ended = (exitCode: number, reason = 'Error') => ({
  terminated: { exitCode, reason, startedAt: time(10), finishedAt: time(20) },
});
const madeUp = { terminated: { exitCode: 137, reason: 'ContainerStatusUnknown' } };
const target = (reason: string, at = 25) => ({
  conditions: [{ type: 'DisruptionTarget', status: 'True', reason, lastTransitionTime: time(at) }],
});
const limited = [{ name: 'worker', resources: { limits: { memory: '256Mi' } } }];
const evicted = { phase: 'Failed', reason: 'Evicted', message: 'The node was low on resource: memory. Threshold…' };

function podOf(container: object, status: object = {}, { deletedAt = 0, grace = 30, spec = {} } = {}): Pod {
  const deletion =
    deletedAt === 0 ? {} : { deletionTimestamp: time(deletedAt + grace), deletionGracePeriodSeconds: grace };
  return {
    metadata: { name: 'p', namespace: 'ml', uid: 'u', ...deletion },
    spec: { nodeName: 'n1', containers: limited, ...spec },
    status: { ...status, containerStatuses: [{ name: 'worker', ...container }] },
  };
}

const asked = { deletedAt: 15 };
const later = { deletedAt: 30 };
const removed = { deletedAt: 22, grace: 0 };
const onSpot = { spec: { nodeSelector: { 'karpenter.sh/capacity-type': 'spot' } } };

test.for<[Pod, string]>([
  [podOf({ state: ended(137, 'OOMKilled') }), 'out of memory (limit 256Mi)'],
  [podOf({ state: ended(137, 'OOMKilled') }, {}, asked), 'out of memory (limit 256Mi)'],
  [podOf({ state: ended(137, 'OOMKilled') }, {}, { spec: { containers: [] } }), 'out of memory (no limit is set)'],
  [podOf({ state: ended(0, 'OOMKilled') }, {}, asked), 'its pod was deleted'],
  [podOf({ state: { waiting: {} }, lastState: ended(139) }, {}, later), 'signal 11 (SIGSEGV), exit code 139'],
  [
    podOf({ state: ended(137) }, target('EvictionByEvictionAPI'), later),
    'signal 9 (SIGKILL), exit code 137, probably for lack of memory (limit 256Mi; Kubernetes gave no reason)',
  ],
  [podOf({ state: ended(0) }, {}, removed), 'its pod was deleted'],
  [
    podOf({ state: ended(137) }, target('EvictionByEvictionAPI', 15), removed),
    'its pod was evicted from node n1 (by a drain or an autoscaler)',
  ],
  [podOf({ state: ended(3) }, evicted), 'exit code 3'],
  [podOf({ state: ended(137) }, evicted), 'its pod was evicted from node n1 (The node was low on resource: memory)'],
  [podOf({ state: madeUp }, evicted), 'its pod was evicted from node n1 (The node was low on resource: memory)'],
  [podOf({ state: ended(137) }, target('PreemptionByScheduler'), asked), 'its pod was preempted on node n1'],
  [podOf({ state: ended(137) }, { phase: 'Failed', reason: 'Terminated' }, onSpot), 'spot node n1 shut down'],
  [podOf({ state: running }, target('DeletionByPodGC'), onSpot), 'spot node n1 was lost'],
  [podOf({ state: running }, target('DeletionByTaintManager')), 'node n1 was lost'],
  [podOf({ state: running }), 'its pod was deleted'],
])(
  "the cause of a worker's death, such as running out of memory, is read from the last status of its deleted pod (case %#)",
  ([pod, cause]) => {
    expect(containerEndsOf(pod, true).map((end) => end.cause)).toEqual([cause]);
  },
);

test('a container that is still running is not reported as terminated, even if its pod is being evicted', () => {
  expect(containerEndsOf(podOf({ state: running }, target('EvictionByEvictionAPI'), asked), false)).toEqual([]);
});

describe("the cause of a container's termination", () => {
  const first: ContainerEnd = { fromMs: 10_000, untilMs: 20_000, cause: 'first' };
  const second: ContainerEnd = { fromMs: 20_000, untilMs: undefined, cause: 'second' };

  test.for<[string, ContainerEnd, number[], number | undefined]>([
    ['not to the one before or after', first, [5_000, 11_000, 22_000], 2],
    ['not to the next, which began in the second of its end', first, [11_000, 20_900], 1],
    ['also if it began in the second of its end', first, [20_100], 1],
    ['to none if it died before it had begun', first, [5_000, 22_000], undefined],
    ['to the latest, if the pod went with it', second, [11_000, 20_900, 40_000], 3],
  ])('is attributed to the worker process that ran in that container: %s', ([, end, began, n]) => {
    expect(incarnationIn(end, new Map(began.map((atMs, at) => [at + 1, atMs])))).toBe(n);
  });

  test('is attributed to the task attempts that ran in that container', () => {
    const causes = [5_000, 11_000, 22_000].map((atMs) => containerEndAt([first, second], atMs)?.cause);
    expect(causes).toEqual([undefined, 'first', 'second']);
  });
});

test('the recorded reason why a container was killed is not overwritten by the final update of its deleted pod', () => {
  let hear: (change: Change<Pod>) => void = () => undefined;
  const pods = { list: () => [], subscribe: (listener: typeof hear) => ((hear = listener), () => undefined) };
  const seen = new TerminationHistory(pods as unknown as Reflectors['pods']);
  for (const version of [asked, removed]) hear({ key: 'ml/p', object: podOf({ state: ended(137) }, {}, version) });
  expect(seen.of('u')).toMatchObject([{ cause: 'its pod was deleted' }]);
});

test("the cause of a worker's death is recorded once the broker is reachable again, even if the pod is gone by then", async () => {
  let hear: (change: Change<Pod>) => void = () => undefined;
  const pods = { list: () => [], subscribe: (listener: typeof hear) => ((hear = listener), () => undefined) };
  const bench = jobHarnessOf({ recordDeathCauses }, { reflectors: { pods } });
  hear({ key: 'ml/p', object: podOf({ state: ended(137, 'OOMKilled') }) });
  hear({ key: 'ml/p', previous: podOf({ state: madeUp }, {}, later) });
  const tried: (readonly ContainerEnd[])[] = [];
  const recordContainerEnds = (_uid: string, ends: readonly ContainerEnd[]): Promise<void> =>
    tried.push(ends) === 1 ? Promise.reject(new Error('away')) : Promise.resolve();
  bench.open({ ref: { namespace: 'ml', name: 'arpeggio' }, broker: { records: { recordContainerEnds } } });
  for (let second = 0; second < 5; second += 1) await bench.clock.pause(1_000);
  bench.end();
  const ends = [{ fromMs: 10_000, untilMs: 20_000, cause: 'out of memory (limit 256Mi)' }];
  expect(tried).toEqual([ends, ends]);
});
