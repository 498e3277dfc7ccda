import type { AdvanceRequest, StoredRun } from '#core/workflow/state/advance.ts';
import type { Destination } from '#core/workflow/state/destination.ts';
import { tickMs } from '#core/workflow/state/slots.ts';
import { decodeOutboxEntry } from '#io/brokers/outbox-entry.ts';
import { defaultPriority } from '#operator/engine/backpressure/backpressure.ts';
import type { Allowed } from './allowances.ts';
import type { Coverage } from './coverage.ts';
import type { Findings } from './findings.ts';
import type { WorkflowCase } from './workflow-case.ts';

/** One change of a run of which some may be held back. */
export interface TurnTaken {
  readonly workflow: WorkflowCase;
  readonly request: AdvanceRequest;
  readonly after: StoredRun;
  readonly nowMs: number;
  readonly latencyMs: number;
  /** No fault is an excuse now. */
  readonly isCalm: boolean;
}

interface TurnInQueue extends TurnTaken {
  readonly queue: string;
  readonly findings: Findings;
}

/** A stretch of time in which something of both runs is held back. */
interface Stretch {
  readonly sinceMs: number;
  /** Messages that were sent in it, by the UID of their run. */
  readonly sent: Map<string, number>;
  /** When they were sent, by `UID slot`. */
  readonly sentAtMs: Map<string, number>;
  /** How many of them expired at once, by the UID of their run. They took no worker and no place from the other run. */
  readonly expired: Map<string, number>;
  /** When the less urgent one sent something that it had no right to, should the other go on waiting. */
  outOfTurnAtMs?: number;
}

/** Of two runs that wait alike one is ahead of the other by so many messages at most: it may first get as many as the other has in flight. */
const mostAhead = 72;
/** Places that are kept for a run, until it comes for them. */
const keptForMs = 250;
/** From a look at what is due to the message in its queue, in calls. */
const mostCalls = 4;

/**
 * P19, of one queue: runs that wait for it take turns. While something of two runs of one priority is held back neither gets
 * ahead of the other by more than a few messages, however long that lasts; and while something of a more urgent one is
 * held back, nothing of the other is sent but for places that were kept for it before. A task has the priority of its run.
 */
export class TurnJudge {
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

  /** Throws the `Violation`. */
  took(taken: TurnTaken): void {
    // What a run gained after a fault is not held against it once the excuse has ended.
    if (taken.isCalm && !this.#wasCalm)
      for (const pair of this.#stretches.keys()) this.#beginStretch(pair, taken.nowMs);
    this.#wasCalm = taken.isCalm;
    this.#note(taken);
    if (this.#waiting.size === 0) return;
    const { workflow } = taken;
    for (const other of this.#waiting.values()) {
      const stretch = other === workflow || other.isDeleted ? undefined : this.#stretches.get(pairOf(workflow, other));
      if (stretch !== undefined) judgeTurn({ ...taken, queue: this.#queue, findings: this.#findings }, other, stretch);
    }
  }

  #note({ workflow, after, nowMs, isCalm }: TurnTaken): void {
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

/** Something of it waits for nothing but a place in the queue. */
function isHeld({ isDeleted }: WorkflowCase, { ledger, head }: StoredRun, queue: string): boolean {
  return !isDeleted && head.cancelled === '' && ledger.has(queue);
}

function judgeTurn(taken: TurnInQueue, other: WorkflowCase, stretch: Stretch): void {
  const { workflow, request, queue } = taken;
  const { sent } = stretch;
  const publishes = request.publishes.filter((each) => !each.isCleanUp && queueOf(each) === queue);
  const count = publishes.length;
  sent.set(workflow.uid, (sent.get(workflow.uid) ?? 0) + count);
  noteExpired(stretch, taken);
  for (const { at } of publishes) stretch.sentAtMs.set(`${workflow.uid} ${at}`, taken.nowMs);
  const urgency = priorityOf(workflow) - priorityOf(other);
  if (urgency === 0) judgeAlike(taken, other, stretch);
  else if (urgency > 0) judgeUrgent(taken, other, stretch);
  else if (count > 0 && taken.nowMs > stretch.sinceMs + keptForMs + mostCalls * taken.latencyMs) {
    stretch.outOfTurnAtMs ??= taken.nowMs;
  }
}

/** Notes the messages that this change records as expired at once. */
function noteExpired(
  { sentAtMs, expired }: Stretch,
  { workflow: { uid }, request, nowMs, latencyMs }: TurnTaken,
): void {
  const sinceMs = nowMs - tickMs - mostCalls * latencyMs;
  const atOnce = request.records.filter(
    ({ at, keep }) =>
      keep?.includes('"exc_type":"Expired"') === true && (sentAtMs.get(`${uid} ${at}`) ?? -Infinity) >= sinceMs,
  );
  expired.set(uid, (expired.get(uid) ?? 0) + atOnce.length);
}

function queueOf({ dispatch }: AdvanceRequest['publishes'][number]): string {
  const { destination } = dispatch.by === 'Outbox' ? decodeOutboxEntry(dispatch.entry) : dispatch;
  return (destination as Destination).queue;
}

function judgeAlike(taken: TurnInQueue, other: WorkflowCase, stretch: Stretch): void {
  const { workflow, findings } = taken;
  const ahead = (stretch.sent.get(workflow.uid) ?? 0) - (stretch.sent.get(other.uid) ?? 0);
  const expired = stretch.expired.get(workflow.uid) ?? 0;
  const why = (): string =>
    `${workflow.key} is ${ahead} messages ahead of ${other.key} while tasks of both are held back, which are as urgent`;
  findings.hold('P19', ahead <= mostAhead, why, {
    ExpiredAtOnce: ahead > mostAhead && ahead - expired <= mostAhead,
    ...allowedIn(taken, other, stretch),
  });
}

/** There may have been room for all of the more urgent one and some of the other: then nothing of the first waits any more. */
function judgeUrgent(taken: TurnInQueue, other: WorkflowCase, stretch: Stretch): void {
  const { workflow, nowMs, latencyMs, findings } = taken;
  const afterMs = nowMs - (stretch.outOfTurnAtMs ?? Infinity);
  const why = (): string =>
    `tasks of ${other.key} were sent and ${afterMs.toFixed(1)} ms later tasks of ${workflow.key} are held back, which are more urgent`;
  findings.hold('P19', afterMs <= mostCalls * latencyMs, why, allowedIn(taken, other, stretch));
}

function allowedIn({ workflow, isCalm }: TurnTaken, other: WorkflowCase, { sinceMs }: Stretch): Allowed<'P19'> {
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
