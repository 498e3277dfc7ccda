// The `kubectl arpeggio unschedule` command, which is run before a downgrade. It turns off `perKey`,
// `unique` and the eta schedule of TaskQueues, and waits until the operator has returned the messages that wait in that
// schedule or in per-key queues to their queues.
import { defined } from '#core/base/defined.ts';
import { plainJson } from '#core/base/plain-text.ts';
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import { patchCommand } from '#core/why/suggested-commands.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { patchSpec, readObject } from '#io/kube/verbs.ts';
import { processTimers, abortableSleep } from '#io/process-timers.ts';
import { Unusable } from '../../exit-code.ts';
import type { Invocation } from '../invocation.ts';
import { kinds } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { withClusterFlags } from '../suggested-commands.ts';
import { selectQueues, type Queue } from './select-queues.ts';
import { backlogs } from './read-keys.ts';

/** The operator sees the change within this time. Until then, workers may still schedule messages. */
const POLL_INTERVAL_MS = 1_500;
const MAX_POLLS_WITHOUT_PROGRESS = 20;

export async function unschedule(call: Invocation): Promise<number> {
  const queues = await selectQueues(call);
  if (queues.length === 0) call.terminal.err('there are no TaskQueues\n');
  for (const queue of queues) await disableSchedulingAndKeys(call, queue);
  if (queues.length > 0) await abortableSleep(processTimers, POLL_INTERVAL_MS, call.signal);
  let isComplete = true;
  for (const queue of queues) {
    const remaining = describeRemaining(await waitUntilEmpty(call, queue));
    const [name, also] = [
      nameOf(queue),
      rulesOf(queue) === undefined ? '' : '. No messages are left in per-key queues',
    ];
    if (remaining === '')
      call.terminal.out(
        `${name} has no messages left in Arpeggio's eta schedule; from now on, workers hold messages with an eta ` +
          `or countdown until they are due${also}\n`,
      );
    else call.terminal.err(`${name} still has ${remaining}; kubectl arpeggio doctor may show why\n`);
    isComplete &&= remaining === '';
  }
  call.terminal.err('note: this does not cover running canvases; before an uninstall, run kubectl arpeggio leave\n');
  return isComplete ? pluginExitCodes.Succeeded : pluginExitCodes.Failed;
}

const nameOf = ({ metadata }: Queue): string => `queue ${metadata.namespace}/${metadata.name}`;

function rulesOf({ spec: { perKey, unique } }: Queue): object | undefined {
  return (perKey ?? unique) === undefined ? undefined : defined({ perKey, unique });
}

async function disableSchedulingAndKeys(call: Invocation, queue: Queue): Promise<void> {
  await patchSpec(call.cluster.client, kinds.queue, queue, { etaWaitsIn: 'Worker', perKey: null, unique: null });
  const rules = rulesOf(queue);
  if (rules === undefined) return;
  const { sentence, command } = withClusterFlags(call, {
    sentence: `${nameOf(queue)}: removed ${Object.keys(rules).join(' and ')}; to undo this, run:`,
    command: patchCommand('taskqueues', queue.metadata, rules),
  });
  call.terminal.out(`${sentence}\n  ${plainJson(command)}\n`);
}

/**
 * Describes what remains, and is empty if nothing does. While `parked` is defined, even as 0, the key rules are in
 * force and more messages may be parked.
 */
function describeRemaining({ scheduled, parked }: BacklogFields): string {
  const ofKeys =
    parked === 0 ? 'its perKey or unique settings in effect' : `${parked} messages parked in per-key queues`;
  const parts = [
    ...(scheduled === 0 ? [] : [`${scheduled} scheduled messages`]),
    ...(parked === undefined ? [] : [ofKeys]),
  ];
  return parts.join(' and ');
}

/** Polls the backlog, and resolves to it when nothing remains or the counts stop falling. */
async function waitUntilEmpty(
  { cluster, signal }: Invocation,
  { metadata: { name, namespace } }: Queue,
): Promise<BacklogFields> {
  for (let [fewest, polls] = [Infinity, 0]; ;) {
    const backlog = await readObject<BacklogFields & KubeObject>(cluster.client, backlogs, { name, namespace });
    if (backlog === undefined)
      throw new Unusable(
        `the data API has no message counts for queue ${name}; run kubectl arpeggio doctor to find out why`,
      );
    const remaining = backlog.scheduled + (backlog.parked ?? 0);
    polls = remaining < fewest ? 0 : polls + 1;
    fewest = Math.min(fewest, remaining);
    if (describeRemaining(backlog) === '' || polls === MAX_POLLS_WITHOUT_PROGRESS) return backlog;
    await abortableSleep(processTimers, POLL_INTERVAL_MS, signal);
  }
}
