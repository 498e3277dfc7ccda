// Cost accounting for the idle time of worker pods. Idle time is charged to the run that a pod waited for, or else
// counted as unclaimed (charged to no run) or unknown. The accounts of pods that have ended are closed here too.
import type { Charges } from './charges.ts';
import { costLimits } from './cost-limits.ts';
import { PodAccountant, type PodHold, type PodAccount, type PodSize } from './pod-account.ts';

/** What the operator observes of a pod that is or was scheduled on a node. */
export interface ObservedPod extends PodSize {
  /** From when its time is counted, if it has no account yet. */
  readonly sinceMs: number;
  /** Undefined while it occupies its node. */
  readonly endedAtMs: number | undefined;
  /** Whether its lease says that it is running a task, or cannot be read. */
  readonly mayBeBusy: boolean;
  /** Whether its lease has ever said that it ran a task. */
  readonly hasWorked: boolean;
  /** Whether other pods may use its GPUs, so that its samples say nothing about its own tasks. */
  readonly sharesGpus?: boolean;
}

export interface IdleChargeContext {
  readonly charges: Charges;
  /** All attempt events that were written before this time have been charged. */
  readonly nowMs: number;
  /** Undefined for a pod that no longer exists. */
  readonly podNamed: (pod: string) => ObservedPod | undefined;
  readonly holdsOf: (pool: string) => readonly PodHold[];
  /** Whether a run is still live. True when in doubt. */
  readonly isLive: (run: string) => boolean;
  /** When the attempt record last dropped unread events. 0 if it never did. */
  readonly overflowedAtMs: number;
}

/**
 * Within this time a task that has begun shows in an attempt event, or in the lease if it blocks the thread that writes
 * events.
 */
const taskVisibleWithinMs = 15_000;
/**
 * Within this time a task that does not block that thread shows in an event. The end of a hold cannot wait longer,
 * because its run may have ended.
 */
const eventWrittenWithinMs = 500;

/**
 * Charges the idle time of pods, up to the point before which no later task can claim it. `accounts` must have all pods
 * of a pool whose holds have changed. In the result, an account that is no longer needed is undefined.
 */
export function chargeIdleTime(
  accounts: ReadonlyMap<string, PodAccount>,
  context: IdleChargeContext,
): ReadonlyMap<string, PodAccount | undefined> {
  const next = new Map<string, PodAccount | undefined>();
  const idle: CheckedPod[] = [];
  for (const [name, stored] of accounts) {
    const each = checkPod(name, stored, context);
    const { account, goneAtMs } = each;
    if (account.slots === 0) {
      if (context.nowMs - stored.seenAtMs > costLimits.closedRetentionMs) next.set(name, undefined);
    } else if (goneAtMs < context.nowMs) next.set(name, closeAccount(each, context));
    else if (each.isIdle) idle.push(each);
    else next.set(name, account);
  }
  for (const [pool, poolPods] of Map.groupBy(idle, ({ account }) => account.pool)) {
    const holds = assignHolds(poolPods, context.holdsOf(pool));
    for (const each of poolPods) next.set(each.name, chargeIdlePod(each, holds.get(each.name), context));
  }
  return next;
}

/**
 * Records until when the operator has seen the pod. If the next operator does not find the pod, its time is counted
 * until then.
 */
export function withLastSeen(name: string, account: PodAccount, { podNamed, nowMs }: IdleChargeContext): PodAccount {
  const pod = podNamed(name);
  return pod === undefined ? account : { ...account, seenAtMs: Math.min(nowMs, pod.endedAtMs ?? nowMs) };
}

interface CheckedPod {
  readonly name: string;
  readonly account: PodAccount;
  /** Infinity while the pod occupies its node. */
  readonly goneAtMs: number;
  /** Whether its worker runs tasks without reporting attempt events. */
  readonly isMute: boolean;
  /** Also true for a worker that reports no events, whose time is unknown whatever it does. */
  readonly isIdle: boolean;
}

function checkPod(
  name: string,
  stored: PodAccount,
  { podNamed, nowMs, overflowedAtMs }: IdleChargeContext,
): CheckedPod {
  const pod = podNamed(name);
  const account = { ...stored, unknownUntilMs: Math.max(stored.unknownUntilMs, overflowedAtMs), seenAtMs: nowMs };
  // The pod was deleted while no operator was watching, so its time is counted until it was last seen.
  if (pod === undefined)
    return { name, account, goneAtMs: Math.min(stored.seenAtMs, nowMs - 1), isMute: false, isIdle: false };
  const isMute = stored.lastRun === undefined && pod.hasWorked;
  const isIdle = stored.running === 0 && pod.endedAtMs === undefined && (isMute || !pod.mayBeBusy);
  return { name, account, goneAtMs: pod.endedAtMs ?? Infinity, isMute, isIdle };
}

/** Closes the account of a pod that has ended. The time after its last event is unknown if a task was running then. */
function closeAccount({ account, goneAtMs, isMute }: CheckedPod, { charges }: IdleChargeContext): PodAccount {
  const accountant = new PodAccountant(account, charges);
  if (account.running > 0 || isMute) accountant.account.unknownUntilMs = goneAtMs;
  accountant.chargeIdleUntil(goneAtMs);
  return { ...accountant.account, slots: 0, gpus: 0, heldFor: undefined };
}

function chargeIdlePod(
  { account, isMute }: CheckedPod,
  heldFor: PodHold | undefined,
  context: IdleChargeContext,
): PodAccount {
  const { charges, nowMs, isLive } = context;
  const { lastRun } = account;
  const accountant = new PodAccountant(account, charges);
  const mayBeClaimed = lastRun === undefined || (lastRun !== '' && isLive(lastRun));
  const untilMs = nowMs - (mayBeClaimed ? costLimits.claimMs : taskVisibleWithinMs);
  if (isMute) accountant.account.unknownUntilMs = Math.max(account.unknownUntilMs, untilMs);
  else if (account.heldFor !== undefined) accountant.chargeIdleUntil(nowMs - eventWrittenWithinMs);
  accountant.account.heldFor = heldFor;
  accountant.chargeIdleUntil(untilMs);
  return accountant.account;
}

/**
 * Assigns holds to idle pods. A pod keeps the hold that it has, and the other holds go to the pods that have been idle
 * for the shortest time.
 */
function assignHolds(pods: readonly CheckedPod[], holds: readonly PodHold[]): ReadonlyMap<string, PodHold> {
  const unassigned = [...holds];
  const assigned = new Map<string, PodHold>();
  for (const { name, account } of pods) {
    const { heldFor } = account;
    const at = unassigned.findIndex(({ run, step }) => run === heldFor?.run && step === heldFor.step);
    if (at === -1 || heldFor === undefined) continue;
    assigned.set(name, heldFor);
    unassigned.splice(at, 1);
  }
  const others = pods.filter(({ name }) => !assigned.has(name));
  for (const { name } of others.sort((one, other) => other.account.bookedUntilMs - one.account.bookedUntilMs)) {
    const hold = unassigned.shift();
    if (hold !== undefined) assigned.set(name, hold);
  }
  return assigned;
}
