// Part of `kubectl arpeggio doctor`: explains why tasks wait in keyed queues, which are TaskQueues with `perKey` or
// `unique`.
import { isKeyed } from '#core/queue-contents/waiting/expected-wait.ts';
import { explainBacklog } from '#core/why/backlog/explain-backlog.ts';
import { keyLimitCause } from '#core/why/queues/key-waits.ts';
import { busiestText, keyRuleWarnings } from '#core/why/queues/why-keys.ts';
import { withCause, tasksWait, type Why } from '#core/why/why.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { isSet, type Invocation } from '../invocation.ts';
import type { Queue } from '../fleet/select-queues.ts';
import { readKeys, type QueueKeys } from '../fleet/read-keys.ts';
import { kinds, listAll } from '../find-objects.ts';
import type { Finding } from './finding.ts';

/** A limit that holds tasks back is reported as `Good`, because it works as configured. */
export async function keyFindings(call: Invocation): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  const queues = (await listAll<Queue>(call, kinds.queue).catch(ignoreKubeError)) ?? [];
  for (const queue of queues.filter(isKeyed)) {
    const { name, namespace } = queue.metadata;
    const about = `queue/${name}${isSet(call, 'allNamespaces') ? ` in ${namespace}` : ''}`;
    const keys = await readKeys(call, queue.metadata).catch(ignoreKubeError);
    findings.push(...explainHeldTasks(queue, keys).map((why): Finding => ({ about, state: 'Good', ...why })));
    for (const warning of keys === undefined ? [] : keyRuleWarnings(queue, keys))
      findings.push({ about, state: 'Note', ...warning });
  }
  return findings;
}

function explainHeldTasks(queue: Queue, keys: QueueKeys | undefined): readonly Why[] {
  const { parked = 0, startable = parked } = queue.status ?? {};
  const hold = startable < parked ? keyLimitCause(queue, true) : undefined;
  // The checks of the objects report a task that uses up the limit.
  if (hold === undefined || explainBacklog(queue, hold).culprits.length > 0) return [];
  const sentence = [hold.sentence, (keys && busiestText(keys)) ?? []].flat().join('; ');
  return [withCause(tasksWait(parked - startable), { ...hold, sentence })];
}

/** Ignores API errors, which the checks of the objects, the data API and the user's permissions report. */
function ignoreKubeError(error: unknown): undefined {
  if (!isKubeError(error)) throw error;
  return undefined;
}
