import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { findObject, kinds, listAll } from '../find-objects.ts';

export type Queue = TaskQueue & KubeObject;

/** Reads the TaskQueues that are named on the command line of `kubectl arpeggio`, or all of them if none is named. */
export async function selectQueues(call: Invocation): Promise<readonly Queue[]> {
  if (call.words.length === 0) return listAll<Queue>(call, kinds.queue);
  if (isSet(call, 'allNamespaces')) throw new Unusable('give names of queues or -A, not both');
  return Promise.all(call.words.map((name) => findObject<Queue>(call, 'queue', name)));
}
