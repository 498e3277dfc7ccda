// Checks invariant P11: the operator writes few statuses and Events for a Workflow, and never one for each task. The
// budget depends on the run's duration, the user's edits and the faults.
import { limits } from '#core/base/limits.ts';
import type { WorldContext } from '../../world-context.ts';
import type { WorkflowWrites } from './api-writes.ts';

/**
 * Maximum number of writes for a short undisturbed run, by its duration. A longer run gets a fixed budget, plus one for
 * each hour.
 */
const shortRunBudgets = [
  { withinMs: 1_000, writes: 2 },
  { withinMs: 5_000, writes: 5 },
] as const;
const longRunBudget = 25;
const budgetPerHour = 6;

/** One Event each for a failed run, for lost tasks and for a failed handler. Each is also an extra write. */
const maxEvents = 3;
/**
 * For each edit, the user sees that it was received, that it was carried out, and how the round and its handlers then
 * ended.
 */
const perSpecChange = { writes: 4, events: 3 };
/** An operator that takes over, or got no response, may repeat a write. */
const perDisturbance = { writes: 2, events: 1 };

/** Faults after which an operator cannot know what it, or its predecessor, has written. */
const disturbingFaults =
  /^(Operator|TwoLeaders|Api|Redis|RunLost|ValuesLost|OutboxLost|Broker|Secret|RequestLost|AnswerLost|Slow|Watch|SubscriberCut|ClockSkew|PoolHomeless)/;

/** Throws a `Violation` if an ended Workflow exceeded its budget. */
export function checkWrites(key: string, writes: WorkflowWrites, { swarm, oracle }: WorldContext): void {
  const { createdAtMs, endedAtMs, writtenAtMs, statuses, events, specChanges: wishes, stuckPools } = writes;
  if (endedAtMs === undefined) return;
  const disturbances = oracle.aftermath.count(disturbingFaults, createdAtMs, writtenAtMs);
  const dueEvents = maxEvents + wishes * perSpecChange.events;
  const why = (): string => `${key}: ${events} events were written, and ${dueEvents} at most are worth telling`;
  oracle.findings.assert('P11', events <= dueEvents, why, {
    // A pool whose pods keep dying becomes stuck anew each time. The limit on all writes, below, still applies.
    StuckAgain: events > dueEvents && events <= dueEvents + stuckPools,
    WritesAfterFault: events > dueEvents && events <= dueEvents + stuckPools + disturbances * perDisturbance.events,
  });
  const tookMs = endedAtMs - createdAtMs;
  // An edit may start a further round, which gets as many writes as the first.
  const writesPerSpecChange = Math.max(perSpecChange.writes, baseBudgetOf(tookMs));
  const progressWrites = swarm.reports === true ? Math.ceil(tookMs / (limits.reportSeconds * 1_000)) : 0;
  const limitWrites = swarm.maxRunning === undefined ? 0 : 1;
  const due = baseBudgetOf(tookMs) + limitWrites + progressWrites + maxEvents + wishes * writesPerSpecChange;
  // A second leader takes over each such round anew, and may write its status once more.
  const hadTwoLeaders = oracle.aftermath.overlaps(/^TwoLeaders/, createdAtMs, writtenAtMs);
  const more = disturbances * perDisturbance.writes + (hadTwoLeaders ? wishes : 0);
  const found = (): string =>
    `${key}: ${statuses} statuses and ${events} events in ${Math.round(tookMs)} ms; ${due} writes at most are due`;
  const all = statuses + events;
  oracle.findings.assert('P11', all <= due, found, { WritesAfterFault: all > due && all <= due + more });
}

function baseBudgetOf(tookMs: number): number {
  const short = shortRunBudgets.find(({ withinMs }) => tookMs <= withinMs);
  return short?.writes ?? longRunBudget + Math.ceil((budgetPerHour * tookMs) / 3_600_000);
}
