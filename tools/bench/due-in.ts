import { collectionPath, resources } from '#io/kube/resource.ts';
import type { Bench } from './bench.ts';

/** The number of tasks that a TaskQueue's status counts as waiting or held back. */
export async function dueIn({ api, namespace }: Bench, queue: string): Promise<number> {
  const path = `${collectionPath(resources.taskQueues, namespace.name)}/${queue}`;
  const { status } = (await api.expect('GET', path)) as { status?: { waiting?: number; held?: number } };
  return (status?.waiting ?? 0) + (status?.held ?? 0);
}
