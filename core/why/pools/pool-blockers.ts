// Part of `kubectl arpeggio why`: explains why a WorkerPool takes no tasks or cannot run its pods. It may be paused or
// scaled to zero, or its pods may crash or be unschedulable. Each cause comes with a command that helps.
import { defined } from '#core/base/defined.ts';
import type { Condition } from '#core/resources/condition.ts';
import {
  createQueueCommand,
  describeCommand,
  pluginCommand,
  podsCommand,
  scaleCommand,
} from '../suggested-commands.ts';
import { queuesByName } from '../object-indexes.ts';
import { gpuFaultCommand } from './pool-gpus.ts';
import { withPreforkAdvice } from './prefork-advice.ts';
import { usesPreviousTemplate } from './previous-template.ts';
import { cancelledQueueCauses } from './remote-control.ts';
import { rootCauseInMessage } from '../doctor/root-cause.ts';
import {
  conditionOf,
  type Cause,
  type PoolFault,
  type ObservedPool,
  type ObservedQueue,
  type WhyContext,
} from '../why.ts';

/** Returns why a pool takes no task of a queue at all. Undefined if it takes some, or will without intervention. */
export function poolBlockerOf(pool: ObservedPool, context: WhyContext, queue: ObservedQueue): Cause | undefined {
  return poolBlockersOf(pool, context, queue)[0];
}

/** Returns every reason why a pool takes no task of a queue. */
export function poolBlockersOf(pool: ObservedPool, context: WhyContext, queue: ObservedQueue): readonly Cause[] {
  const broken = faultCauses(pool, context).filter(({ cause }) => cause === 'PoolBroken');
  return [...deliberateStops(pool), ...cancelledQueueCauses(pool, queue), ...broken];
}

/** Returns the ways in which somebody has deliberately stopped the pool. */
export function deliberateStops({ metadata, spec }: ObservedPool): readonly Cause[] {
  const { name } = metadata;
  const stops: Cause[] = [];
  if (spec.paused === true) {
    const command = pluginCommand('resume pool/', metadata);
    stops.push({ cause: 'PoolPaused', pool: name, sentence: `WorkerPool ${name} is paused`, command });
  }
  if (spec.autoscaling === undefined && spec.replicas === 0) {
    const sentence = `WorkerPool ${name} has no pods, because its spec.replicas is 0`;
    stops.push({ cause: 'PoolScaledToZero', pool: name, sentence, command: scaleCommand(metadata, 1) });
  }
  return stops;
}

/** Returns why a pool cannot run some or all of its pods. */
export function faultCause(pool: ObservedPool, context: WhyContext): Cause | undefined {
  return faultCauses(pool, context)[0];
}

/** Returns every such reason: a quota may reject one pod while another finds no node. */
export function faultCauses(pool: ObservedPool, { firstHand, queues = [], pools = [] }: WhyContext): readonly Cause[] {
  const faults = firstHand === undefined ? faultsInConditions(pool) : [firstHand.faultOf(pool) ?? []].flat();
  const { name } = pool.metadata;
  const ofPods = faults.filter((fault) => !usesPreviousTemplate(fault) && !isQueueFoundNow(fault, queues));
  // The operator passes only the pools of one queue, and writes a status too rarely for such counts.
  const holders = (fault: PoolFault): string => (firstHand ? '' : describeDeviceHolders(pool, fault, pools));
  return ofPods.map((fault) => ({
    cause: fault.running === 0 ? 'PoolBroken' : 'PoolCannotGrow',
    pool: name,
    sentence: `WorkerPool ${name} cannot run ${whatCannotRun(fault)}: ${withPreforkAdvice(fault.message)}${holders(fault)}`,
    command: faultCommand(pool, fault),
    ...defined({ root: fault.reason === 'ConnectionNotReady' ? rootCauseInMessage(fault.message) : undefined }),
  }));
}

function whatCannotRun({ reason, running }: PoolFault): string {
  if (reason === 'WorkerWriteRefused') return 'all its tasks';
  if (reason === 'WorkerUnresponsive' || reason === 'GpuLost') return running === 0 ? 'tasks' : 'tasks in all its pods';
  return running === 0 ? 'its pods' : 'all its pods';
}

const maxNamedHolders = 5;

/** If the scheduler finds too few devices for a pool, names the other pools of the namespace that have such devices. */
function describeDeviceHolders(
  { metadata, spec }: ObservedPool,
  fault: PoolFault,
  pools: readonly ObservedPool[],
): string {
  const resource = spec.accelerator?.resource;
  if (resource === undefined || !fault.message.includes(`Insufficient ${resource}`)) return '';
  const holders = pools
    .filter((other) => other.metadata.name !== metadata.name && other.spec.accelerator?.resource === resource)
    .map((other) => ({ other, count: scheduledPodsOf(other) * (other.spec.accelerator?.count ?? 0) }))
    .filter(({ count }) => count > 0)
    .sort((one, next) => next.count - one.count)
    .map(
      ({ other, count }) =>
        `${other.metadata.name} (${count}${other.status?.slots?.busy === 0 ? ', running no task' : ''})`,
    );
  if (holders.length === 0) return '';
  const more = holders.length > maxNamedHolders ? ` and ${holders.length - maxNamedHolders} more` : '';
  return `. These WorkerPools of the namespace hold ${resource}: ${holders.slice(0, maxNamedHolders).join(', ')}${more}`;
}

/** A pod holds its devices before it is ready. If some pods have no node, only the ready ones are certain. */
function scheduledPodsOf(pool: ObservedPool): number {
  const { replicas = 0, readyReplicas = 0 } = pool.status ?? {};
  return conditionOf(pool, 'PodsSchedulable')?.status === 'True' ? replicas : readyReplicas;
}

/** Whether the TaskQueues that a pool's status still reports as missing have all been created. */
function isQueueFoundNow({ reason, message }: PoolFault, queues: readonly ObservedQueue[]): boolean {
  const missing = reason === 'QueueNotFound' ? /no TaskQueue (.+?) in this namespace/.exec(message)?.[1] : undefined;
  return missing?.split(', ').every((name) => queuesByName(queues, [name]).length > 0) === true;
}

/** Returns the first fault in the conditions of a pool. */
export function faultInConditions(pool: Pick<ObservedPool, 'status'>): PoolFault | undefined {
  return faultsInConditions(pool)[0];
}

function faultsInConditions(pool: Pick<ObservedPool, 'status'>): readonly PoolFault[] {
  const [ready, schedulable] = [conditionOf(pool, 'Ready'), conditionOf(pool, 'PodsSchedulable')];
  const running = pool.status?.readyReplicas ?? 0;
  const unschedulable = schedulable?.status === 'False' ? [schedulable] : [];
  const failing = [
    ...(ready !== undefined && isFault(ready, unschedulable.length > 0) ? [ready] : []),
    ...unschedulable,
  ];
  return failing.map(({ reason, message }) => ({ reason, message, running }));
}

/** With these reasons, the message names a pod, and the pool may still be ready. */
const faultsOfOneWorker: ReadonlySet<string> = new Set(['WorkerUnresponsive', 'WorkerWriteRefused', 'GpuLost']);

/** The remedy in the message of a pool whose pods a node keeps rejecting. */
function cordonCommandIn(message: string): string | undefined {
  return /^node \S+ rejects .* Run (kubectl cordon [-a-z0-9.]+),/.exec(message)?.[1];
}

/** If pods are unschedulable, `Stuck` only repeats that, unless a node rejects the other pods. */
function isFault({ status, reason, message }: Condition, areUnschedulable: boolean): boolean {
  if (reason === 'Stuck' || reason === 'PartlyStuck')
    return !areUnschedulable || cordonCommandIn(message) !== undefined;
  return faultsOfOneWorker.has(reason) || (status === 'False' && reason !== 'Progressing');
}

const seenInLogs: ReadonlySet<string> = new Set(['AppNotImportable', 'StartupFailed', 'WorkerNotOnline']);
const seenInPods: ReadonlySet<string> = new Set([
  'ImagePullFailed',
  'ContainerConfigError',
  'Unschedulable',
  'SchedulingGated',
  'Progressing',
  'Stuck',
  'PartlyStuck',
]);

/** Only a person knows the right image, node or code, so most of these commands show the evidence. */
function faultCommand(pool: ObservedPool, fault: PoolFault): string {
  const [{ metadata }, { reason, message }] = [pool, fault];
  if (reason.startsWith('Gpu')) return gpuFaultCommand(pool, message);
  const cordon = cordonCommandIn(message);
  if (cordon !== undefined) return cordon;
  if (reason === 'ContainerCrashing') return podsCommand('logs', metadata, '-c worker --previous --tail=50 --prefix');
  const pod = faultsOfOneWorker.has(reason) ? /in pod (\S+)/.exec(message)?.[1] : undefined;
  if (pod !== undefined) return `kubectl logs -n ${metadata.namespace} ${pod} -c worker --tail=50`;
  const [, container, itsPod] = /^the container (\S+) of pod (\S+) fails/.exec(message) ?? [];
  if (container !== undefined) return `kubectl logs -n ${metadata.namespace} ${itsPod} -c ${container} --tail=50`;
  return commandForReason(pool, fault);
}

function commandForReason({ metadata, spec }: ObservedPool, { reason, message }: PoolFault): string {
  if (seenInLogs.has(reason)) return podsCommand('logs', metadata, '-c worker --tail=50 --prefix');
  if (seenInPods.has(reason)) return podsCommand('describe pods', metadata);
  const missing = reason === 'QueueNotFound' ? /no TaskQueue ([-a-z0-9.]+)/.exec(message)?.[1] : undefined;
  if (missing !== undefined) return createQueueCommand(missing, metadata.namespace);
  const quota = /(?:exceeded|failed) quota: ([-a-z0-9.]+)/.exec(message)?.[1];
  if (quota !== undefined) return `kubectl describe resourcequota ${quota} -n ${metadata.namespace}`;
  if (reason === 'ConnectionNotReady')
    return `kubectl arpeggio queues ${spec.queues.join(' ')} -n ${metadata.namespace}`;
  return describeCommand('workerpools', metadata);
}
