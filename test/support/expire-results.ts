import type { Redis } from 'ioredis';
import { RunKeys } from '#io/runs/run-keys.ts';
import { until } from '../../tools/cluster/kube-api.ts';

/**
 * Makes it look as if the results of an ended run had expired, so that its large values go as soon as its Workflow does.
 * `run48` is `status.run`.
 */
export async function expireResults(redis: Redis, run48: string | undefined, prefix = ''): Promise<void> {
  const reservation = new RunKeys(prefix).ended(run48 ?? '');
  // The operator writes it just after the last status.
  await until(`${reservation} exists`, 60_000, async () => (await redis.del(reservation)) === 1);
}
