import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { buildDeployment, type DesiredDeployment } from '#operator/desired/deployment.ts';
import { withReadinessProbe } from '#operator/desired/readiness-probe.ts';

/** Without the probe, as released operators make it. */
function built(image: string, replicas: number): DesiredDeployment {
  const spec = { queues: ['gpu'], runtime: 'TypeScript', image, concurrency: 2, drainTimeout: '1h' };
  const pool = { metadata: { name: 'train', namespace: 'ml', uid: 'pool' }, spec } as unknown as WorkerPool;
  return buildDeployment(pool, { replicas, queueNames: ['gpu'], connection: 'arpeggio', defaultImage: 'worker:0' });
}

const probeOf = ({ spec }: DesiredDeployment) => spec.template.spec?.containers[0]?.readinessProbe;

/** Whether the pods have the probe after each of these passes, if a released operator left `before`. */
function probed(before: DesiredDeployment, ...passes: readonly DesiredDeployment[]): readonly boolean[] {
  let existing = before;
  return passes.map((desired) => {
    existing = withReadinessProbe(desired, existing);
    return probeOf(existing) !== undefined;
  });
}

test('a new pool gets a readiness probe that a busy worker cannot fail', () => {
  const { periodSeconds = 0, failureThreshold = 0 } = probeOf(withReadinessProbe(built('a', 1), undefined)) ?? {};
  expect(periodSeconds * failureThreshold).toBeGreaterThan(365 * 86_400);
});

test('a pool whose old pods lack the readiness probe keeps them while it scales, and gets the probe for good with its next image', () => {
  const passes = [built('a', 1), built('a', 5), built('b', 5), built('a', 5)];
  expect(probed(built('a', 1), ...passes)).toEqual([false, false, true, true]);
});

test('a pool whose old pods lacked the readiness probe gets the probe when it scales up from zero', () => {
  expect(probed(built('a', 1), built('a', 0), built('a', 2))).toEqual([false, true]);
});

test('a pool whose old pods lack the readiness probe gets it at once if the first reconcile replaces those pods anyway', () => {
  const celery = built('a', 1);
  Object.assign(celery.spec.template.spec!.containers[0]!, { startupProbe: {} });
  expect([probed(built('a', 1), built('b', 1)), probed(celery, built('a', 1))]).toEqual([[true], [true]]);
});
