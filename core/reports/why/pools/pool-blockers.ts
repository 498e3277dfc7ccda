// Part of `kubectl arpeggio why`: explains why a WorkerPool takes no tasks or cannot run its pods. It may be paused or
// scaled to zero, or its pods may crash or be unschedulable. Each cause comes with a command that helps.
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import { defined } from '#core/base/defined.ts';
import type { Condition } from '#core/resources/condition.ts';
import { commandOfCauses, findCause } from '../status-causes.ts';
import { describeCommand, logOptionsOf, pluginCommand, podsCommand, scaleCommand } from '../suggested-commands.ts';
import { queuesByName } from '../object-indexes.ts';
import { withPreforkAdvice } from './prefork-advice.ts';
import { usesPreviousTemplate } from './previous-template.ts';
import { cancelledQueueCauses } from './remote-control.ts';
import { blamedRootOf } from '../doctor/root-cause.ts';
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
    ...defined({ command: faultCommand(pool, fault), root: blamedRootOf(fault) }),
  }));
}

function whatCannotRun({ reason, running }: PoolFault): string {
  if (reason === 'WorkerWriteRefused') return 'all its tasks';
  if (faultsOfOneWorker.has(reason)) return running === 0 ? 'tasks' : 'tasks in all its pods';
  return running === 0 ? 'its pods' : 'all its pods';
}

const maxNamedHolders = 5;

/** If the scheduler finds too few devices for a pool, names the other pools of the namespace that have such devices. */
function describeDeviceHolders(pool: ObservedPool, fault: PoolFault, pools: readonly ObservedPool[]): string {
  const resource = acceleratorOf(pool)?.resource;
  const isLacking = fault.causes?.some(
    ({ reason, name }) => reason === 'InsufficientResource' && (name === resource || name === 'resourceClaims'),
  );
  if (resource === undefined || isLacking !== true) return '';
  const holders = pools
    .filter((other) => other.metadata.name !== pool.metadata.name && acceleratorOf(other)?.resource === resource)
    .map((other) => ({ other, count: scheduledPodsOf(other) * (acceleratorOf(other)?.count ?? 0) }))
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
function isQueueFoundNow(fault: PoolFault, queues: readonly ObservedQueue[]): boolean {
  return findCause(fault, 'QueueNotFound')?.queues?.every((name) => queuesByName(queues, [name]).length > 0) === true;
}

/** Returns the first fault in the conditions of a pool. */
export function faultInConditions(pool: Pick<ObservedPool, 'status'>): PoolFault | undefined {
  return faultsInConditions(pool)[0];
}

function faultsInConditions(pool: Pick<ObservedPool, 'status'>): readonly PoolFault[] {
  const ready = conditionOf(pool, 'Ready');
  const schedulable = conditionOf(pool, 'PodsSchedulable');
  const running = pool.status?.readyReplicas ?? 0;
  const unschedulable = schedulable?.status === 'False' ? [schedulable] : [];
  const failing = [
    ...(ready !== undefined && isFault(ready, unschedulable.length > 0) ? [ready] : []),
    ...unschedulable,
  ];
  return failing.map(({ reason, message, causes }) => ({ reason, message, causes, running }));
}

/** With these reasons, the message names a pod, and the pool may still be ready. */
const faultsOfOneWorker: ReadonlySet<string> = new Set([
  'WorkerUnresponsive',
  'WorkerWriteRefused',
  'GpuLost',
  'ServerDown',
]);

/** If pods are unschedulable, `Stuck` only repeats that, unless a node rejects the other pods. */
function isFault(ready: Condition, areUnschedulable: boolean): boolean {
  const { status, reason } = ready;
  if (reason === 'Stuck' || reason === 'PartlyStuck')
    return !areUnschedulable || findCause(ready, 'NodeRejectsPods') !== undefined;
  return faultsOfOneWorker.has(reason) || (status === 'False' && reason !== 'Progressing');
}

const seenInLogs: ReadonlySet<string> = new Set([
  'AppNotImportable',
  'LauncherNotAttached',
  'StartupFailed',
  'WorkerNotOnline',
]);
const seenInPods: ReadonlySet<string> = new Set([
  'ImagePullFailed',
  'ContainerConfigError',
  'GpuUnusable',
  'GpuLost',
  'Unschedulable',
  'SchedulingGated',
  'Progressing',
  'Stuck',
  'PartlyStuck',
]);

/** With these reasons, only the causes of the condition give the command. */
const commandInCauses: ReadonlySet<string> = new Set([...faultsOfOneWorker, 'SideContainerFailing', 'QueueNotFound']);

/** Only a person knows the right image, node or code, so most of these commands show the evidence. */
function faultCommand(pool: ObservedPool, fault: PoolFault): string | undefined {
  const { metadata, spec } = pool;
  const { reason } = fault;
  const command = commandOfCauses(fault, metadata.namespace, { pool });
  if (command !== undefined || (commandInCauses.has(reason) && fault.causes === undefined)) return command;
  if (reason === 'ContainerCrashing')
    return podsCommand('logs', metadata, logOptionsOf(pool, '--previous --tail=50 --prefix'));
  if (seenInLogs.has(reason)) return podsCommand('logs', metadata, logOptionsOf(pool, '--tail=50 --prefix'));
  if (seenInPods.has(reason)) return podsCommand('describe pods', metadata);
  if (reason === 'ConnectionNotReady')
    return `kubectl arpeggio queues ${spec.queues.join(' ')} -n ${metadata.namespace}`;
  return describeCommand('workerpools', metadata);
}
