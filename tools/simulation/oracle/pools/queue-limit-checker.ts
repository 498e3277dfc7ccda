// Checks that workers obey the limits of a TaskQueue: `paused`, `maxInFlight` and `rateLimit` (invariant P27). It also
// computes how many tasks may start soon, which limits the pods that a pool may request (P28).
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { encodeTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { QueueLimits } from '../../pools/queue-limits.ts';
import type { WorldContext } from '../../world-context.ts';
import { anyFault, dataLossFaults } from '../aftermath.ts';

/** Workers know new limits within this time, unless something fails. */
export const knownWithinMs = 2_000;
/** After an idle time, the tasks that the rate allows within this time may start together. */
export const burstWindowMs = 100;
/** Pods are started for the tasks that may start within this time. */
export const startHorizonMs = 10_000;

interface Limits {
  readonly paused: boolean;
  readonly maxInFlight: number;
  /** The time between two tasks under the rate limit. */
  readonly everyMs: number;
}

interface Change {
  readonly atMs: number;
  readonly spec: QueueLimits;
  readonly limits: Limits;
  /** The encoded rules, as workers read them. */
  readonly text: string | undefined;
}

const unlimited: Limits = { paused: false, maxInFlight: Infinity, everyMs: 0 };
const unitMs: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000 };

export class QueueLimitChecker {
  readonly #world: WorldContext;
  readonly #queue: string;
  #changes: Change[] = [{ atMs: -Infinity, spec: {}, limits: unlimited, text: undefined }];
  /** By how many tasks the queue is ahead of its rate, and when that was last computed. */
  #ahead = 0;
  #countedAtMs = -Infinity;
  /** The rules under which the last task was claimed. */
  #claimedUnder: string | undefined;
  #losses = 0;

  constructor(world: WorldContext, queue: string) {
    this.#world = world;
    this.#queue = queue;
  }

  /** Called when the TaskQueue is written. */
  onQueueWritten(spec: QueueLimits): void {
    const rules = trafficRulesOf(spec);
    const text = rules && encodeTrafficRules(rules);
    if (this.#changes.at(-1)?.text === text) return;
    this.#changes.push({ atMs: this.#world.timeline.nowMs, spec, limits: limitsOf(spec), text });
  }

  /** Called when a worker has claimed a message of the queue. */
  onClaimed(): void {
    const { broker, oracle } = this.#world;
    // A rate applies from when it is stored, not from the edit. Claims between the two count towards the previous rate.
    const stored = this.#stored;
    if (stored !== this.#claimedUnder) this.#ahead = 0;
    this.#claimedUnder = stored;
    // After a fault, operators may learn of new limits late.
    const limits = this.#limitsSince(this.#world.timeline.nowMs - knownWithinMs, this.#isStored);
    const older = this.#recentLimits(this.#isStored);
    const atWorkers = broker.data.broker.countHeld(this.#queue);
    const mayTake = ({ paused, maxInFlight }: Limits): boolean => !paused && atWorkers <= maxInFlight;
    if (!limits.includes(unlimited)) {
      const why = (): string =>
        `a task was taken from ${this.#queue}, and ${atWorkers} are at workers, under ${JSON.stringify(limits)}`;
      const isAllowed = limits.some(mayTake);
      oracle.assert('P27', isAllowed, why, {
        LateAfterFault: older.length > limits.length && older.some(mayTake),
        RulesForgotten: this.mayBeForgotten,
      });
      oracle.coverage.add('Limited queue', 'Taken from');
    }
    this.#checkRate(minIntervalMs(limits), minIntervalMs(older));
  }

  /** How many of `all` tasks may be in flight soon. No pods may be requested for the others. */
  maxStartableSoon({ all, inFlight }: { readonly all: number; readonly inFlight: number }): number {
    const soon = this.#recentLimits(false).map(({ paused, maxInFlight, everyMs }) => {
      if (paused) return inFlight;
      const begin = everyMs === 0 ? Infinity : Math.max(1, burstWindowMs / everyMs) + startHorizonMs / everyMs;
      return Math.min(all, Math.max(inFlight, maxInFlight), inFlight + Math.floor(begin));
    });
    return Math.max(...soon);
  }

  /** Whether workers read the limits that the TaskQueue has now. */
  get isSettled(): boolean {
    return this.#isStored;
  }

  /** The version of the TaskQueue that workers read. */
  get storedSpec(): QueueLimits | undefined {
    return this.#changes.findLast(({ text }) => text === this.#stored)?.spec;
  }

  /**
   * Whether Redis has lost the rules, so that clients may have sent tasks before the operator could store them again.
   */
  get mayBeForgotten(): boolean {
    const { oracle, swarm } = this.#world;
    const hasLost = swarm.keys !== undefined && oracle.brokerLosses > 0 && !this.#isStored;
    return hasLost && oracle.aftermath.overlaps(dataLossFaults, oracle.aftermath.deliveredUpToMs(anyFault, 0));
  }

  /** Whether workers read what the TaskQueue had at that time, or something newer. */
  isStoredAsOf(atMs: number): boolean {
    const then = this.#changes.findLastIndex((change) => change.atMs <= atMs);
    return this.#changes.slice(then).some(({ text }) => text === this.#stored);
  }

  /** Whether some operator may believe that the queue has key rules. */
  get mayHaveKeys(): boolean {
    const sinceMs = this.#world.oracle.aftermath.deliveredUpToMs(anyFault, knownWithinMs + startHorizonMs);
    const then = this.#changes.findLastIndex((change) => change.atMs <= sinceMs);
    return this.#changes.slice(then).some(({ spec }) => (spec.perKey ?? spec.unique) !== undefined);
  }

  get #isStored(): boolean {
    return this.#stored === this.#changes.at(-1)?.text;
  }

  get #stored(): string | undefined {
    return this.#world.broker.data.broker.traffic.stored().get(this.#queue)?.text;
  }

  /** The limits that workers may believe to be current. Once they can read the newest, they use no others. */
  #recentLimits(isStored: boolean): readonly Limits[] {
    return this.#limitsSince(this.#world.oracle.aftermath.deliveredUpToMs(anyFault, knownWithinMs), isStored);
  }

  #limitsSince(sinceMs: number, isStored: boolean): readonly Limits[] {
    const next = this.#changes.findIndex(({ atMs }) => atMs > sinceMs);
    const recent = isStored || next === -1 ? this.#changes.slice(-1) : this.#changes.slice(next - 1);
    return recent.map(({ limits }) => limits);
  }

  #checkRate(newestMs: number, everyMs: number): void {
    const { timeline, oracle } = this.#world;
    oracle.findings.excuses('P27', { LateAfterFault: everyMs < newestMs });
    if (everyMs > 0 && oracle.findings.excuses('P27', { RulesForgotten: this.mayBeForgotten })) return;
    // Redis may have lost the time at which the next task may start.
    if (everyMs === 0 || oracle.findings.excuses('P27', { CountsForgotten: oracle.brokerLosses > this.#losses }))
      this.#ahead = 0;
    this.#losses = oracle.brokerLosses;
    if (everyMs === 0) return;
    this.#ahead = Math.max(0, this.#ahead - (timeline.nowMs - this.#countedAtMs) / everyMs) + 1;
    this.#countedAtMs = timeline.nowMs;
    // Times are stored as whole milliseconds.
    const maxBurst = Math.max(1, Math.floor(burstWindowMs / everyMs)) + 2 / everyMs;
    const earlyMs = (this.#ahead - maxBurst) * everyMs;
    oracle.assert(
      'P27',
      earlyMs <= 0,
      () => `a task was taken from ${this.#queue} ${earlyMs.toFixed(1)} ms too early for its rate`,
    );
  }
}

function minIntervalMs(limits: readonly Limits[]): number {
  return Math.min(...limits.map(({ everyMs }) => everyMs));
}

function limitsOf({ paused = false, maxInFlight = Infinity, rateLimit }: QueueLimits): Limits {
  const everyMs = rateLimit === undefined ? 0 : rateIntervalMsOf(rateLimit);
  if (!paused && maxInFlight === Infinity && everyMs === 0) return unlimited;
  return { paused, maxInFlight, everyMs };
}

export function rateIntervalMsOf(rateLimit: string): number {
  const [count = '', unit = 's'] = rateLimit.split('/');
  return (unitMs[unit] ?? NaN) / Number(count);
}
