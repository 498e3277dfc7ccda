import { maxDeathsHeader } from '#core/celery/task-message.ts';
import { messageId } from '#io/brokers/message-text.ts';
import type { Surroundings } from '../surroundings.ts';
import { hindering } from './aftermath.ts';

/** How a worker went, as the world knows and nobody else need. */
export type TrueEnd = 'Died' | 'Asked';

interface Past {
  /** Deaths of workers that ran it and no other. */
  alone: number;
  /** Deaths of workers that ran others, too. */
  among: number;
  /** Workers that were asked to go while they ran it. */
  asked: number;
  /** Workers that went after its end, before the broker had heard of that. */
  unheard: number;
  /** Of `alone`: deaths that nobody may have counted. */
  uncounted: number;
  /** The last of `alone`, until a worker has the task again. */
  lastDeath?: { readonly atMs: number; readonly isPodRemoved: () => boolean } | undefined;
  /** Times that the Redis of the queues had lost data when a worker first had the task. */
  readonly lossesBefore: number;
}

/** Faults that may come between a death and its count, or return its message as that of a pod that was asked to go. */
const uncounting = new RegExp(`${hindering.source}|^(WorkerThoughtDead|Message)`);

/** So many workers may die of a task before it is given up. One that is then tried elsewhere may kill one only. */
const mostDeaths = 3;

function textOf({ alone, among, asked }: Past): string {
  return `${alone} workers died that ran it alone, ${among} that ran others, too, ${asked} were asked to go`;
}

function mostDeathsOf(text: string): number {
  return text.includes(`"${maxDeathsHeader}"`) ? 1 : mostDeaths;
}

/**
 * Holds what is given up to P23 and P24: a task fails for good only by workers that died while they ran it and no other,
 * whatever else befell those that had it.
 */
export class DeathJudge {
  readonly #world: Surroundings;
  readonly #pasts = new Map<string, Past>();

  constructor(world: Surroundings) {
    this.#world = world;
  }

  /** A worker is gone, with what it had in hand. */
  ended(texts: readonly string[], end: TrueEnd, isPodRemoved: () => boolean): void {
    for (const text of texts) {
      const past = this.#pastOf(text);
      if (end === 'Asked') past.asked += 1;
      else if (texts.length > 1) past.among += 1;
      else {
        past.alone += 1;
        past.lastDeath = { atMs: this.#world.timeline.nowMs, isPodRemoved };
      }
      if (past.asked >= mostDeaths) this.#world.oracle.coverage.add('Task', 'Cut off by three planned stops');
      if (end === 'Died' && texts.length > 1) this.#world.oracle.coverage.add('Task', 'Died with its neighbours');
    }
  }

  /** A worker is gone that had finished these, and nobody can know that. */
  leftRecorded(texts: readonly string[]): void {
    for (const text of texts) this.#pastOf(text).unheard += 1;
  }

  /** A worker begins with a task, or gives it up without: `isGivenUp`. */
  judge(text: string, isGivenUp: boolean): void {
    if (isGivenUp) this.#world.oracle.coverage.add('Task', 'Given up');
    this.#judgeGivenUp(text, isGivenUp);
    this.#judgeRunAgain(text, isGivenUp);
  }

  #judgeGivenUp(text: string, isGivenUp: boolean): void {
    const past = this.#pastOf(text);
    const { alone, among, asked, unheard } = past;
    const { oracle } = this.#world;
    const most = mostDeathsOf(text);
    const allowed = {
      DeathBeforeAck: unheard > 0 && alone + unheard >= most,
      // What Redis forgot may have been counted, and may be counted again.
      CountsForgotten: oracle.brokerLosses > past.lossesBefore,
    };
    const why = (): string => `${messageId(text)} is given up, though only ${textOf(past)}`;
    const isKept = !isGivenUp || alone >= most;
    if (among > 0) oracle.hold('P23', isKept || alone + among < most, why, allowed);
    if (isGivenUp || asked > 0) oracle.hold('P24', isKept, why, allowed);
  }

  #judgeRunAgain(text: string, isGivenUp: boolean): void {
    const { oracle } = this.#world;
    const past = this.#pastOf(text);
    const { alone, lastDeath } = past;
    if (alone === 0) return;
    // Of a pod that goes while its container waits, nobody may tell how that ended.
    if (lastDeath && (lastDeath.isPodRemoved() || oracle.aftermath.touches(uncounting, lastDeath.atMs)))
      past.uncounted += 1;
    past.lastDeath = undefined;
    const most = mostDeathsOf(text);
    oracle.hold('P23', isGivenUp || alone < most, () => `${messageId(text)} is run again, though ${textOf(past)}`, {
      CountsForgotten: oracle.brokerLosses > past.lossesBefore,
      DeathUncounted: this.#world.swarm.isCelery || (past.uncounted > 0 && alone - past.uncounted < most),
    });
  }

  /** Of one retry of one attempt: each is counted by itself. */
  #pastOf(text: string): Past {
    const key = `${messageId(text)}/${/"retries":\s*(\d+)/.exec(text)?.[1]}`;
    const lossesBefore = this.#world.oracle.brokerLosses;
    const past = this.#pasts.get(key) ?? { alone: 0, among: 0, asked: 0, unheard: 0, uncounted: 0, lossesBefore };
    this.#pasts.set(key, past);
    return past;
  }
}
