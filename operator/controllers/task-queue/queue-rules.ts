import { errorText } from '#core/base/error-text.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import { trafficRulesOf } from '#core/resources/traffic-rules-of.ts';
import { rulesText, type TrafficRules } from '#core/traffic/traffic-rules.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { ConnectionFailure, ConnectionRef } from '../../connections/connection-state.ts';
import type { DepthReading } from '../../depths/depth-reading.ts';
import { isLive, isOlder, wireNameOf } from '../../observed/routed-queue.ts';
import type { ControllerDeps } from '../controller-deps.ts';

type Surroundings = Pick<ControllerDeps, 'connections' | 'depths' | 'reflectors'>;

/**
 * Stores the rules of a TaskQueue where workers read them, unless they are there. Rules of TaskQueues that are gone are
 * removed. Resolves to the reason if that failed. After `Stored`, call it again when the broker was read anew: it may
 * have lost them before anybody saw them there.
 */
export async function storeRules(
  queue: TaskQueue,
  deps: Surroundings,
): Promise<ConnectionFailure | 'Stored' | undefined> {
  const ref = refOf(queue);
  const state = deps.connections.get(ref);
  const reading = deps.depths.get(ref);
  if (state.state !== 'Ready' || reading?.rules === undefined) return undefined;
  const all = deps.reflectors.taskQueues.list();
  if (hasOlderNamesake(queue, { all, place: state.connection.rulesPlace, deps })) return undefined;
  const changes = changedRules(queue, reading, all);
  if (changes.size === 0) return undefined;
  try {
    await state.connection.broker.setRules(changes);
    return 'Stored';
  } catch (error) {
    const message = `the rules of the queue ${wireNameOf(queue)} could not be stored: ${errorText(error)}`;
    const isForbidden = error instanceof BrokerUnavailable && error.isForbidden;
    return { reason: isForbidden ? 'NotPermitted' : 'BrokerUnreachable', message };
  }
}

/**
 * Removes the rules of a deleted TaskQueue. Usually its neighbours would do it (`changedRules`), but the last one of a
 * connection has none.
 */
export async function dropRules(
  deleted: TaskQueue,
  { connections, reflectors }: Omit<Surroundings, 'depths'>,
): Promise<void> {
  const state = connections.get(refOf(deleted));
  const name = wireNameOf(deleted);
  if (state.state !== 'Ready' || trafficRulesOf(deleted.spec) === undefined) return;
  if (reflectors.taskQueues.list().some((other) => wireNameOf(other) === name)) return;
  // If it fails, the rules stay until a TaskQueue uses this connection again.
  await state.connection.broker.setRules(new Map([[name, undefined]])).catch(() => undefined);
}

/** The rules that differ from those that workers keep. */
export function changedRules(
  queue: TaskQueue,
  { rules: stored = new Map() }: Pick<DepthReading, 'rules'>,
  /** Of all namespaces, since some may share a broker. */
  all: readonly TaskQueue[],
): ReadonlyMap<string, TrafficRules | undefined> {
  const name = wireNameOf(queue);
  const wanted = trafficRulesOf(queue.spec);
  const changes = new Map<string, TrafficRules | undefined>();
  if (stored.get(name)?.text !== (wanted === undefined ? undefined : rulesText(wanted))) changes.set(name, wanted);
  const known = stored.size === 0 ? new Set<string>() : new Set(all.map(wireNameOf));
  for (const other of stored.keys()) if (other !== name && !known.has(other)) changes.set(other, undefined);
  return changes;
}

/** Whether an older TaskQueue names the same queue of the same broker, through whatever connection. That one has the say. */
function hasOlderNamesake(
  queue: TaskQueue,
  { all, place, deps }: { readonly all: readonly TaskQueue[]; readonly place: string; readonly deps: Surroundings },
): boolean {
  const name = wireNameOf(queue);
  return all.some((other) => {
    if (wireNameOf(other) !== name || !isLive(other) || !isOlder(other, queue)) return false;
    const state = deps.connections.get(refOf(other));
    return state.state === 'Ready' && state.connection.rulesPlace === place;
  });
}

function refOf({ metadata, spec }: TaskQueue): ConnectionRef {
  return { namespace: metadata.namespace, name: spec.connection };
}
