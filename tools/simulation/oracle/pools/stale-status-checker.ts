// Checks invariant P14 periodically: when the operator can no longer read the queue depths and slots, it must remove
// those numbers from the statuses. It applies only while a single operator leads.
import { Actor } from '../../kernel/actor.ts';
import type { WorldContext } from '../../world-context.ts';

export interface StaleStatusOptions {
  readonly lastReadAtMs: () => number;
  /** The numbers that the statuses show now, or an empty string if there are none. */
  readonly shown: () => string;
}

const checkIntervalMs = 5_000;
/** Allows for a poll, a reply that never arrives, and a status write that waits for the rate limiter. */
const maxUnreadMs = 20_000;

/** Faults that may delay the write of a status itself. */
const statusDelayingFaults = /^(RequestLost|AnswerLost|Slow|Api(Conflict|Fails|Throttles|Outage)|Watch)/;

export class StaleStatusChecker {
  readonly #world: WorldContext;
  readonly #options: StaleStatusOptions;
  readonly #actor = new Actor('judge');
  #leader = '';
  #sinceMs = 0;

  constructor(world: WorldContext, options: StaleStatusOptions) {
    this.#world = world;
    this.#options = options;
  }

  /** Starts a timer that repeats until the world ends. */
  begin(): void {
    this.#world.timeline.timer(checkIntervalMs, this.#actor, 'judge looks', () => {
      this.#check();
      this.begin();
    });
  }

  #check(): void {
    const { timeline, operators, oracle } = this.#world;
    const { nowMs } = timeline;
    const leading = operators.filter(({ isLeading, actor }) => isLeading && actor.state === 'Alive');
    const leader = leading.length === 1 ? leading[0]!.actor.name : '';
    if (leader !== this.#leader) this.#sinceMs = nowMs;
    this.#leader = leader;
    const unread = nowMs - Math.max(this.#sinceMs, this.#options.lastReadAtMs());
    if (leader === '' || unread < maxUnreadMs) return;
    const shown = this.#options.shown();
    const why = (): string => `${shown} stands in a status, and nobody has read it for ${unread} ms`;
    oracle.assert('P14', shown === '', why, { LateAfterFault: oracle.aftermath.isActive(statusDelayingFaults) });
  }
}
