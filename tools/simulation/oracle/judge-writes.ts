import { limits } from '#core/base/limits.ts';
import type { Surroundings } from '../surroundings.ts';
import type { WritesOf } from './api-writes.ts';

/** A run that nobody disturbs is written about so often at most: by how long it took, and by the hour after that. */
const most = [
  { withinMs: 1_000, writes: 2 },
  { withinMs: 5_000, writes: 5 },
] as const;
const mostOfLong = 25;
const mostAnHour = 6;

/** That a run failed is an event and a write more; that tasks were lost, another, and that a handler failed, a third. */
const mostEvents = 3;
/** Whoever asks for something is told that it was heard, that it was done, and how the round and its handlers then ended. */
const perWish = { writes: 4, events: 3 };
/** Who takes over, or got no answer, may say again what was said. */
const perDisturbance = { writes: 2, events: 1 };

/** Faults after which an operator cannot know what it, or the one before it, has written. */
const disturbing =
  /^(Operator|TwoLeaders|Api|Redis|RunLost|ValuesLost|OutboxLost|Broker|Secret|RequestLost|AnswerLost|Slow|Watch|SubscriberCut|ClockSkew|PoolHomeless)/;

/** The API server is written to seldom, and people are told little: never one event for each task. */
export function judgeWrites(key: string, writes: WritesOf, { swarm, oracle }: Surroundings): void {
  const { createdAtMs, endedAtMs, writtenAtMs, statuses, events, wishes, stuckPools } = writes;
  if (endedAtMs === undefined) return;
  const disturbances = oracle.aftermath.count(disturbing, createdAtMs, writtenAtMs);
  const dueEvents = mostEvents + wishes * perWish.events;
  const why = (): string => `${key}: ${events} events were written, and ${dueEvents} at most are worth telling`;
  oracle.findings.hold('P11', events <= dueEvents, why, {
    // A pool whose pods die again and again is stuck anew each time. The bound on all writes, below, holds all the same.
    StuckAgain: events > dueEvents && events <= dueEvents + stuckPools,
    WritesAfterFault: events > dueEvents && events <= dueEvents + stuckPools + disturbances * perDisturbance.events,
  });
  const tookMs = endedAtMs - createdAtMs;
  // What is asked for may be a further round, which is told of as the first was.
  const ofWish = Math.max(perWish.writes, usual(tookMs));
  const ofReports = swarm.reports === true ? Math.ceil(tookMs / (limits.reportSeconds * 1_000)) : 0;
  const due = usual(tookMs) + ofReports + mostEvents + wishes * ofWish;
  // A second leader takes over each such round anew, and may write its status once more.
  const hadTwoLeaders = oracle.aftermath.touches(/^TwoLeaders/, createdAtMs, writtenAtMs);
  const more = disturbances * perDisturbance.writes + (hadTwoLeaders ? wishes : 0);
  const found = (): string =>
    `${key}: ${statuses} statuses and ${events} events in ${Math.round(tookMs)} ms; ${due} writes at most are due`;
  const all = statuses + events;
  oracle.findings.hold('P11', all <= due, found, { WritesAfterFault: all > due && all <= due + more });
}

function usual(tookMs: number): number {
  const short = most.find(({ withinMs }) => tookMs <= withinMs);
  return short?.writes ?? mostOfLong + Math.ceil((mostAnHour * tookMs) / 3_600_000);
}
