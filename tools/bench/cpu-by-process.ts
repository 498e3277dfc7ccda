// Reads the CPU time of operator, worker, Redis and API server, for the benchmark rows that compare their costs.
import type { KubeApi } from '../cluster/kube-api.ts';
import type { Bench } from './bench.ts';
import { cpuSeconds } from './process-usage.ts';
import type { Values } from './row.ts';

/** Seconds of CPU time that each process has used so far. */
export async function cpuSecondsByProcess({ api, operatorPid, workerPid, redis }: Bench): Promise<Values> {
  const cpu = await redis.info('cpu');
  const redisSeconds = [...cpu.matchAll(/^used_cpu_(?:sys|user):([\d.]+)/gm)].reduce(
    (sum, [, text]) => sum + Number(text),
    0,
  );
  return {
    operator: cpuSeconds(operatorPid),
    worker: cpuSeconds(workerPid),
    redis: redisSeconds,
    apiServer: await apiServerSeconds(api),
  };
}

/** Seconds of CPU time, from the API server's own metrics. */
export async function apiServerSeconds(api: KubeApi): Promise<number> {
  const { body } = await api.call('GET', '/metrics');
  return Number(/^process_cpu_seconds_total (\S+)/m.exec(String(body))?.[1]);
}
