// Lets a benchmark row wait until the operator has worked off its backlog, judged by its CPU use.
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../cluster/kube-api.ts';
import type { Bench } from './bench.ts';
import { cpuSeconds } from './process-usage.ts';
import { rowTimeoutMs } from './size.ts';

/** Below this fraction of a core, the operator counts as steady. */
const STEADY_CORE_FRACTION = 0.1;

/** Resolves when the operator has been steady for `windowMs`. */
export async function untilSteady({ operators, options }: Bench, windowMs: number): Promise<void> {
  await until('the operator is steady', rowTimeoutMs(options), async () => {
    const before = cpuSeconds(operators.pid);
    await sleep(windowMs);
    return cpuSeconds(operators.pid) - before < (STEADY_CORE_FRACTION * windowMs) / 1000;
  });
}
