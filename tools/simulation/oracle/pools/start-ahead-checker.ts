import type { AheadStatus, PodStart } from '#core/resources/worker-pool/start-ahead.ts';
import { defaultMaxIdleMs } from '#core/pools/scaling/adaptive/wait-budget.ts';
import { isForExpiry } from '#core/pools/scaling/ahead/expiring-work.ts';
import { typicalStartMs } from '#core/pools/scaling/pod-start-time.ts';
import type { PoolSwarmConfig } from '../../pools/pool-config.ts';
import type { WorldContext } from '../../world-context.ts';
import { anyFault } from '../aftermath.ts';
import type { Allowed } from '../allowances.ts';

/** A status is written at most once a second, and removing a pod takes two readings and some calls. */
const statusLagMs = 1_500;
const callsToRemove = 30;

/**
 * Checks invariant P28 for a pool with `startAhead`: a prediction has pods for at most that time, and the pool's
 * scale-down delays keep no pod that got no work. It sees only the status, the Deployment and the queue depths that
 * were read.
 */
export class StartAheadChecker {
  readonly #world: WorldContext;
  readonly #swarm: PoolSwarmConfig;
  /** The numbers of pods that the status has shown for expected work, each with the time until which it was shown. */
  #shown: readonly { readonly pods: number; readonly untilMs: number }[] = [];
  /** How long each prediction has had pods, by id. */
  readonly #heldMs = new Map<string, number>();
  #holding: readonly string[] = [];
  #changedAtMs = 0;
  /** The time limit of each prediction for work that expires: twice the longest start time shown beside it. */
  readonly #expiryLimitsMs = new Map<string, number>();
  #predictedAtMs = -Infinity;
  #demandAtMs = -Infinity;

  constructor(world: WorldContext, swarm: PoolSwarmConfig) {
    this.#world = world;
    this.#swarm = swarm;
  }

  /** The maximum number of pods that the status has shown for expected work since `sinceMs`. */
  podsSince(sinceMs: number): number {
    return Math.max(0, ...this.#shown.filter(({ untilMs }) => untilMs >= sinceMs).map(({ pods }) => pods));
  }

  /** When an operator last read that the queues had tasks. */
  get lastDemandAtMs(): number {
    return this.#demandAtMs;
  }

  /** Called when an operator has read that the queues have tasks, or cannot tell. */
  onDemandRead(): void {
    this.#demandAtMs = this.#world.timeline.nowMs;
  }

  /** Called when the pool's status is written. */
  onStatusWritten(
    { pods, guesses }: AheadStatus = { pods: 0, guesses: [] },
    podStart: PodStart | undefined,
    allowed: Allowed<'P28'>,
  ): void {
    const { timeline, oracle } = this.#world;
    const { nowMs } = timeline;
    const { startAheadMs = 0 } = this.#swarm;
    this.#recordExpiryLimits(guesses, typicalStartMs(podStart));
    for (const id of this.#holding) {
      const limitMs = this.#expiryLimitsMs.get(id) ?? startAheadMs;
      const heldMs = (this.#heldMs.get(id) ?? 0) + nowMs - this.#changedAtMs;
      this.#heldMs.set(id, heldMs);
      this.#predictedAtMs = nowMs;
      const why = (): string => `guess ${id} had pods for ${heldMs} ms, and its limit is ${limitMs} ms`;
      oracle.assert('P28', heldMs <= limitMs + this.#lagMs, why, {
        ...allowed,
        UnevenAfterFault: oracle.aftermath.overlaps(anyFault, nowMs - heldMs),
      });
    }
    // Pods that the status lists are exempt from other checks, so a pool without `startAhead` may list them
    // only for work that expires.
    if (startAheadMs === 0 && !this.#isOnlyForExpiry({ pods, guesses }))
      oracle.assert('P28', false, () => `the status lists ${pods} pods ahead, and the pool has no startAhead`);
    this.#holding = guesses.filter((prediction) => prediction.pods > 0).map(({ id }) => id);
    this.#changedAtMs = nowMs;
    if (this.#holding.length > 0) oracle.coverage.add('Pool', 'Starts ahead');
    const before = this.#shown.map((each) => ({ ...each, untilMs: Math.min(each.untilMs, nowMs) }));
    this.#shown = pods === 0 ? before : [...before, { pods, untilMs: Infinity }];
  }

  /** Called when the Deployment is scaled to zero. */
  onScaledToZero(allowed: Allowed<'P28'>): void {
    if (this.#predictedAtMs === -Infinity || this.#holding.length > 0) return;
    const { scaleDownDelayMs, idleTimeoutMs, pollIntervalMs, adaptiveWaitMs } = this.#swarm;
    const delayMs =
      pollIntervalMs +
      Math.max(1_000, scaleDownDelayMs, idleTimeoutMs, adaptiveWaitMs === undefined ? 0 : defaultMaxIdleMs);
    const keptUntilMs = this.#demandAtMs + delayMs;
    const lateMs = this.#world.timeline.nowMs - Math.max(keptUntilMs, this.#predictedAtMs);
    const why = (): string =>
      `the last pod went ${lateMs} ms after its guess and the delays of the last task were over`;
    const { oracle, timeline } = this.#world;
    oracle.assert('P28', lateMs <= this.#lagMs + 2 * pollIntervalMs, why, {
      ...allowed,
      // A new leader restarts the delays of the pool.
      UnevenAfterFault: oracle.aftermath.overlaps(anyFault, timeline.nowMs - delayMs),
    });
  }

  #recordExpiryLimits(guesses: AheadStatus['guesses'], startMs = 180_000): void {
    for (const { id } of guesses.filter(isForExpiry))
      this.#expiryLimitsMs.set(id, Math.max(this.#expiryLimitsMs.get(id) ?? 0, 2 * startMs));
  }

  #isOnlyForExpiry({ pods, guesses }: AheadStatus): boolean {
    return guesses.every(isForExpiry) && (pods === 0 || this.#expiryLimitsMs.size > 0);
  }

  get #lagMs(): number {
    return statusLagMs + callsToRemove * this.#world.swarm.latencyMs;
  }
}
