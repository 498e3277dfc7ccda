// Benchmark row `scale-up`: the autoscaler's reaction time. It pushes a burst of messages into a queue whose pool is at
// zero, and measures the time until the Deployment's replicas are written.
import type { KubeClient } from '#io/kube/client.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { until } from '../../cluster/kube-api.ts';
import type { Bench } from '../bench.ts';
import { percentile } from '../percentile.ts';
import type { Row } from '../row.ts';
import { rowTimeoutMs, repeats, sized } from '../size.ts';

const pods = 50;
const times = 5;

export const scaleUpRow: Row = {
  id: 'scale-up',
  figures: (options) => [
    {
      key: 'p50',
      what: `burst → replicas written, 0 → ${sized(options, pods)}, median`,
      unit: 's',
      better: 'Lower',
      target: 0.5,
    },
    {
      key: 'worst',
      what: `burst → replicas written, 0 → ${sized(options, pods)}, worst of ${repeats(options, times)}`,
      unit: 's',
      better: 'Lower',
      target: 0.5,
    },
  ],
  ours: async (bench) => {
    const tookMs: number[] = [];
    for (let index = 0; index < repeats(bench.options, times); index += 1)
      tookMs.push(await burst(bench, `burst-${index}`));
    return { p50: percentile(tookMs, 0.5) / 1000, worst: Math.max(...tookMs) / 1000 };
  },
};

type Deployment = { readonly metadata: { readonly name: string }; readonly spec: { readonly replicas?: number } };

async function burst({ api, client, namespace, options, redis }: Bench, name: string): Promise<number> {
  const replicas = sized(options, pods);
  const autoscaling = { minReplicas: 0, maxReplicas: replicas };
  await namespace.create('TaskQueue', name, {});
  await namespace.create('WorkerPool', name, { queues: [name], autoscaling });
  const path = `${collectionPath(resources.deployments, namespace.name)}/${name}`;
  await until(`the Deployment ${name} exists, with no pods`, rowTimeoutMs(options), async () => {
    const { status, body } = await api.call('GET', path);
    return status === 200 && (body as Deployment).spec.replicas === 0;
  });
  const stop = new AbortController();
  const scaled = whenScaled(client, { namespace: namespace.name, name, replicas }, stop.signal);
  const started = performance.now();
  // Push as a program outside Arpeggio does: nothing notifies the operator of these messages.
  await redis.lpush(name, ...Array.from({ length: replicas * 4 }, () => '{}'));
  const atMs = await Promise.race([scaled, rejectAfter(name, rowTimeoutMs(options))]).finally(() => stop.abort());
  await redis.del(name);
  await api.expect('DELETE', `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace.name}/workerpools/${name}`);
  return atMs - started;
}

type ScaleTarget = { readonly namespace: string; readonly name: string; readonly replicas: number };

async function whenScaled(
  client: KubeClient,
  { namespace, name, replicas }: ScaleTarget,
  signal: AbortSignal,
): Promise<number> {
  const query = { watch: true, fieldSelector: `metadata.name=${name}`, timeoutSeconds: 600 };
  for await (const line of client.watch({ path: collectionPath(resources.deployments, namespace), query, signal })) {
    if (line !== '' && (JSON.parse(line) as { object: Deployment }).object.spec.replicas === replicas) break;
  }
  return performance.now();
}

function rejectAfter(name: string, withinMs: number): Promise<never> {
  return new Promise((_resolve, reject) => {
    setTimeout(() => reject(new Error(`pool ${name} was not scaled within ${withinMs} ms`)), withinMs).unref();
  });
}
