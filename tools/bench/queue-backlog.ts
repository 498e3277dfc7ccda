import { collectionPath, resources } from '#io/kube/resource.ts';
import type { Bench } from './bench.ts';

/**
 * The backlog of a TaskQueue according to its status: the tasks that wait in the broker, plus those held by
 * backpressure. Benchmark rows poll it.
 */
export async function backlogOf({ api, namespace }: Bench, queue: string): Promise<number> {
  const path = `${collectionPath(resources.taskQueues, namespace.name)}/${queue}`;
  const { status } = (await api.expect('GET', path)) as { status?: { waiting?: number; held?: number } };
  return (status?.waiting ?? 0) + (status?.held ?? 0);
}
