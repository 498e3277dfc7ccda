// The oracle of the Celery endurance test. It checks the journal of task executions against the workload: no task is
// lost, none begins early, and every repeated execution is explained by a worker's death or an outage.
import type { Canvas } from './canvases.ts';
import type { Call } from './journal.ts';
import { expectedCallsOf, type ExpectedCall } from './expected-calls.ts';

/** A period, in milliseconds since 1970. */
export interface TimeSpan {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface ObservedCalls {
  readonly canvases: readonly Canvas[];
  readonly calls: ReadonlyMap<string, readonly Call[]>;
  /** The time at which each container start was killed. */
  readonly deaths: ReadonlyMap<string, number>;
  /** The periods in which the broker or the result backend was down, or connections were cut. */
  readonly outages: readonly TimeSpan[];
  /** When a Celery client sent a canvas, or a Workflow was created. */
  readonly sent: ReadonlyMap<string, TimeSpan>;
  /**
   * The times at which an operator was killed, on a broker such as RabbitMQ where it sends a message before it records
   * that. The next operator may send such a message again, and Celery's workers then run it twice.
   */
  readonly operatorDeaths: readonly number[];
}

export interface CallsVerdict {
  readonly ended: number;
  /** The number of repeated executions that a death or an outage explains. */
  readonly explained: number;
  /** The number of tasks of Celery clients that were never sent, because an earlier task was lost. */
  readonly unsent: number;
  readonly faults: readonly string[];
}

/**
 * A worker acknowledges a task, and sends the next one, shortly after its end. On a busy machine that takes seconds.
 */
const settledWithinMs = 5_000;

type CallOutcome = 'Ended' | 'Unsent' | 'Lost';

/** Each retry and each task of a replacement is checked as a separate task. */
export function checkCalls(seen: ObservedCalls): CallsVerdict {
  const parts = seen.canvases.flatMap(expectedCallsOf);
  const callsOf = ({ key }: ExpectedCall): readonly Call[] => seen.calls.get(key) ?? [];
  const outcomes = Map.groupBy(parts, (part) => outcomeOf(part, seen));
  const repeats = parts.flatMap((part) =>
    callsOf(part)
      .slice(0, -1)
      .map((call) => ({ part, isExplained: isExplained(call, part, seen) })),
  );
  const unexplained = new Set(repeats.flatMap(({ part, isExplained }) => (isExplained ? [] : [part])));
  const early = parts.filter((part) => callsOf(part).some(({ beganMs }) => beganMs < dueMs(part, seen)));
  return {
    ended: outcomes.get('Ended')?.length ?? 0,
    explained: repeats.filter(({ isExplained }) => isExplained).length,
    unsent: outcomes.get('Unsent')?.length ?? 0,
    faults: [
      ...[...unexplained].map(
        (part) => `${part.key} was called again without a reason: ${JSON.stringify(callsOf(part))}`,
      ),
      ...(outcomes.get('Lost') ?? []).map((part) => `${part.key} is lost: ${JSON.stringify(callsOf(part))}`),
      ...early.map((part) => `${part.key} began before ${dueMs(part, seen)}: ${JSON.stringify(callsOf(part))}`),
    ],
  };
}

/** The earliest time at which a call may begin. Infinity if one of its prerequisites never ended. */
function dueMs({ canvas, needs, countdownMs }: ExpectedCall, { calls, sent }: ObservedCalls): number {
  const ends = needs.map((key) => Math.min(...(calls.get(key) ?? []).map(({ endedMs = Infinity }) => endedMs)));
  return Math.max(sent.get(canvas.name)?.fromMs ?? 0, ...ends) + countdownMs;
}

function outcomeOf({ key, canvas, needs }: ExpectedCall, { calls }: ObservedCalls): CallOutcome {
  const hasEnded = (each: string): boolean => calls.get(each)?.some(({ endedMs }) => endedMs !== undefined) === true;
  if (hasEnded(key)) return 'Ended';
  return canvas.sender === 'Workflow' || needs.every(hasEnded) ? 'Lost' : 'Unsent';
}

/** Whether there is a legitimate reason why the task was executed again after this call. */
function isExplained(call: Call, part: ExpectedCall, seen: ObservedCalls): boolean {
  const { start, endedMs = Infinity } = call;
  const diedMs = seen.deaths.get(start);
  if (diedMs !== undefined && diedMs <= settledMs(endedMs, seen.outages)) return true;
  if (part.canvas.sender === 'Workflow' && part.origin === 'Step') return wasSentByNextOperator(call, part, seen);
  // Celery's clients and workers may send a message twice.
  return wasSentTwice(part, seen) || wasCutOffFromChord(call, part, seen);
}

function wasSentByNextOperator(
  { beganMs }: Call,
  part: ExpectedCall,
  { calls, operatorDeaths }: ObservedCalls,
): boolean {
  if (!part.queue.endsWith('python')) return false;
  const before = part.needs.flatMap((key) => calls.get(key) ?? []);
  const readyMs = Math.max(0, ...before.map(({ endedMs = 0 }) => endedMs));
  return operatorDeaths.some((diedMs) => diedMs >= readyMs && diedMs <= beganMs + settledWithinMs);
}

/**
 * A member of a chord counts as ended only once the chord's counter has recorded it. So a duplicate that arrives after
 * a broken connection runs too.
 */
function wasCutOffFromChord(
  { beganMs, endedMs = Infinity }: Call,
  part: ExpectedCall,
  { outages }: ObservedCalls,
): boolean {
  if (!part.isInChord) return false;
  return outages.some(({ fromMs, toMs }) => fromMs <= endedMs + settledWithinMs && toMs >= beganMs - settledWithinMs);
}

/** The latest time by which the message of a task that ended at `endedMs` has been acknowledged. */
function settledMs(endedMs: number, outages: readonly TimeSpan[]): number {
  const during = outages.find(({ fromMs, toMs }) => endedMs + settledWithinMs >= fromMs && endedMs <= toMs);
  // Celery retries with a growing back-off, so allow longer after an outage.
  return during === undefined ? endedMs + settledWithinMs : during.toMs + 4 * settledWithinMs;
}

function wasSentTwice({ canvas, needs }: ExpectedCall, { calls, outages, sent }: ObservedCalls): boolean {
  const before = needs.map((key) => calls.get(key) ?? []);
  if (before.some(({ length }) => length > 1)) return true;
  const sending = before.flat().map(({ endedMs = 0 }) => ({ fromMs: endedMs, toMs: endedMs + settledWithinMs }));
  const canvasSent = sent.get(canvas.name);
  const spans = before.length === 0 && canvasSent !== undefined ? [canvasSent] : sending;
  return spans.some(({ fromMs, toMs }) => outages.some((outage) => fromMs <= outage.toMs && toMs >= outage.fromMs));
}
