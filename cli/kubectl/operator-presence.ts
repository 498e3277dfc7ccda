// Reads the operator's heartbeats for `kubectl arpeggio`, which says before anything else that no operator is running.
import {
  describeMissingOperator,
  heartbeatSelector,
  presencesOf,
  type Heartbeat,
  type OperatorPresence,
} from '#core/resources/operator-heartbeat.ts';
import { doctorCommand } from '#core/reports/why/suggested-commands.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { isSet, type Invocation } from './invocation.ts';
import { withClusterFlags } from './suggested-commands.ts';

/** A cluster that does not respond delays a command only by this much. The command then reports that itself. */
const timeoutMs = 3_000;

/**
 * Reads the heartbeat of the selected namespace, or with `-A` of all. Empty if that fails, as it does for a role that
 * lacks the permission: nothing is known then.
 */
export async function readHeartbeats(call: Invocation): Promise<readonly (Heartbeat & KubeObject)[]> {
  const where = isSet(call, 'allNamespaces') ? {} : { namespace: call.cluster.namespace };
  const scope = { resource: resources.leases, fieldSelector: heartbeatSelector, ...where };
  const signal = AbortSignal.any([call.signal, AbortSignal.timeout(timeoutMs)]);
  return listObjects<Heartbeat & KubeObject>(call.cluster.client, scope, signal).then(
    ({ objects }) => objects,
    () => [],
  );
}

/** The age of a heartbeat is by the API server's clock, because the user's may be wrong. */
export async function readOperatorPresences(call: Invocation): Promise<readonly OperatorPresence[]> {
  return presencesOf(await readHeartbeats(call), call.cluster.client.lastResponseAtMs ?? Date.now());
}

export function staleNamespacesOf(presences: readonly OperatorPresence[]): readonly string[] {
  return presences.flatMap(({ namespace, isRunning }) => (isRunning ? [] : [namespace]));
}

/** Returns the lines of the notice, or none unless it is known that no operator is running. */
export function missingOperatorNotice(call: Invocation, presences: readonly OperatorPresence[]): readonly string[] {
  const sentence = describeMissingOperator(presences);
  const [namespace] = staleNamespacesOf(presences);
  if (sentence === undefined || namespace === undefined) return [];
  const { command } = withClusterFlags(call, { sentence, command: doctorCommand({ namespace }) });
  return [`warning: ${sentence}`, `Try: ${command}`];
}
