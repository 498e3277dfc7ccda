import { defined } from '#core/base/defined.ts';
import type { PodFacts } from '../conditions/pool-pods.ts';
import type { ContainerStatus, ObservedCondition, Pod, TerminatedState } from './observed-objects.ts';

/** The status of the worker's container. An injected container may come first in the list. */
export function workerOf({ status }: Pod): ContainerStatus | undefined {
  const statuses = status?.containerStatuses ?? [];
  return statuses.find(({ name }) => name === 'worker') ?? statuses[0];
}

/** The facts about a pod that the conditions of its pool are judged by. */
export function podFactsOf(pod: Pod): PodFacts {
  const { metadata, status: { conditions = [] } = {} } = pod;
  const worker = workerOf(pod) ?? { name: '' };
  return {
    name: metadata.name,
    ...schedulingOf(pod, conditions),
    ...readinessOf(conditions),
    ...defined({ createdAtMs: msOf(metadata.creationTimestamp), failingContainer: failingContainerOf(pod) }),
    ...containerFactsOf(worker),
    ...(worker.started === true ? { hasStarted: true } : {}),
  };
}

type Scheduling = Pick<PodFacts, 'isUnscheduled' | 'schedulerMessage' | 'gate' | 'unscheduledSinceMs'>;

function schedulingOf({ metadata, spec }: Pod, conditions: readonly ObservedCondition[]): Scheduling {
  const [gate] = spec?.schedulingGates ?? [];
  if (gate !== undefined)
    return {
      isUnscheduled: true,
      gate: gate.name,
      ...defined({ unscheduledSinceMs: msOf(metadata.creationTimestamp) }),
    };
  const scheduled = conditions.find(({ type }) => type === 'PodScheduled');
  if (scheduled?.status !== 'False' || scheduled.reason !== 'Unschedulable') return { isUnscheduled: false };
  const unscheduledSinceMs = msOf(scheduled.lastTransitionTime);
  return { isUnscheduled: true, ...defined({ schedulerMessage: scheduled.message, unscheduledSinceMs }) };
}

/** A container waits with these reasons on its usual way. */
const starting: ReadonlySet<string | undefined> = new Set([undefined, 'PodInitializing', 'ContainerCreating']);

function failingContainerOf(pod: Pod): PodFacts['failingContainer'] {
  const isWorkerWaiting = workerOf(pod)?.state?.running === undefined;
  return pod.status?.initContainerStatuses?.flatMap((status) => {
    const said = troubleOf(containerFactsOf(status), isWorkerWaiting);
    return said === undefined ? [] : [{ name: status.name, said }];
  })[0];
}

/** One that has failed twice counts between its restarts too, so that the condition does not come and go. */
function troubleOf(
  { restarts, waitingReason, waitingMessage, lastEnd }: ContainerFacts,
  isWorkerWaiting: boolean,
): string | undefined {
  const failure =
    lastEnd === undefined || lastEnd.exitCode === 0 ? undefined : `it ended with exit code ${lastEnd.exitCode}`;
  if (!starting.has(waitingReason)) return failure ?? waitingMessage ?? waitingReason;
  return isWorkerWaiting && restarts > 1 ? failure : undefined;
}

function readinessOf(
  conditions: readonly ObservedCondition[],
): Pick<PodFacts, 'isReady' | 'readySinceMs' | 'unreadySinceMs'> {
  const ready = conditions.find(({ type }) => type === 'Ready');
  const sinceMs = msOf(ready?.lastTransitionTime);
  if (ready?.status === 'True') return { isReady: true, ...defined({ readySinceMs: sinceMs }) };
  return { isReady: false, ...defined({ unreadySinceMs: sinceMs }) };
}

function msOf(time: string | undefined): number | undefined {
  return time === undefined ? undefined : Date.parse(time) || undefined;
}

type ContainerFacts = Pick<PodFacts, 'restarts' | 'waitingReason' | 'waitingMessage' | 'lastEnd'>;

function containerFactsOf({ restartCount = 0, state = {}, lastState = {} }: ContainerStatus): ContainerFacts {
  const { reason: waitingReason, message: waitingMessage } = state.waiting ?? {};
  const ended = state.terminated ?? lastState.terminated;
  const lastEnd = ended === undefined ? undefined : lastEndOf(ended);
  return { restarts: restartCount, ...defined({ waitingReason, waitingMessage, lastEnd }) };
}

function lastEndOf({ exitCode, reason = '', message = '' }: TerminatedState): NonNullable<PodFacts['lastEnd']> {
  return { exitCode, reason, message: message.trim() };
}

/** Whether the pod still counts for its pool: it is not being deleted, and its containers have not ended for good. */
export function isLivePod(pod: Pod): boolean {
  return pod.metadata.deletionTimestamp === undefined && !isEndedPod(pod);
}

/** Whether the pod reserves its requests on a node. */
export function holdsNode(pod: Pod): boolean {
  return pod.spec?.nodeName !== undefined && !isEndedPod(pod);
}

/** When the pod got its node, in whole seconds. */
export function heldSinceMs({ metadata, status }: Pod): number {
  const scheduled = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return msOf(scheduled?.lastTransitionTime ?? metadata.creationTimestamp) ?? 0;
}

/** Whether the pod's containers have ended and will not be started again. */
export function isEndedPod({ status }: Pod): boolean {
  return status?.phase === 'Failed' || status?.phase === 'Succeeded';
}
