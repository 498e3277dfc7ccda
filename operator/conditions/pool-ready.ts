// Computes the `Ready` condition of a WorkerPool. It checks the pods for known problems, such as an exceeded quota, a
// failed image pull or a crash loop, and reports the first one with advice.
import { adviceForPolicy } from '#core/reports/why/pools/policy-advice.ts';
import { truncateText } from '#core/base/truncate.ts';
import type { WorkerPoolReadyReason } from '#core/resources/reasons.ts';
import type { TemplateFailure } from '#core/resources/worker-pool/template-status.ts';
import { crashMessageOf } from '#core/reports/why/pools/crash-message.ts';
import { usesPreviousTemplate } from '#core/reports/why/pools/previous-template.ts';
import { pluralize, type CauseReport } from '#core/reports/why/why.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { adviceForMissingResources, quotaCauseIn } from '../observed/diagnoses/quota-refusal.ts';
import type { Verdict } from './condition-list.ts';
import type { PodFacts } from './pod-facts.ts';
import { withLogCommand, type PoolProblem, type PoolReadyFacts } from './pool-ready-facts.ts';
import { findImageProblem } from './unusable-image.ts';

/** Matches the messages of Python and Node for EACCES and EROFS. */
const permissionErrorPattern = /\[Errno (?:13|30)\] [^:]+: '|\b(?:EACCES|EROFS): /;

type Check = (facts: PoolReadyFacts) => PoolProblem | undefined;

/** Users see only the first problem found, so the order matters. */
const checks: readonly Check[] = [
  previousTemplateFails,
  ({ problem }) => problem,
  podsAreRefused,
  sideContainerFails,
  imageCannotBePulled, // Before crashes: a pod that never started has none.
  gpusFailCheck,
  findImageProblem, // Before the next two, whose messages are less specific.
  containerCannotBeCreated,
  containerCrashes,
];

/** Returns the first problem that keeps a pool from matching its spec and will not resolve by itself. */
export function findPoolProblem(facts: PoolReadyFacts): PoolProblem | undefined {
  for (const check of checks) {
    const problem = check(facts);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Returns the `Ready` condition: whether a pool matches its spec. */
export function judgePoolReady(facts: PoolReadyFacts): Verdict {
  const problem = findPoolProblem(facts);
  if (problem !== undefined) return verdict('False', problem.reason, problem);
  const { isPaused, replicas, templateFailure } = facts;
  if (isPaused === true) return verdict('True', 'Paused', describePause(replicas));
  if (templateFailure === undefined) return judgeWorkers(facts) ?? judgeQueues(facts) ?? judgeReplicas(facts);
  const advice = 'Correct the pool. If the cause was elsewhere, the next task starts a pod, which clears this';
  const message = `${describeTemplateFailure(templateFailure)}. ${advice}`;
  return verdict('False', 'TemplateFailed', { message, ...quotaCauseIn(templateFailure.message) });
}

export function describeTemplateFailure({ reason, message }: TemplateFailure): string {
  return `no pod of the current template has started (${reason}): ${message.replace(/\.$/, '')}`;
}

function judgeReplicas({ replicas, readyReplicas, isUpToDate, pods, isDepthUnknown }: PoolReadyFacts): Verdict {
  if (replicas === 0 && isDepthUnknown === true)
    return verdict('True', 'ScaledToZero', 'the pool has no pods, and the depth of one of its queues is not known');
  if (replicas === 0) return verdict('True', 'ScaledToZero', 'there is no work, so the pool is scaled to zero');
  if (readyReplicas >= replicas && isUpToDate)
    return verdict('True', 'Ready', replicas === 1 ? '1 pod is ready' : `${String(replicas)} pods are ready`);
  const message = `${String(readyReplicas)} of ${String(replicas)} pods are ready`;
  // Pods are added and removed with the load, so one ready pod is enough. Without any, the pool is not ready.
  if (readyReplicas > 0) {
    const update = readyReplicas >= replicas ? '; a rollout is replacing the pods that have the previous settings' : '';
    return verdict('True', 'Progressing', message + update);
  }
  const schedulingHint = pods.some(({ isUnscheduled }) => isUnscheduled) ? '; see the condition PodsSchedulable' : '';
  return verdict('False', 'Progressing', message + schedulingHint);
}

/** These faults concern single workers, so the pool is ready while it has a ready pod. */
function judgeWorkers({
  replicas,
  readyReplicas,
  cutOff,
  unresponsive = cutOff,
  refusedWrite,
  lostGpu,
  pods,
}: PoolReadyFacts): Verdict | undefined {
  if (replicas === 0 && cutOff === undefined) return undefined;
  const status = readyReplicas > 0 || replicas === 0 ? 'True' : 'False';
  if (unresponsive !== undefined) return verdict(status, 'WorkerUnresponsive', unresponsive);
  if (lostGpu !== undefined) return verdict(status, 'GpuLost', lostGpu);
  return refusedWrite === undefined ? judgeServers(pods, status) : verdict(status, 'WorkerWriteRefused', refusedWrite);
}

function judgeServers(pods: readonly PodFacts[], status: Verdict['status']): Verdict | undefined {
  const down = findDownServer(pods);
  return down && verdict(status, 'ServerDown', down);
}

/** Describes a server that has been ready before. */
export function findDownServer(pods: readonly PodFacts[]): CauseReport | undefined {
  const { message, causes } = { ...pods.find(({ downServer }) => downServer?.isStarting === false)?.downServer };
  return message === undefined ? undefined : { message, causes };
}

function judgeQueues({ readyReplicas, queueOutage }: PoolReadyFacts): Verdict | undefined {
  if (queueOutage === undefined || readyReplicas === 0) return undefined;
  return verdict('True', 'QueueUnavailable', `the pods serve only the pool's other queues, because ${queueOutage}`);
}

function describePause(replicas: number): string {
  const pods =
    replicas === 0
      ? 'there are no pods'
      : `${pluralize(replicas, 'pod')} ${replicas === 1 ? 'is' : 'are'} finishing running tasks`;
  return `${pods}, and the pool consumes no new tasks until spec.paused is false or absent`;
}

/** The fault of the pods comes first, because it makes tasks wait. The refused template may be its fix. */
function previousTemplateFails({ problem, ...facts }: PoolReadyFacts): PoolProblem | undefined {
  const fault = usesPreviousTemplate(problem) ? findPoolProblem(facts) : undefined;
  return (
    fault && problem && { ...fault, reason: problem.reason, message: `${fault.message}. Also, ${problem.message}` }
  );
}

function podsAreRefused({ podsRefused, isFollowing }: PoolReadyFacts): PoolProblem | undefined {
  if (podsRefused === undefined) return undefined;
  return {
    reason: 'PodsRefused',
    message: `pods cannot be created: ${podsRefused}. ${adviceForRefusedPods(podsRefused, isFollowing)}`,
    ...quotaCauseIn(podsRefused),
  };
}

/** Chooses advice from the API server's error, which names only those parts of a quota that the pod would exceed. */
function adviceForRefusedPods(refusal: string, isFollowing = false): string {
  if (/requested: (\S+,)?(count\/)?pods=/.test(refusal))
    return 'The quota limits the number of pods: have it raised, or remove other pods from the namespace';
  if (/must specify (limits|requests|cpu|memory)/.test(refusal)) return adviceForMissingResources(refusal, isFollowing);
  if (/exceeded quota|(maximum|minimum) \S+ usage per|limit to request ratio/.test(refusal))
    return 'Change spec.resources or spec.accelerator, or have the quota or the limit changed';
  return adviceForPolicy(refusal);
}

function sideContainerFails({ pods, namespace }: PoolReadyFacts): PoolProblem | undefined {
  const pod = pods.find(({ failingContainer, isReady }) => failingContainer !== undefined && !isReady);
  if (pod?.failingContainer === undefined) return undefined;
  const { name, said } = pod.failingContainer;
  const { message, causes } = reportCause('SideContainerFailing', { pod: pod.name, container: name }, said);
  return { reason: 'SideContainerFailing', causes, ...withLogCommand(message, `${namespace} ${pod.name} -c ${name}`) };
}

const pullReasons = new Set([
  'ErrImagePull',
  'ImagePullBackOff',
  'InvalidImageName',
  'ErrImageNeverPull',
  'RegistryUnavailable',
]);

function imageCannotBePulled({ pods, image }: PoolReadyFacts): PoolProblem | undefined {
  const pod = pods.find(({ waitingReason = '' }) => pullReasons.has(waitingReason));
  if (pod === undefined) return undefined;
  const detail = pod.waitingMessage ?? pod.waitingReason ?? '';
  const message = `the image ${image} cannot be pulled for pod ${pod.name}: ${detail}. Correct spec.image, or name the registry's credentials in spec.imagePullSecrets`;
  return { reason: 'ImagePullFailed', message };
}

function gpusFailCheck({ pods }: PoolReadyFacts): PoolProblem | undefined {
  const fault = pods.find(({ gpuFault }) => gpuFault !== undefined)?.gpuFault;
  return fault && { reason: 'GpuUnusable', ...fault };
}

const createErrorReasons = new Set(['CreateContainerConfigError', 'CreateContainerError', 'RunContainerError']);

function containerCannotBeCreated({ pods }: PoolReadyFacts): PoolProblem | undefined {
  const pod = pods.find(({ waitingReason = '' }) => createErrorReasons.has(waitingReason));
  if (pod === undefined) return undefined;
  const detail = pod.waitingMessage ?? pod.waitingReason ?? '';
  return { reason: 'ContainerConfigError', message: `the container of pod ${pod.name} cannot be created: ${detail}` };
}

function containerCrashes(facts: PoolReadyFacts): PoolProblem | undefined {
  const { pods, namespace, container = 'worker' } = facts;
  const pod = pods.find(({ waitingReason, restarts, isReady }) => {
    return waitingReason === 'CrashLoopBackOff' || (restarts > 1 && !isReady);
  });
  if (pod === undefined) return undefined;
  const { lastEnd, name, restarts } = pod;
  const times = pluralize(restarts, 'restart');
  if (lastEnd?.reason === 'OOMKilled') {
    const message =
      `the worker in pod ${name} ran out of memory and was killed (${times}): raise spec.resources.limits.memory ` +
      'or lower spec.concurrency';
    return { reason: 'ContainerCrashing', message };
  }
  const ended = lastEnd === undefined ? 'keeps exiting' : `exited with code ${String(lastEnd.exitCode)}`;
  const last =
    lastEnd === undefined || lastEnd.message === ''
      ? ''
      : `; its last output was: ${truncateText(crashMessageOf(lastEnd.message), 300)}`;
  const fact = `the worker in pod ${name} ${ended}${last} (${times})${likelyCause(pod, facts) || runtimeAdvice(pod, facts)}`;
  const logs = `${namespace} ${name} -c ${pod.container ?? container} --previous`;
  return { reason: 'ContainerCrashing', ...withLogCommand(fact, logs) };
}

/** Without `runtime: Celery` a pod runs the image's own command, and that of a Python image exits at once. */
function runtimeAdvice({ lastEnd }: PodFacts, { runtime }: PoolReadyFacts): string {
  return runtime === 'TypeScript' && lastEnd?.exitCode === 0 && lastEnd.message === ''
    ? '. If the image has a Celery app, set spec.runtime: Celery and spec.celery.app'
    : '';
}

/** The exit codes of a worker that was told to stop, or was then killed. */
const exitCodesAfterStop: ReadonlySet<number | undefined> = new Set([0, 137, 143]);

function likelyCause({ lastEnd }: PodFacts, { runtime, hasLivenessProbe }: PoolReadyFacts): string {
  if (hasLivenessProbe === true && exitCodesAfterStop.has(lastEnd?.exitCode))
    return ". If the pod's events say that spec.livenessProbe failed, correct the probe or give it more time";
  const advice = adviceForPermissionError(crashMessageOf(lastEnd?.message ?? ''), runtime);
  if (advice !== undefined) return `. ${advice}`;
  return lastEnd?.exitCode === 137 && lastEnd.message === ''
    ? ". Kubernetes gave no reason; the worker probably ran out of memory. Unless the pod's events name a failed " +
        'probe, raise spec.resources.limits.memory or lower spec.concurrency'
    : '';
}

function verdict(status: Verdict['status'], reason: WorkerPoolReadyReason, report: string | CauseReport): Verdict {
  const { message, causes }: CauseReport = typeof report === 'string' ? { message: report } : report;
  return { type: 'Ready', status, reason, message, ...(causes && { causes }) };
}

/**
 * Returns advice if a worker's last output has a "permission denied" or "read-only file system" error. Many images have
 * only ever been run as root.
 */
function adviceForPermissionError(lastOutput: string, runtime: string | undefined): string | undefined {
  if (!permissionErrorPattern.test(lastOutput)) return undefined;
  const volume = 'add an emptyDir to spec.volumes at a folder that holds no code';
  return runtime === 'Celery'
    ? `If the image was made for root, end the Dockerfile with "RUN chgrp -R 0 FOLDER && chmod -R g=u FOLDER", or ${volume}`
    : 'The worker does not run as root, and cannot write to its image: make the files readable for all users, ' +
        `and write to /tmp or ${volume}`;
}
