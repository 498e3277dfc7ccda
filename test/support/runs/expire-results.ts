import type { Redis } from 'ioredis';
import { RunKeys } from '#io/runs/run-keys.ts';
import { until } from '../../../tools/cluster/kube-api.ts';

/**
 * Simulates the expiry of an ended run's results by deleting the run's reservation key in Redis, so that its large
 * values are deleted as soon as its Workflow is. `run48` is `status.run`.
 */
export async function expireResults(redis: Redis, run48: string | undefined, prefix = ''): Promise<void> {
  const reservation = new RunKeys(prefix).ended(run48 ?? '');
  // Poll, because the operator writes the key just after the final status.
  await until(`${reservation} exists`, 60_000, async () => (await redis.del(reservation)) === 1);
}
