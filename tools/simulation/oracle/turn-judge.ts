// Checks invariant P19 for one queue: runs whose tasks are held by backpressure are served round-robin. Of two runs
// with equal priority, neither gets far ahead. While a more urgent run has held tasks, the other sends only what it
// already had permits for.
import type { AdvanceRequest, StoredRun } from '#core/workflow/state/advance.ts';
import type { Destination } from '#core/workflow/state/destination.ts';
import { tickMs } from '#core/workflow/state/slots.ts';
import { decodeOutboxEntry } from '#io/brokers/outbox-entry.ts';
import { defaultPriority } from '#operator/engine/backpressure/backpressure.ts';
import type { Allowed } from './allowances.ts';
import type { Coverage } from './coverage.ts';
import type { Findings } from './findings.ts';
import type { WorkflowCase } from './workflow-case.ts';

/** One change of a run, some of whose tasks may be held. */
export interface FairnessSample {
  readonly workflow: WorkflowCase;
  readonly request: AdvanceRequest;
  readonly after: StoredRun;
  readonly nowMs: number;
  readonly latencyMs: number;
  /** Whether the aftermath of all faults is over. */
  readonly isCalm: boolean;
}

interface QueueSample extends FairnessSample {
  readonly queue: string;
  readonly findings: Findings;
}

/** An interval in which two runs both have held tasks. */
interface Stretch {
  readonly sinceMs: number;
  /** The number of messages that were sent in it, by the UID of their run. */
  readonly sent: Map<string, number>;
  /** When they were sent, by `UID slot`. */
  readonly sentAtMs: Map<string, number>;
  /**
   * How many of them expired immediately, by the UID of their run. They took no worker and no permit from the other
   * run.
   */
  readonly expired: Map<string, number>;
  /** When the less urgent run sent a message that is a violation if the other keeps waiting. */
  overtookAtMs?: number;
}

/**
 * Maximum lead, in messages, of one run over another with equal priority. It may first get as many as the other has in
 * flight.
 */
const maxLead = 72;
/** How long permits are reserved for a run until it uses them. */
const keptForMs = 250;
/** Maximum number of calls between finding a task due and its message reaching the queue. */
const maxCalls = 4;

/** A task has the priority of its run. */
export class FairnessChecker {
  readonly #queue: string;
  readonly #coverage: Coverage;
  readonly #findings: Findings;
  readonly #waiting = new Map<string, WorkflowCase>();
  readonly #stretches = new Map<string, Stretch>();
  #wasCalm = true;

  constructor(queue: string, { coverage, findings }: { readonly coverage: Coverage; readonly findings: Findings }) {
    this.#queue = queue;
    this.#coverage = coverage;
    this.#findings = findings;
  }

  /** Throws a `Violation` if the change is unfair. */
  took(taken: FairnessSample): void {
    // A lead that a run gained after a fault does not count once the allowance has ended.
    if (taken.isCalm && !this.#wasCalm)
      for (const pair of this.#stretches.keys()) this.#beginStretch(pair, taken.nowMs);
    this.#wasCalm = taken.isCalm;
    this.#trackWaiting(taken);
    if (this.#waiting.size === 0) return;
    const { workflow } = taken;
    for (const other of this.#waiting.values()) {
      const stretch = other === workflow || other.isDeleted ? undefined : this.#stretches.get(pairOf(workflow, other));
      if (stretch !== undefined) checkPair({ ...taken, queue: this.#queue, findings: this.#findings }, other, stretch);
    }
  }

  #trackWaiting({ workflow, after, nowMs, isCalm }: FairnessSample): void {
    if (!isHeld(workflow, after, this.#queue)) {
      this.#waiting.delete(workflow.uid);
      for (const other of this.#waiting.values()) this.#stretches.delete(pairOf(workflow, other));
      return;
    }
    if (this.#waiting.has(workflow.uid)) return;
    for (const other of this.#waiting.values()) {
      this.#beginStretch(pairOf(workflow, other), nowMs);
      const isAlike = priorityOf(workflow) === priorityOf(other);
      if (isCalm) this.#coverage.add('Held back', isAlike ? 'Beside one as urgent' : 'Beside a more urgent one');
    }
    this.#waiting.set(workflow.uid, workflow);
  }

  #beginStretch(pair: string, sinceMs: number): void {
    this.#stretches.set(pair, { sinceMs, sent: new Map(), sentAtMs: new Map(), expired: new Map() });
  }
}

/** Whether the run has tasks that wait only for capacity in the queue. */
function isHeld({ isDeleted }: WorkflowCase, { backlogCounts: ledger, head }: StoredRun, queue: string): boolean {
  return !isDeleted && head.cancelled === '' && ledger.has(queue);
}

function checkPair(taken: QueueSample, other: WorkflowCase, stretch: Stretch): void {
  const { workflow, request, queue } = taken;
  const { sent } = stretch;
  const publishes = request.publishes.filter((each) => !each.isCleanUp && queueOf(each) === queue);
  const count = publishes.length;
  sent.set(workflow.uid, (sent.get(workflow.uid) ?? 0) + count);
  recordExpired(stretch, taken);
  for (const { at } of publishes) stretch.sentAtMs.set(`${workflow.uid} ${at}`, taken.nowMs);
  const urgency = priorityOf(workflow) - priorityOf(other);
  if (urgency === 0) judgeAlike(taken, other, stretch);
  else if (urgency > 0) judgeUrgent(taken, other, stretch);
  else if (count > 0 && taken.nowMs > stretch.sinceMs + keptForMs + maxCalls * taken.latencyMs) {
    stretch.overtookAtMs ??= taken.nowMs;
  }
}

/** Counts the messages that this change records as expired right after they were sent. */
function recordExpired(
  { sentAtMs, expired }: Stretch,
  { workflow: { uid }, request, nowMs, latencyMs }: FairnessSample,
): void {
  const sinceMs = nowMs - tickMs - maxCalls * latencyMs;
  const expiredNow = request.records.filter(
    ({ at, keep }) =>
      keep?.includes('"exc_type":"Expired"') === true && (sentAtMs.get(`${uid} ${at}`) ?? -Infinity) >= sinceMs,
  );
  expired.set(uid, (expired.get(uid) ?? 0) + expiredNow.length);
}

function queueOf({ dispatch }: AdvanceRequest['publishes'][number]): string {
  const { destination } = dispatch.by === 'Outbox' ? decodeOutboxEntry(dispatch.entry) : dispatch;
  return (destination as Destination).queue;
}

function judgeAlike(taken: QueueSample, other: WorkflowCase, stretch: Stretch): void {
  const { workflow, findings } = taken;
  const ahead = (stretch.sent.get(workflow.uid) ?? 0) - (stretch.sent.get(other.uid) ?? 0);
  const expired = stretch.expired.get(workflow.uid) ?? 0;
  const why = (): string =>
    `${workflow.key} is ${ahead} messages ahead of ${other.key} while tasks of both are held back, which are as urgent`;
  findings.hold('P19', ahead <= maxLead, why, {
    ExpiredAtOnce: ahead > maxLead && ahead - expired <= maxLead,
    ...allowedIn(taken, other, stretch),
  });
}

/**
 * There may have been capacity for all tasks of the more urgent run and some of the other. Then the first has no held
 * tasks any more.
 */
function judgeUrgent(taken: QueueSample, other: WorkflowCase, stretch: Stretch): void {
  const { workflow, nowMs, latencyMs, findings } = taken;
  const afterMs = nowMs - (stretch.overtookAtMs ?? Infinity);
  const why = (): string =>
    `tasks of ${other.key} were sent and ${afterMs.toFixed(1)} ms later tasks of ${workflow.key} are held back, which are more urgent`;
  findings.hold('P19', afterMs <= maxCalls * latencyMs, why, allowedIn(taken, other, stretch));
}

function allowedIn({ workflow, isCalm }: FairnessSample, other: WorkflowCase, { sinceMs }: Stretch): Allowed<'P19'> {
  return {
    Suspended: Math.max(workflow.resumedAtMs, other.resumedAtMs) + keptForMs >= sinceMs,
    UnevenAfterFault: !isCalm,
  };
}

function priorityOf({ canvas }: WorkflowCase): number {
  return canvas.priority ?? defaultPriority;
}

function pairOf(one: WorkflowCase, other: WorkflowCase): string {
  return one.uid < other.uid ? `${one.uid} ${other.uid}` : `${other.uid} ${one.uid}`;
}
