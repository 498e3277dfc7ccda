// Injects the faults of a simulated year of CronWorkflows. It kills and freezes the two operators: singly between any
// two of their calls, and both together for up to four days.
import { Actor } from '../kernel/actor.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { epochMs, type Timeline } from '../kernel/timeline.ts';
import { clockChangesMs } from './cron-daemon.ts';
import { dayMs, hourMs, yearEndMs } from './year-cases.ts';

export interface TimeSpan {
  readonly fromMs: number;
  untilMs: number;
}

export class YearFaults {
  /** The intervals in which no operator was running. */
  readonly outages: TimeSpan[] = [];
  readonly counts = { restarts: 0, freezes: 0 };
  readonly #timeline: Timeline;
  readonly #chance: SeededRandom;
  readonly #start: (actor: Actor) => void;
  readonly #self = new Actor('fate');
  readonly #awake = new Set<Actor>();

  constructor(timeline: Timeline, chance: SeededRandom, start: (actor: Actor) => void) {
    this.#timeline = timeline;
    this.#chance = chance;
    this.#start = start;
  }

  begin(): void {
    const chance = this.#chance;
    for (const name of ['operator-a', 'operator-b']) this.#boot(name);
    const anyTime = Array.from({ length: 12 }, () => chance.between(epochMs, yearEndMs));
    const atChanges = clockChangesMs.filter(() => chance.happens(0.4)).map((ms) => ms - chance.between(0, 2 * hourMs));
    for (const ms of [...anyTime, ...atChanges])
      this.#timeline.at(ms - epochMs, this.#self, 'outage', () => {
        const forMs = chance.between(hourMs, 4 * dayMs);
        for (const actor of this.#awake) this.#killOrFreeze(actor, forMs);
      });
  }

  /** Called before and after each call of an operator. */
  onCall(actor: Actor): void {
    const chance = this.#chance;
    if (this.#awake.has(actor) && chance.happens(0.004))
      this.#killOrFreeze(actor, chance.pick([5_000, 90_000, hourMs, 30 * hourMs]));
  }

  #killOrFreeze(actor: Actor, forMs: number): void {
    const timeline = this.#timeline;
    const nowMs = epochMs + timeline.nowMs;
    // The year ends without faults, so that every pending run can happen.
    if (nowMs + forMs > yearEndMs - 8 * dayMs) return;
    this.#awake.delete(actor);
    if (this.#awake.size === 0) this.outages.push({ fromMs: nowMs, untilMs: Infinity });
    if (this.#chance.happens(0.5)) {
      this.counts.restarts += 1;
      actor.kill();
      timeline.in(forMs, this.#self, 'restart', () => this.#boot(actor.name));
      return;
    }
    this.counts.freezes += 1;
    actor.pause();
    timeline.in(forMs, this.#self, 'thaw', () => {
      timeline.resume(actor);
      this.#woke(actor);
    });
  }

  #boot(name: string): void {
    const actor = new Actor(name);
    this.#woke(actor);
    this.#start(actor);
  }

  #woke(actor: Actor): void {
    const outage = this.outages.at(-1);
    if (outage?.untilMs === Infinity) outage.untilMs = epochMs + this.#timeline.nowMs;
    this.#awake.add(actor);
  }
}
