import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import { dataApiGroup, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { patchSpec, readObject } from '#io/kube/verbs.ts';
import { processTimers, rest } from '#io/process-timers.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, type Call } from '../call.ts';
import { findObject, kinds, listAll } from '../objects.ts';
import { outcomes } from '../outcome.ts';

const backlogs = { group: dataApiGroup, version: dataApiVersion, plural: 'backlogs', kind: 'Backlog' } as const;
/** The operator sees the change within this time. Until then workers may add messages. */
const LOOK_EVERY_MS = 1_500;
const MOST_LOOKS_WITHOUT_PROGRESS = 20;

type Queue = TaskQueue & KubeObject;

/** `unschedule`: returns the messages that wait for their eta to their queues, and lets workers keep them from now on. */
export async function unschedule(call: Call): Promise<number> {
  const queues = await chosenBy(call);
  if (queues.length === 0) call.terminal.err('there are no TaskQueues\n');
  for (const queue of queues) await patchSpec(call.cluster.client, kinds.queue, queue, { etaWaitsIn: 'Worker' });
  if (queues.length > 0) await rest(processTimers, LOOK_EVERY_MS, call.signal);
  let isComplete = true;
  for (const { metadata } of queues) {
    const left = await untilEmpty(call, metadata);
    const name = `queue ${metadata.namespace}/${metadata.name}`;
    if (left === 0) call.terminal.out(`${name} has no scheduled messages; workers keep them until their eta\n`);
    else call.terminal.err(`${name} still has ${left} scheduled messages; kubectl arpeggio doctor may say why\n`);
    isComplete &&= left === 0;
  }
  return isComplete ? outcomes.Succeeded : outcomes.Failed;
}

async function chosenBy(call: Call): Promise<readonly Queue[]> {
  if (call.words.length === 0) return listAll<Queue>(call, kinds.queue);
  if (isSet(call, 'allNamespaces')) throw new Unusable('give names of queues or -A, not both');
  return Promise.all(call.words.map((name) => findObject<Queue>(call, 'queue', name)));
}

/** Resolves to the number of messages that are left when it no longer falls. */
async function untilEmpty({ cluster, signal }: Call, { name, namespace }: TaskQueue['metadata']): Promise<number> {
  for (let [fewest, looks] = [Infinity, 0]; ;) {
    const backlog = await readObject<BacklogFields & KubeObject>(cluster.client, backlogs, { name, namespace });
    if (backlog === undefined)
      throw new Unusable(`the data API does not count the messages of queue ${name}; kubectl arpeggio doctor says why`);
    looks = backlog.scheduled < fewest ? 0 : looks + 1;
    fewest = Math.min(fewest, backlog.scheduled);
    if (backlog.scheduled === 0 || looks === MOST_LOOKS_WITHOUT_PROGRESS) return backlog.scheduled;
    await rest(processTimers, LOOK_EVERY_MS, signal);
  }
}
