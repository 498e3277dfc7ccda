// Pure functions that read a worker Pod: whether it is scheduled, ready or finished, and why its containers fail. Pool
// conditions and scaling use them.
import { defined } from '#core/base/defined.ts';
import { attachContainer } from '#core/celery/launcher-protocol.ts';
import { defaultContainerAnnotation, findMainContainer } from '#core/resources/worker-pool/worker-labels.ts';
import type { PodFacts } from '../../conditions/pod-facts.ts';
import type { ContainerStatus, ObservedCondition, Pod, TerminatedState } from '../observed-objects.ts';

/** The status of the container of the worker or beat. */
export function workerContainerOf({ metadata, status }: Pod): ContainerStatus | undefined {
  return findMainContainer(metadata, status?.containerStatuses);
}

/**
 * An injected container of a pod that is being deleted. Unlike a native sidecar, it gets SIGTERM together with the
 * worker. This reads the spec, because the kubelet may report no exit until all containers have ended.
 */
export function stoppedContainerOf({ metadata, spec }: Pod): string | undefined {
  if (metadata.deletionTimestamp === undefined) return undefined;
  const main = findMainContainer(metadata, spec?.containers);
  const injected = (spec?.containers ?? []).filter((each) => each !== main).map(({ name }) => name);
  return injected.find((name) => /proxy|envoy|mesh/.test(name)) ?? injected[0];
}

/** Extracts the facts from which the conditions of the pod's pool are computed. */
export function podFactsOf(pod: Pod): PodFacts {
  const { metadata, status: { conditions = [] } = {} } = pod;
  const worker: ContainerStatus = workerContainerOf(pod) ?? { name: '' };
  return {
    name: metadata.name,
    ...schedulingOf(pod, conditions),
    ...readinessOf(conditions, msOf(metadata.creationTimestamp)),
    ...defined({ createdAtMs: msOf(metadata.creationTimestamp), failingContainer: failingContainerOf(pod) }),
    ...defined({ container: metadata.annotations?.[defaultContainerAnnotation] }),
    ...containerFactsOf(worker),
    ...attachmentOf(pod),
    ...(pod.status?.extendedResourceClaimStatus && { hasImplicitClaim: true }),
    ...defined({ lastRunMs: durationOf(worker.lastState?.terminated) }),
    ...(worker.started === true ? { hasStarted: true } : {}),
  };
}

/** The init container of an attached pod has the worker's image and variables, so it meets their faults first. */
function attachmentOf({ status }: Pod): Partial<PodFacts> {
  const init = status?.initContainerStatuses?.find(({ name }) => name === attachContainer);
  if (init === undefined) return {};
  if (init.state?.terminated?.exitCode === 0) return { isAttached: true };
  return { isAttached: true, container: attachContainer, ...containerFactsOf(init) };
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

/** The waiting reasons of a container that is starting normally. */
const normalWaitingReasons: ReadonlySet<string | undefined> = new Set([
  undefined,
  'PodInitializing',
  'ContainerCreating',
]);

function failingContainerOf(pod: Pod): PodFacts['failingContainer'] {
  const worker = workerContainerOf(pod);
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const injected = containerStatuses.filter((status) => status !== worker);
  const initializing = initContainerStatuses.filter(({ name }) => name !== attachContainer);
  return [...initializing, ...injected].flatMap((status) => {
    // An init container keeps the worker waiting, and an ordinary one does not.
    const isDown = (injected.includes(status) ? status : worker)?.state?.running === undefined;
    const said = describeContainerFailure(containerFactsOf(status), isDown);
    return said === undefined ? [] : [{ name: status.name, said }];
  })[0];
}

/**
 * A container that has failed twice also counts as failing between its restarts, so that the condition does not flap.
 */
function describeContainerFailure(
  { restarts, waitingReason, waitingMessage, lastEnd }: ContainerFacts,
  isDown: boolean,
): string | undefined {
  const failure =
    lastEnd === undefined || lastEnd.exitCode === 0 ? undefined : `it exited with code ${lastEnd.exitCode}`;
  if (!normalWaitingReasons.has(waitingReason)) return failure ?? waitingMessage ?? waitingReason;
  return isDown && restarts > 1 ? failure : undefined;
}

/** The node's clock dates the condition, and may be behind. No transition is older than its pod. */
function readinessOf(
  conditions: readonly ObservedCondition[],
  createdAtMs = -Infinity,
): Pick<PodFacts, 'isReady' | 'readySinceMs' | 'unreadySinceMs'> {
  const ready = conditions.find(({ type }) => type === 'Ready');
  const changedAtMs = msOf(ready?.lastTransitionTime);
  const sinceMs = changedAtMs === undefined ? undefined : Math.max(createdAtMs, changedAtMs);
  if (ready?.status === 'True') return { isReady: true, ...defined({ readySinceMs: sinceMs }) };
  return { isReady: false, ...defined({ unreadySinceMs: sinceMs }) };
}

function msOf(time: string | undefined): number | undefined {
  return time === undefined ? undefined : Date.parse(time) || undefined;
}

function durationOf(run: TerminatedState | undefined): number | undefined {
  const startMs = msOf(run?.startedAt);
  const endMs = msOf(run?.finishedAt);
  return startMs === undefined || endMs === undefined ? undefined : endMs - startMs;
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

/** When the pod was scheduled to its node, with a precision of one second. */
export function scheduledAtMs({ metadata, status }: Pod): number {
  const scheduled = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return msOf(scheduled?.lastTransitionTime ?? metadata.creationTimestamp) ?? 0;
}

/** Whether the pod's containers have ended and will not be started again. */
export function isEndedPod({ status }: Pod): boolean {
  return status?.phase === 'Failed' || status?.phase === 'Succeeded';
}
