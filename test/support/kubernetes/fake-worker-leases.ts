// Makes the simulated pods of a test cluster look like idle workers. No process runs in those pods, so this writes
// their worker leases to Redis for them.
import { setTimeout as wait } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import type { KubeApi } from '../../../tools/cluster/kube-api.ts';

interface PodList {
  readonly items?: readonly {
    readonly metadata: { readonly uid: string };
    readonly spec: {
      readonly containers: readonly [
        { readonly image: string; readonly env?: readonly { name: string; value?: string }[] },
      ];
    };
    readonly status?: { readonly phase?: string };
  }[];
}

/**
 * Keeps writing a lease for each running pod of the namespace, except the pods with the image `except`. It does not
 * overwrite a lease that the test wrote. Returns a function that stops it.
 */
export function fakeWorkerLeases(
  { api, namespace, except }: { readonly api: KubeApi; readonly namespace: string; readonly except: string },
  redis: Redis,
  prefixes: readonly string[],
): () => Promise<void> {
  const ended = new AbortController();
  const report = async (): Promise<void> => {
    while (!ended.signal.aborted) {
      const { body } = await api.call('GET', `/api/v1/namespaces/${namespace}/pods`);
      for (const { metadata, spec, status } of (body as PodList).items ?? []) {
        if (status?.phase !== 'Running' || spec.containers[0].image === except) continue;
        const podEnv = new Map(spec.containers[0].env?.map(({ name, value }) => [name, value]));
        const queues = podEnv.get('ARPEGGIO_QUEUES')?.split(',');
        const slots = Number(podEnv.get('ARPEGGIO_CONCURRENCY'));
        const lease = { pool: podEnv.get('ARPEGGIO_POOL'), slots, busy: 0, queues };
        for (const prefix of prefixes) {
          await redis.set(`${prefix}arp:i:${metadata.uid}`, '1', 'NX');
          await redis.set(`${prefix}arp:w:${metadata.uid}.1`, JSON.stringify(lease), 'EX', 10, 'NX');
        }
      }
      await wait(200, undefined, { signal: ended.signal }).catch(() => undefined);
    }
  };
  const running = report();
  return async () => {
    ended.abort();
    await running;
  };
}
