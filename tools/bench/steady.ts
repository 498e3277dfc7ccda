// Lets a benchmark row wait until the operator has worked off its backlog, judged by its CPU use.
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../cluster/kube-api.ts';
import type { Bench } from './bench.ts';
import { cpuSeconds } from './process-usage.ts';
import { patienceMs } from './size.ts';

/** Below this fraction of a core, the operator counts as steady. */
const STEADY_CORE_FRACTION = 0.1;

/** Resolves when the operator has been steady for `forMs`. */
export async function steady({ operators, options }: Bench, forMs: number): Promise<void> {
  await until('the operator is steady', patienceMs(options), async () => {
    const before = cpuSeconds(operators.pid);
    await sleep(forMs);
    return cpuSeconds(operators.pid) - before < (STEADY_CORE_FRACTION * forMs) / 1000;
  });
}
