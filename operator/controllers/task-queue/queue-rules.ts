// Writes the traffic rules of TaskQueues, such as `paused`, `maxInFlight` and the rate limit, to the Redis where
// workers read them. It also removes the rules of TaskQueues that were deleted.
import { errorText } from '#core/base/error-text.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { storedRulesText, storedThrottleText, type TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { StoredRules } from '#io/brokers/broker-depths.ts';
import { stateForQueues, type ConnectionFailure, type ConnectionRef } from '../../connections/connection-state.ts';
import type { DepthReading } from '../../maintenance/depths/depth-reading.ts';
import { isLive, isOlder, namesakesInGroup, wireNameOf } from '../../observed/task-queues.ts';
import { recordsRoleOf, unreachableReasonOf } from '../../connections/to-connection-failure.ts';
import type { ControllerDeps } from '../controller-deps.ts';

type RulesDeps = Pick<ControllerDeps, 'config' | 'connections' | 'depths' | 'reflectors'>;

/** The readings that have been searched for orphaned rules. One search serves all queues of the connection. */
const searchedReadings = new WeakSet<object>();

/**
 * Stores the rules of a TaskQueue if they differ from the stored ones, and removes orphaned rules. Resolves to the
 * reason if that failed. After `Stored`, call it again with the next reading, because the broker may lose the rules
 * before any reading has shown them.
 */
export async function storeRules(queue: TaskQueue, deps: RulesDeps): Promise<ConnectionFailure | 'Stored' | undefined> {
  const ref = refOf(queue);
  const state = stateForQueues(deps.connections.get(ref), [wireNameOf(queue)]);
  const reading = deps.depths.get(ref);
  if (state.state !== 'Ready' || reading?.rules === undefined) return undefined;
  const hasQueue = (name: string): boolean => namesakesInGroup(deps, ref.namespace, name).length > 0;
  const changes = changedRules(queue, reading, hasQueue);
  if (changes.has(wireNameOf(queue)) && hasOlderDuplicate(queue, state.connection.rulesLocation, deps))
    changes.delete(wireNameOf(queue));
  if (changes.size === 0) return undefined;
  try {
    await state.connection.broker.records.setRules(changes);
    return 'Stored';
  } catch (error) {
    const message =
      `the settings of queue ${wireNameOf(queue)} that workers enforce, such as paused and maxInFlight, could ` +
      `not be stored in Redis: ${errorText(error)}`;
    const isForbidden = error instanceof BrokerUnavailable && error.isForbidden;
    return {
      reason: isForbidden ? 'NotPermitted' : unreachableReasonOf(recordsRoleOf(state.connection.settings)),
      message,
    };
  }
}

/**
 * Removes the rules of a TaskQueue that was deleted or renamed. Reconciling another queue of the connection would do it
 * too (`changedRules`), but this change does not trigger that.
 */
export async function dropRules(deleted: TaskQueue, deps: Omit<RulesDeps, 'depths'>): Promise<void> {
  const state = deps.connections.get(refOf(deleted));
  const name = wireNameOf(deleted);
  if (state.state !== 'Ready' || trafficRulesOf(deleted.spec) === undefined) return;
  if (namesakesInGroup(deps, deleted.metadata.namespace, name).length > 0) return;
  // If it fails, the rules stay until a TaskQueue of this connection is reconciled.
  await state.connection.broker.records.setRules(new Map([[name, undefined]])).catch(() => undefined);
}

/** Returns the rules that differ from the stored ones. Undefined as a value means that the rules must be removed. */
export function changedRules(
  queue: TaskQueue,
  { rules: stored = new Map() }: Pick<DepthReading, 'rules'>,
  /** Whether a namespace that may share the broker has a TaskQueue with this broker queue name. */
  hasQueue: (name: string) => boolean,
): Map<string, TrafficRules | undefined> {
  const name = wireNameOf(queue);
  const desired = trafficRulesOf(queue.spec);
  const changes = new Map<string, TrafficRules | undefined>();
  if (!areStored(desired, stored.get(name))) changes.set(name, desired);
  if (searchedReadings.has(stored)) return changes;
  searchedReadings.add(stored);
  for (const other of stored.keys()) if (other !== name && !hasQueue(other)) changes.set(other, undefined);
  return changes;
}

function areStored(desired: TrafficRules | undefined, stored: StoredRules | undefined): boolean {
  const { text = '', keptFailures, throttle } = stored ?? {};
  const hasSameText = text === (storedRulesText(desired) ?? '');
  return hasSameText && keptFailures === desired?.keptFailures && throttle === storedThrottleText(desired);
}

/**
 * Whether an older TaskQueue names the same queue of the same broker, through any connection. The older one sets the
 * rules.
 */
function hasOlderDuplicate(queue: TaskQueue, location: string, deps: RulesDeps): boolean {
  return namesakesInGroup(deps, queue.metadata.namespace, wireNameOf(queue)).some((other) => {
    if (!isLive(other) || !isOlder(other, queue)) return false;
    const state = deps.connections.get(refOf(other));
    return state.state === 'Ready' && state.connection.rulesLocation === location;
  });
}

function refOf({ metadata, spec }: TaskQueue): ConnectionRef {
  return { namespace: metadata.namespace, name: spec.connection };
}
