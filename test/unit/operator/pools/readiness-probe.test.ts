import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { buildDeployment, type DesiredDeployment } from '#operator/desired/deployment.ts';
import { withReadinessProbe } from '#operator/desired/readiness-probe.ts';

function built(image: string, replicas: number): DesiredDeployment {
  const spec = { queues: ['gpu'], runtime: 'TypeScript', image, concurrency: 2, drainTimeout: '1h' };
  const pool = { metadata: { name: 'train', namespace: 'ml', uid: 'pool' }, spec } as unknown as WorkerPool;
  return buildDeployment(pool, { replicas, queueNames: ['gpu'], connection: 'arpeggio', defaultImage: 'worker:0' });
}

const probeOf = ({ spec }: DesiredDeployment) => spec.template.spec?.containers[0]?.readinessProbe;

test('a new pool gets a readiness probe that a busy worker cannot fail', () => {
  const { periodSeconds = 0, failureThreshold = 0 } = probeOf(withReadinessProbe(built('a', 1))) ?? {};
  expect(periodSeconds * failureThreshold).toBeGreaterThan(365 * 86_400);
});
