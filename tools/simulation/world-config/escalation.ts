// Configures the simulated worlds in which retries go to a separate queue (`escalateTo`), whose workers may be few,
// slow or paused.
import type { CanvasSize } from '../canvas/random-canvas.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';

/** The settings of the queue for retries. Times are in milliseconds. */
export interface Escalation {
  /** The number of its workers, each with one slot. */
  readonly workers: number;
  /** The factor by which tasks take longer there. */
  readonly slowness: number;
  /** The virtual time until which its workers claim nothing. */
  readonly pausedUntilMs: number;
  /** The virtual time at which its TaskQueue is created. */
  readonly comesAtMs: number;
}

/** The part of a world's configuration that these functions read. */
interface BaseConfig {
  readonly size: CanvasSize;
  readonly pool?: object | undefined;
}

type Escalating<World extends BaseConfig> = World & { readonly escalation?: Escalation };

/** The fraction of the worlds without a pool that have a queue for retries. */
const escalationFraction = 0.05;
/** The fraction of those with more retries than the queue's backpressure limit. */
const wideFraction = 0.1;

/** Gives a few worlds a queue for retries, which is small, slow, created late or paused. */
export function maybeWithEscalation<World extends BaseConfig>(chance: SeededRandom, drawn: World): Escalating<World> {
  return drawn.pool === undefined && chance.happens(escalationFraction) ? withRetryQueue(chance, drawn) : drawn;
}

/** Adds a queue for retries to the configuration of a world. */
export function withRetryQueue<World extends BaseConfig>(chance: SeededRandom, drawn: World): Escalating<World> {
  const escalation = {
    workers: chance.between(1, 2),
    slowness: chance.pick([1, 1, 4]),
    pausedUntilMs: chance.pick([0, 0, 300, 4_000, 30_000]),
    comesAtMs: chance.pick([0, 0, 0, 0, 3_000]),
  };
  const { size } = drawn;
  const isWide = chance.happens(wideFraction);
  const more: Partial<CanvasSize> = {
    tasks: Math.max(size.tasks, 4),
    timers: Math.max(size.timers, 0.7),
    failing: Math.max(size.failing, chance.pick([0.3, 0.6])),
    escalated: chance.pick([0.3, 0.7, 1]),
    wide: isWide && size.wide === 0 ? chance.between(20, 60) : size.wide,
  };
  return { ...drawn, escalation, size: { ...size, ...more } };
}
