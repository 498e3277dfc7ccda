// Part of `kubectl arpeggio why`: checks whether a WorkerPool has a free worker slot, and otherwise explains why it has
// no more capacity. Its pods may be starting, it may be at its maximum size, or its autoscaler may be configured to let
// tasks wait.
import { serverNamesOf } from '#core/resources/worker-pool/servers.ts';
import { patchCommand, podsCommand, scaleCommand } from '../suggested-commands.ts';
import { otherScalerCauses } from './other-scaler-cause.ts';
import { faultCause } from './pool-blockers.ts';
import { loadingCause } from './pool-startup.ts';
import { restartsCause } from './restarting-workers.ts';
import { targetWaitOf } from './scaling-policy.ts';
import { waitingPodCause } from './slow-start.ts';
import { conditionOf, pluralize, type Cause, type ObservedPool, type ObservedQueue, type WhyContext } from '../why.ts';

function wantsMorePods(pool: ObservedPool): boolean {
  const { reason } = conditionOf(pool, 'ScalingLimited') ?? {};
  return reason === 'TooManyReplicas' || (reason === 'OtherScaler' && pool.status?.slots?.free === 0);
}

/**
 * Whether a pool has a free slot for a task of this queue. With short tasks, a slot is often observed free for a
 * moment. So a busy pool at its maximum size counts as full, unless the queue has a limit that may keep the slot free.
 */
export function poolHasFreeSlot(pool: ObservedPool, { spec }: ObservedQueue): boolean {
  const { busy = 0, free = 0 } = pool.status?.slots ?? {};
  const isLimited = (spec.rateLimit ?? spec.maxInFlight) !== undefined;
  return free > 0 && (isLimited || busy === 0 || !wantsMorePods(pool));
}

/**
 * Whether the autoscaler could add a pod but sees no need for one. False for a busy pool that is configured to let
 * tasks wait, which has its own cause.
 */
export function seesNoNeedToScale(pool: ObservedPool): boolean {
  const { replicas = 0, readyReplicas = 0, slots } = pool.status ?? {};
  if (letsTasksWait(pool) && (slots?.busy ?? 0) > 0) return false;
  return pool.spec.autoscaling !== undefined && !wantsMorePods(pool) && readyReplicas >= replicas;
}

/** Returns the cause if pods of the pool are starting. A pod that cannot run does not count. */
export function startingPodsCause(pool: ObservedPool, context: WhyContext): Cause | undefined {
  const { metadata, status: { replicas = 0, readyReplicas = 0 } = {} } = pool;
  const { name } = metadata;
  if (faultCause(pool, context) !== undefined) return undefined;
  if (replicas === 0) return { cause: 'PodsStarting', pool: name, sentence: `WorkerPool ${name} has no pod yet` };
  const starting = replicas - readyReplicas;
  const phase = loadingCause(pool, context) ?? waitingPodCause(pool, context);
  if (phase !== undefined || starting <= 0) return phase;
  const pods = `${pluralize(starting, 'pod')} of WorkerPool ${name} ${starting === 1 ? 'is' : 'are'} starting`;
  const sentence = `${pods}; ${readyReplicas} of ${replicas} ready`;
  return { cause: 'PodsStarting', pool: name, sentence, command: podsCommand('get pods', metadata) };
}

/** Returns why a full pool gets no further pod. Undefined unless its slots are known to be busy. */
export function fullPoolCause(pool: ObservedPool, context: WhyContext): Cause | undefined {
  const fault = faultCause(pool, context) ?? restartsCause(pool);
  return fault ?? otherScalerCauses(pool)[0] ?? suspectCause(pool) ?? sizeCause(pool);
}

/** Returns the cause if slots stay unused after a worker's death. Only another pod helps until the suspect has ended. */
export function suspectCause(pool: ObservedPool): Cause | undefined {
  const { metadata, status: { slots, replicas = 0 } = {} } = pool;
  if (slots?.closedForSuspects === undefined) return undefined;
  const servers = serverNamesOf(pool.spec).map((name) => ` or its server ${name}`);
  const fact =
    `a worker of WorkerPool ${metadata.name}${servers.join('')} died, ` +
    'and each task that it was running is a suspect and runs alone, ' +
    `to find the cause; this closes ${pluralize(slots.closedForSuspects, 'slot')} until those tasks have ended`;
  const cause = { cause: 'SuspectRunsAlone', pool: metadata.name } as const;
  return replicas < maxPodsOf(pool)
    ? { ...cause, sentence: fact }
    : {
        ...tooSmallCause(pool),
        ...cause,
        sentence: `${fact}, and the pool is limited to ${pluralize(maxPodsOf(pool), 'pod')}`,
      };
}

function sizeCause(pool: ObservedPool): Cause | undefined {
  if (wantsMorePods(pool)) return tooSmallCause(pool);
  const { slots, replicas = 0 } = pool.status ?? {};
  if (slots === undefined || slots.busy === 0) return undefined;
  return replicas < maxPodsOf(pool) || letsTasksWait(pool) ? busySlotsCause(pool) : tooSmallCause(pool);
}

function maxPodsOf({ spec }: ObservedPool): number {
  return spec.autoscaling?.maxReplicas ?? spec.replicas ?? 1;
}

function tooSmallCause(pool: ObservedPool): Cause {
  const { metadata, spec } = pool;
  const maxPods = maxPodsOf(pool);
  return {
    cause: 'PoolTooSmall',
    pool: metadata.name,
    sentence:
      `WorkerPool ${metadata.name} is too small: it is limited to ${pluralize(maxPods, 'pod')}, and the load ` +
      'needs more',
    command:
      spec.autoscaling === undefined
        ? scaleCommand(metadata, maxPods * 2)
        : patchCommand('workerpools', metadata, { autoscaling: { maxReplicas: maxPods * 2 } }),
  };
}

function letsTasksWait(pool: ObservedPool): boolean {
  return targetWaitOf(pool) !== undefined || (pool.spec.autoscaling?.tasksPerSlot ?? 1) > 1;
}

/** The cause for a busy pool whose autoscaler has not requested another pod. */
function busySlotsCause({ metadata, spec }: ObservedPool): Cause {
  const busy = { cause: 'SlotsBusy', pool: metadata.name } as const;
  const fact = `all slots of WorkerPool ${metadata.name} are busy`;
  const { policy, targetWait, tasksPerSlot = 1 } = spec.autoscaling ?? {};
  if (policy === 'Adaptive') {
    const reason = `its tasks are expected to begin within the targetWait of ${targetWaitOf({ spec })}, or before a new pod would be ready`;
    return { ...busy, sentence: `${fact}, and ${reason}` };
  }
  if (targetWait !== undefined) {
    const command = patchCommand('workerpools', metadata, { autoscaling: { targetWait: null } });
    return {
      ...busy,
      sentence: `${fact}, and its autoscaling.targetWait allows tasks to wait for ${targetWait} before pods are added`,
      command,
    };
  }
  if (tasksPerSlot === 1) return { ...busy, sentence: fact };
  const command = patchCommand('workerpools', metadata, { autoscaling: { tasksPerSlot: 1 } });
  return {
    ...busy,
    sentence: `${fact}, and its autoscaling.tasksPerSlot allows ${tasksPerSlot} tasks per slot before pods are added`,
    command,
  };
}

/** Formats the slots of a pool: `2 of 6 slots busy`. */
export function slotsText({ status }: ObservedPool): string {
  const { busy = 0, free = 0, closedForSuspects: closed = 0 } = status?.slots ?? {};
  const text = `${busy} of ${pluralize(busy + free + closed, 'slot')} busy`;
  return closed === 0 ? text : `${text}, and ${closed} closed so that a suspect of a worker's death runs alone`;
}
