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

test('adding a readiness probe in an operator upgrade replaces no running pods: a pool gets the probe with its next image, and then keeps it', () => {
  const passes = [built('a', 1), built('a', 5), built('b', 5), built('a', 5)];
  expect(probed(built('a', 1), ...passes)).toEqual([false, false, true, true]);
});

test('a pool that was created before the operator added readiness probes gets the probe when it scales up from zero', () => {
  expect(probed(built('a', 1), built('a', 0), built('a', 2))).toEqual([false, true]);
});

test('a pool that was created before the operator added readiness probes gets the probe at once if its pods are being replaced anyway', () => {
  const celery = built('a', 1);
  Object.assign(celery.spec.template.spec!.containers[0]!, { startupProbe: {} });
  expect([probed(built('a', 1), built('b', 1)), probed(celery, built('a', 1))]).toEqual([[true], [true]]);
});
