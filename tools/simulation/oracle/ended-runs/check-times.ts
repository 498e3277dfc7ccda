// Checks the timing of an ended run. Nothing may be sent or expired before its time (invariant P15). Nothing may be
// sent late, or stay in its queue after it has expired (P32).
import type { RetainedText } from '#core/runs/workflow/state/unfetched-texts.ts';
import { decodeFailure } from '#core/runs/workflow/state/failure.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { tickMs } from '#core/runs/workflow/state/slots.ts';
import type { Task } from '../../canvas/canvas.ts';
import type { FaultWindow } from '../../kernel/faults.ts';
import { operatorAffectingFaults } from '../aftermath.ts';
import type { Allowed } from '../allowances.ts';
import { slotAt, type EndedRun } from './ended-run.ts';
import { keyOf, type ExpectedCall, type Reference } from '../reference/expectation.ts';
import { delayAllowancesOf } from './delay-reasons.ts';
import type { SentMessage } from '../workflow-case.ts';

/** The delay that is allowed without faults, on top of the latency of calls. */
const maxLateMs = 100;
/** Maximum number of round trips between a cause and its effect. A new run is first written to three stores. */
const maxCalls = 20;
/** The schema's default for a retry that sets no maximum backoff. */
const maxBackoffMs = 600_000;
/** The duration of the slowest reply, plus some calls after it. */
const maxCallMs = 10_000;

/** The interval of virtual time in which an attempt is due. It has a length because of jitter. */
interface Due {
  readonly fromMs: number;
  readonly toMs: number;
  /** When the countdown of a first attempt began. */
  readonly setAtMs?: number;
}

/** Throws a `Violation` for the first time that is wrong. */
export function checkTimes(ended: EndedRun, reference: Reference): void {
  const { stored, losses, workflow, findings } = ended;
  // The model does not know when a signal came, or when the `finally` of an element became due.
  if (workflow.elements.some(({ kind, finally: last }) => kind === 'wait' || kind === 'test' || last !== undefined))
    return;
  // Restored runs and further rounds begin at their own times, from which the checker cannot compute when tasks are
  // due.
  if (findings.excuses('P15', { CountsForgotten: losses > 0, NewRound: stored.head.round > 0 })) return;
  for (const sent of workflow.sent) checkSent(ended, reference, sent);
  for (const call of reference.calls.values()) checkExpired(ended, reference, call);
  for (const claim of workflow.claims) checkClaim(ended, reference, claim);
}

function checkSent(ended: EndedRun, reference: Reference, sent: SentMessage): void {
  const due = dueOf(ended, reference, sent);
  if (due === undefined) return;
  const what = (): string => `${nameOf(sent)} was sent at ${textOf(sent.atMs)}`;
  assertNotEarly(ended, { atMs: sent.atMs, dueMs: due.fromMs }, () => `${what()} and is due at ${textOf(due.fromMs)}`);
  const isLate = sent.atMs > due.toMs + allowedDelayMs(ended);
  ended.findings.assert('P32', !isLate, () => `${what()} and was due at ${textOf(due.toMs)}`, {
    ...(isLate ? delayAllowancesOf(ended, sent, allowedDelayMs(ended), due.toMs) : {}),
    LateAfterFault:
      sent.isAfterFault || (isLate && sent.atMs <= due.toMs + allowedDelayMs(ended) + setLateByMs(ended, due)),
  });
}

/**
 * A `countdown` begins when the operator reaches its task. If a fault delays that, it ends later by the same amount.
 */
function setLateByMs(ended: EndedRun, { setAtMs }: Due): number {
  if (setAtMs === undefined) return 0;
  const latestMs = setAtMs + allowedDelayMs(ended);
  return ended.aftermath.overAtMs(operatorAffectingFaults, latestMs) - latestMs;
}

/**
 * Allows for two errors: times are stored in ticks, and are decided shortly before they are written, or seconds before
 * if a call is slow.
 */
function assertNotEarly(
  { findings, latencyMs, slowCallsAtMs, lostCalls }: EndedRun,
  { atMs, dueMs }: { readonly atMs: number; readonly dueMs: number },
  why: () => string,
): void {
  const earlyMs = dueMs - atMs - tickMs - latencyMs;
  const isDelayedBy = ({ fromMs, untilMs }: FaultWindow): boolean =>
    earlyMs <= untilMs - fromMs && earlyMs < atMs - fromMs && atMs - fromMs < maxCallMs;
  const followsSlowCall =
    (earlyMs > 0 && lostCalls.some(isDelayedBy)) ||
    slowCallsAtMs.some((slowMs) => atMs - slowMs > Math.max(0, earlyMs) && atMs - slowMs < maxCallMs);
  findings.assert('P15', earlyMs <= 0, why, { EarlyAfterSlowCall: followsSlowCall });
}

/** Checks that an attempt which failed for `expires` or `waitLimit` really waited that long. */
function checkExpired(ended: EndedRun, reference: Reference, call: ExpectedCall): void {
  const { workflow, stored } = ended;
  const { step, member } = call;
  const slot = slotAt(ended, step, member);
  const at = slot === undefined ? -1 : slotOf(workflow.plan, stored.maps, step, member);
  const atMs = workflow.endedAtMs.get(at);
  if (slot === undefined || atMs === undefined || slot.state === 'Succeeded') return;
  const type = exceededLimitOf(stored.kept.get(at));
  const limit = type && limitOf(ended, reference, { step, member, attempt: slot.attempt })?.[type];
  if (limit === undefined) return;
  const why = (): string =>
    `${keyOf(step, member)} ended as ${type} at ${textOf(atMs)}, before ${textOf(limit.fromMs)}`;
  assertNotEarly(ended, { atMs, dueMs: limit.fromMs }, why);
}

function exceededLimitOf(kept: RetainedText | undefined): 'expires' | 'waitLimit' | undefined {
  const { exc } = decodeFailure(kept);
  if (!exc.includes('"exc_module":"arpeggio"')) return undefined;
  if (exc.includes('"exc_type":"Expired"')) return 'expires';
  return exc.includes('"exc_type":"WaitLimitExceeded"') ? 'waitLimit' : undefined;
}

/** Checks that a message which has waited too long is withdrawn before a worker claims it. */
function checkClaim(ended: EndedRun, reference: Reference, claim: SentMessage): void {
  const { expires, waitLimit } = limitOf(ended, reference, claim) ?? {};
  const sent = ended.workflow.sent.find(
    ({ step, member, attempt }) => step === claim.step && member === claim.member && attempt === claim.attempt,
  );
  for (const limit of [expires, waitLimit]) {
    // If the message was sent after its limit, the worker has to refuse it.
    if (limit === undefined || (sent?.atMs ?? 0) > limit.toMs) continue;
    const why = (): string =>
      `${nameOf(claim)} was left in its queue until ${textOf(claim.atMs)}, after ${textOf(limit.toMs)}`;
    const allowed: Allowed<'P32'> = { LateAfterFault: claim.isAfterFault };
    ended.findings.assert('P32', claim.atMs <= limit.toMs + allowedDelayMs(ended), why, allowed);
  }
}

type Attempt = Pick<SentMessage, 'step' | 'member' | 'attempt'>;

/** Until when an attempt may wait for a worker. */
function limitOf(
  ended: EndedRun,
  reference: Reference,
  attempt: Attempt,
): { readonly expires: Due | undefined; readonly waitLimit: Due | undefined } | undefined {
  const task = taskOf(ended, attempt);
  const due = task === undefined ? undefined : dueOf(ended, reference, attempt);
  if (task === undefined || due === undefined) return undefined;
  const after = (ms: number): Due => ({ fromMs: due.fromMs + ms, toMs: due.toMs + ms });
  const { expires, waitLimitMs } = task;
  const at = expires !== undefined && 'atMs' in expires ? { fromMs: expires.atMs, toMs: expires.atMs } : undefined;
  return {
    expires: at ?? (expires !== undefined && 'afterMs' in expires ? after(expires.afterMs) : undefined),
    waitLimit: waitLimitMs === undefined ? undefined : after(waitLimitMs),
  };
}

/** When an attempt is due. Undefined if the record does not say, as for the handler of a cancelled element. */
function dueOf(ended: EndedRun, reference: Reference, attempt: Attempt): Due | undefined {
  const task = taskOf(ended, attempt);
  const call = reference.calls.get(keyOf(attempt.step, attempt.member));
  if (task === undefined || call === undefined) return undefined;
  return attempt.attempt === 0 ? firstDue(ended, task, { call, reference }) : retryDue(ended, task, attempt);
}

function firstDue(
  ended: EndedRun,
  { countdownMs = 0, etaMs = 0 }: Task,
  { call, reference }: { readonly call: ExpectedCall; readonly reference: Reference },
): Due | undefined {
  const { after, turns = [], mayFollowStop = false } = call;
  const mapWaitsMs = turns.map(
    ({ earlier, ended: nth }) =>
      earlier.map((calls) => lastEndMs(ended, reference, calls)).sort((a, b) => a - b)[nth - 1] ?? -Infinity,
  );
  const lastMs = Math.max(lastEndMs(ended, reference, after), ...mapWaitsMs);
  const dueMs = Math.max(lastMs + countdownMs, etaMs);
  return dueMs === Infinity || mayFollowStop
    ? undefined
    : { fromMs: dueMs, toMs: dueMs, ...(countdownMs > 0 ? { setAtMs: lastMs } : {}) };
}

/** When the last of these calls ended. Infinity if the record does not say. */
function lastEndMs({ workflow, stored }: EndedRun, reference: Reference, calls: readonly string[]): number {
  return calls.reduce((lastMs, key) => {
    const { step, member } = reference.calls.get(key)!;
    return Math.max(lastMs, workflow.endedAtMs.get(slotOf(workflow.plan, stored.maps, step, member)) ?? Infinity);
  }, workflow.virtualMsOf(stored.head.begunAtMs));
}

/** After a failure, the backoff doubles each time. After a loss there is none. */
function retryDue(
  { workflow, stored }: EndedRun,
  { retry }: Task,
  { step, member, attempt }: Attempt,
): Due | undefined {
  const slot = slotOf(workflow.plan, stored.maps, step, member);
  const before = workflow.causesOf({ round: 0, attempt }, slot);
  const last = before.at(-1);
  if (last === undefined) return undefined;
  if (last.isLost || retry === undefined) return { fromMs: last.atMs, toMs: last.atMs };
  const failures = before.filter((each) => each?.isLost === false).length;
  const fullMs = Math.min(retry.backoffMs * 2 ** (failures - 1), maxBackoffMs);
  return { fromMs: last.atMs + (retry.jitter ? fullMs / 2 : fullMs), toMs: last.atMs + fullMs };
}

function taskOf({ workflow }: EndedRun, { step }: Attempt): Task | undefined {
  const element = workflow.elements[step];
  return element?.kind === 'task' ? element : undefined;
}

function nameOf({ step, member, attempt }: Attempt): string {
  return `attempt ${attempt} of ${keyOf(step, member)}`;
}

/** The maximum delay between a cause and its effect. */
export function allowedDelayMs({ latencyMs }: Pick<EndedRun, 'latencyMs'>): number {
  return maxLateMs + maxCalls * latencyMs;
}

function textOf(ms: number): string {
  return `${(ms / 1_000).toFixed(4)} s`;
}
