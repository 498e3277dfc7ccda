// Samples the sizes of the autoscaled pools during the Celery endurance test, which checks that they scale to zero and
// back.
import { setTimeout as sleep } from 'node:timers/promises';
import type { EnduranceEnvironment } from './environment.ts';
import type { PoolSize } from './returns-from-zero.ts';

const POLL_INTERVAL_MS = 500;

interface Deployment {
  readonly metadata: { readonly labels: Readonly<Record<string, string>> };
  readonly spec: { readonly replicas: number };
}

/** Samples these pools until `signal` aborts. Returns the samples by the pool's name. */
export async function watchPoolSizes(
  { cluster, namespace, runner }: EnduranceEnvironment,
  pools: readonly string[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, readonly PoolSize[]>> {
  const sizes = new Map(pools.map((pool): [string, PoolSize[]] => [pool, []]));
  const path = `/apis/apps/v1/namespaces/${namespace.name}/deployments`;
  while (pools.length > 0 && !signal.aborted) {
    // Ignore errors: a missed sample can only hide a return from zero.
    const listed = await cluster.api.expect('GET', path).catch(() => ({ items: [] }));
    for (const { metadata, spec } of (listed as { readonly items: readonly Deployment[] }).items) {
      const pool = metadata.labels['arpeggio.dev/pool'] ?? '';
      sizes.get(pool)?.push({ wanted: spec.replicas, running: runner.countOf(pool) });
    }
    await sleep(POLL_INTERVAL_MS);
  }
  return sizes;
}
