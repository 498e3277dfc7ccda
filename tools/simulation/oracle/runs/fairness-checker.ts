// Checks invariant P19 for one queue: runs whose tasks are held by backpressure are served round-robin. Of two runs
// with equal priority, neither gets far ahead. While a more urgent run has held tasks, the other sends only what it
// already had permits for.
import type { AdvanceRequest, StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import { tickMs } from '#core/runs/workflow/state/slots.ts';
import { decodeOutboxEntry } from '#io/brokers/outbox-entry.ts';
import { defaultPriority } from '#operator/engine/backpressure/backpressure.ts';
import type { Allowed } from '../allowances.ts';
import type { Coverage } from '../coverage.ts';
import type { Findings } from '../findings.ts';
import type { WorkflowCase } from '../workflow-case.ts';

/** One change of a run, some of whose tasks may be held. */
export interface FairnessSample {
  readonly workflow: WorkflowCase;
  readonly request: AdvanceRequest;
  readonly after: StoredRun;
  readonly nowMs: number;
  readonly latencyMs: number;
  /** Whether the aftermath of all faults is over. */
  readonly isFaultFree: boolean;
}

interface QueueSample extends FairnessSample {
  readonly queue: string;
  readonly findings: Findings;
}

/** An interval in which two runs both have held tasks. */
interface Contention {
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
const permitReservedMs = 250;
/** Maximum number of calls between finding a task due and its message reaching the queue. */
const maxCalls = 4;

/** A task has the priority of its run. */
export class FairnessChecker {
  readonly #queue: string;
  readonly #coverage: Coverage;
  readonly #findings: Findings;
  readonly #waiting = new Map<string, WorkflowCase>();
  readonly #contentions = new Map<string, Contention>();
  #wasFaultFree = true;

  constructor(queue: string, { coverage, findings }: { readonly coverage: Coverage; readonly findings: Findings }) {
    this.#queue = queue;
    this.#coverage = coverage;
    this.#findings = findings;
  }

  /** Throws a `Violation` if the change is unfair. */
  onRunChanged(sample: FairnessSample): void {
    // A lead that a run gained after a fault does not count once the allowance has ended.
    if (sample.isFaultFree && !this.#wasFaultFree)
      for (const pair of this.#contentions.keys()) this.#beginContention(pair, sample.nowMs);
    this.#wasFaultFree = sample.isFaultFree;
    this.#trackWaiting(sample);
    if (this.#waiting.size === 0) return;
    const { workflow } = sample;
    for (const other of this.#waiting.values()) {
      const contention =
        other === workflow || other.isDeleted ? undefined : this.#contentions.get(pairOf(workflow, other));
      if (contention !== undefined)
        checkPair({ ...sample, queue: this.#queue, findings: this.#findings }, other, contention);
    }
  }

  #trackWaiting({ workflow, after, nowMs, isFaultFree }: FairnessSample): void {
    if (!isHeld(workflow, after, this.#queue)) {
      this.#waiting.delete(workflow.uid);
      for (const other of this.#waiting.values()) this.#contentions.delete(pairOf(workflow, other));
      return;
    }
    if (this.#waiting.has(workflow.uid)) return;
    for (const other of this.#waiting.values()) {
      this.#beginContention(pairOf(workflow, other), nowMs);
      const isAlike = priorityOf(workflow) === priorityOf(other);
      if (isFaultFree) this.#coverage.add('Held back', isAlike ? 'Beside one as urgent' : 'Beside a more urgent one');
    }
    this.#waiting.set(workflow.uid, workflow);
  }

  #beginContention(pair: string, sinceMs: number): void {
    this.#contentions.set(pair, { sinceMs, sent: new Map(), sentAtMs: new Map(), expired: new Map() });
  }
}

/** Whether the run has tasks that wait only for capacity in the queue. */
function isHeld({ isDeleted }: WorkflowCase, { backlogCounts: ledger, head }: StoredRun, queue: string): boolean {
  return !isDeleted && head.cancelled === '' && ledger.has(queue);
}

function checkPair(sample: QueueSample, other: WorkflowCase, contention: Contention): void {
  const { workflow, request, queue } = sample;
  const { sent } = contention;
  const publishes = request.publishes.filter((each) => !each.isCleanUp && queueOf(each) === queue);
  const count = publishes.length;
  sent.set(workflow.uid, (sent.get(workflow.uid) ?? 0) + count);
  recordExpired(contention, sample);
  for (const { at } of publishes) contention.sentAtMs.set(`${workflow.uid} ${at}`, sample.nowMs);
  const urgency = priorityOf(workflow) - priorityOf(other);
  if (urgency === 0) checkEqualPriority(sample, other, contention);
  else if (urgency > 0) checkHigherPriority(sample, other, contention);
  else if (count > 0 && sample.nowMs > contention.sinceMs + permitReservedMs + maxCalls * sample.latencyMs) {
    contention.overtookAtMs ??= sample.nowMs;
  }
}

/** Counts the messages that this change records as expired right after they were sent. */
function recordExpired(
  { sentAtMs, expired }: Contention,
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

function checkEqualPriority(sample: QueueSample, other: WorkflowCase, contention: Contention): void {
  const { workflow, findings } = sample;
  const ahead = (contention.sent.get(workflow.uid) ?? 0) - (contention.sent.get(other.uid) ?? 0);
  const expired = contention.expired.get(workflow.uid) ?? 0;
  const why = (): string =>
    `${workflow.key} is ${ahead} messages ahead of ${other.key} while tasks of both are held back, which are as urgent`;
  findings.assert('P19', ahead <= maxLead, why, {
    ExpiredAtOnce: ahead > maxLead && ahead - expired <= maxLead,
    ...allowedIn(sample, other, contention),
  });
}

/**
 * There may have been capacity for all tasks of the more urgent run and some of the other. Then the first has no held
 * tasks any more.
 */
function checkHigherPriority(sample: QueueSample, other: WorkflowCase, contention: Contention): void {
  const { workflow, nowMs, latencyMs, findings } = sample;
  const afterMs = nowMs - (contention.overtookAtMs ?? Infinity);
  const why = (): string =>
    `tasks of ${other.key} were sent and ${afterMs.toFixed(1)} ms later tasks of ${workflow.key} are held back, which are more urgent`;
  findings.assert('P19', afterMs <= maxCalls * latencyMs, why, allowedIn(sample, other, contention));
}

function allowedIn(
  { workflow, isFaultFree }: FairnessSample,
  other: WorkflowCase,
  { sinceMs }: Contention,
): Allowed<'P19'> {
  return {
    Suspended: Math.max(workflow.resumedAtMs, other.resumedAtMs) + permitReservedMs >= sinceMs,
    UnevenAfterFault: !isFaultFree,
  };
}

function priorityOf({ canvas }: WorkflowCase): number {
  return canvas.priority ?? defaultPriority;
}

function pairOf(one: WorkflowCase, other: WorkflowCase): string {
  return one.uid < other.uid ? `${one.uid} ${other.uid}` : `${other.uid} ${one.uid}`;
}
