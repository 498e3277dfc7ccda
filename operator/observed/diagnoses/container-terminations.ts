// Derives from a pod's status when and why its worker container terminated, such as out of memory, evicted or node
// lost. The cause is shown for the tasks that died with the worker.
import { findMainContainer } from '#core/resources/worker-pool/worker-labels.ts';
import { truncateText } from '#core/base/truncate.ts';
import type { ContainerEnd } from '#core/pools/container-end.ts';
import {
  exitCodeCause,
  signalCause,
  outOfMemoryCause,
  unexplainedKillCause,
  type DeathCause,
} from '#core/pools/death-cause.ts';
import { isNodeLost } from './lost-node.ts';
import type { ContainerStatus, ObservedCondition, Pod, TerminatedState } from '../observed-objects.ts';
import { isEndedPod, workerContainerOf } from '../workers/pod-facts.ts';
import { stopExitCodes, endedAfterStopRequest } from './worker-exit.ts';

/**
 * The terminations of the worker container that a pod's status shows, the earlier first. `isGone` means that the pod is
 * deleted or considered lost, so a container that still seems to run has ended with it.
 */
export function containerEndsOf(pod: Pod, isGone: boolean): readonly ContainerEnd[] {
  const { state = {}, lastState = {} } = workerContainerOf(pod) ?? {};
  const before = withTimes(lastState.terminated);
  const now = withTimes(state.terminated);
  const earlier = before === undefined ? [] : [{ ...before.times, cause: exitCauseOf(before.ended, pod) }];
  if (now !== undefined) return [...earlier, { ...now.times, cause: lastCause(now.ended, pod) }];
  return isGone || isEndedPod(pod) ? [...earlier, ...inferredEnd(state, pod, before?.times.untilMs)] : earlier;
}

type ContainerState = NonNullable<ContainerStatus['state']>;

/** Ignores a termination without times, which a kubelet invents when it has lost track of a container. */
function withTimes(ended: TerminatedState | undefined) {
  const fromMs = Date.parse(ended?.startedAt ?? '');
  const untilMs = Date.parse(ended?.finishedAt ?? '');
  return ended !== undefined && fromMs > 0 && untilMs > 0 ? { ended, times: { fromMs, untilMs } } : undefined;
}

function inferredEnd({ running, terminated }: ContainerState, pod: Pod, afterMs = 0): readonly ContainerEnd[] {
  if (running === undefined && terminated === undefined) return [];
  const fromMs = Date.parse(running?.startedAt ?? '') || afterMs;
  const cause = disruptionOf(pod) ?? (isEndedPod(pod) ? undefined : podDeletedCause);
  return cause === undefined ? [] : [{ fromMs, untilMs: undefined, cause }];
}

/** A disruption of the pod is the cause only if the container was stopped because of it. */
function lastCause(ended: TerminatedState, pod: Pod): DeathCause {
  const isStopped = !isOutOfMemory(ended) && stopExitCodes.has(ended.exitCode) && wasStopRequested(ended, pod);
  return isStopped ? (disruptionOf(pod) ?? podDeletedCause) : exitCauseOf(ended, pod);
}

function wasStopRequested(ended: TerminatedState, pod: Pod): boolean {
  if (pod.status?.reason === 'Evicted' || endedAfterStopRequest(ended, pod)) return true;
  const markedAtMs = Date.parse(disruptionTargetOf(pod)?.lastTransitionTime ?? '');
  return markedAtMs <= Date.parse(ended.finishedAt ?? '') || (isFinalPodVersion(pod) && ended.exitCode !== 137);
}

/** Whether this is the final version of a deleted pod, which no longer says when the deletion was requested. */
export function isFinalPodVersion({ metadata }: Pod): boolean {
  return metadata.deletionGracePeriodSeconds === 0;
}

function disruptionTargetOf({ status }: Pod): ObservedCondition | undefined {
  return status?.conditions?.find((each) => each.type === 'DisruptionTarget' && each.status === 'True');
}

/** A container keeps the reason `OOMKilled` once any of its processes was killed, however it exits later. */
function isOutOfMemory({ reason, exitCode }: TerminatedState): boolean {
  return reason === 'OOMKilled' && exitCode !== 0 && exitCode !== 143;
}

function exitCauseOf(ended: TerminatedState, { metadata, spec }: Pod): DeathCause {
  const { exitCode } = ended;
  const limit = findMainContainer(metadata, spec?.containers)?.resources?.limits?.memory;
  if (isOutOfMemory(ended)) return outOfMemoryCause(limit);
  if (exitCode === 137) return unexplainedKillCause(limit);
  const isSignal = exitCode > 128 && exitCode < 160;
  return isSignal ? `${signalCause(exitCode - 128)}, ${exitCodeCause(exitCode)}` : exitCodeCause(exitCode);
}

const podDeletedCause: DeathCause = 'its pod was deleted';

/** The cause for each reason in the pod's status or, failing that, in its `DisruptionTarget` condition. */
const disruptions: ReadonlyMap<string | undefined, (node: string, detail: string) => DeathCause> = new Map([
  [
    'Evicted',
    (node: string, detail: string) => `its pod was evicted from ${node}${detail === '' ? '' : ` (${detail})`}`,
  ],
  ['Terminated', (node) => `${node} shut down`],
  ['NodeShutdown', (node) => `${node} shut down`],
  ['Preempting', (node) => `its pod was preempted on ${node}`],
  ['PreemptionByScheduler', (node) => `its pod was preempted on ${node}`],
  ['EvictionByEvictionAPI', (node) => `its pod was evicted from ${node} (by a drain or an autoscaler)`],
  ['DeletionByTaintManager', (node) => `its pod was evicted from ${node} (by a taint)`],
  ['DeletionByDeviceTaintManager', (node) => `its pod was evicted from ${node} (by a taint of its device)`],
  ['DeletionByPodGC', (node) => `${node} was lost`],
  [
    'TerminationByKubelet',
    (node, detail) => `the kubelet of ${node} ended its pod${detail === '' ? '' : ` (${detail})`}`,
  ],
]);

function disruptionOf(pod: Pod): DeathCause | undefined {
  const { status = {} } = pod;
  const source = disruptions.has(status.reason) ? status : disruptionTargetOf(pod);
  if (source !== status && wasLostWithNode(pod)) return `${describeNode(pod)} was lost`;
  return disruptions.get(source?.reason)?.(describeNode(pod), firstSentenceOf(source?.message));
}

/** A node whose kubelet has reported the container's termination is not lost, whatever taint it has. */
function wasLostWithNode(pod: Pod): boolean {
  return isNodeLost(pod) && workerContainerOf(pod)?.state?.terminated === undefined;
}

function firstSentenceOf(message = ''): string {
  return truncateText(message.replace(/\.(\s.*)?$/s, ''), 100);
}

/** The operator may not read nodes, so it recognizes a spot node by the pod's node selector. */
function describeNode({ spec = {} }: Pod): string {
  const labels = Object.entries(spec.nodeSelector ?? {});
  const isSpot = labels.some(([key, value]) => /^(spot|preemptible)$/i.test(value) || isSpotFlag(key, value));
  const kind = isSpot ? 'spot node' : 'node';
  return spec.nodeName === undefined ? `its ${kind}` : `${kind} ${spec.nodeName}`;
}

function isSpotFlag(key: string, value: string): boolean {
  return value === 'true' && /\b(spot|preemptible)$/.test(key);
}
