import { Actor } from '../kernel/actor.ts';
import type { Surroundings } from '../surroundings.ts';

export interface UnreadOptions {
  readonly lastReadAtMs: () => number;
  /** The numbers that stand in statuses now; empty where none is shown. */
  readonly shown: () => string;
}

const checkIntervalMs = 5_000;
/** A poll, an answer that never comes, and a status that waits its turn. */
const unreadMs = 20_000;

/** With these a status may be late for reasons of its own. */
const delaying = /^(RequestLost|AnswerLost|Slow|Api(Conflict|Fails|Throttles|Outage)|Watch)/;

/** P14 while nothing happens: numbers that nobody can read any more go from the statuses, where one operator leads in peace. */
export class UnreadJudge {
  readonly #world: Surroundings;
  readonly #options: UnreadOptions;
  readonly #actor = new Actor('judge');
  #leader = '';
  #sinceMs = 0;

  constructor(world: Surroundings, options: UnreadOptions) {
    this.#world = world;
    this.#options = options;
  }

  /** Has a look now and then, to the end of the world. */
  begin(): void {
    this.#world.timeline.timer(checkIntervalMs, this.#actor, 'judge looks', () => {
      this.#look();
      this.begin();
    });
  }

  #look(): void {
    const { timeline, operators, oracle } = this.#world;
    const { nowMs } = timeline;
    const leading = operators.filter(({ isLeading, actor }) => isLeading && actor.state === 'Alive');
    const leader = leading.length === 1 ? leading[0]!.actor.name : '';
    if (leader !== this.#leader) this.#sinceMs = nowMs;
    this.#leader = leader;
    const unread = nowMs - Math.max(this.#sinceMs, this.#options.lastReadAtMs());
    if (leader === '' || unread < unreadMs) return;
    const shown = this.#options.shown();
    const why = (): string => `${shown} stands in a status, and nobody has read it for ${unread} ms`;
    oracle.hold('P14', shown === '', why, { LateAfterFault: oracle.aftermath.lasts(delaying) });
  }
}
