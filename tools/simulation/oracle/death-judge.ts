// Checks invariants P23 and P24: a task fails as `PoisonMessage` only after enough workers have died while running it
// alone. Deaths among other tasks and planned stops must not count.
import { maxDeathsHeader } from '#core/celery/task-message.ts';
import { messageId } from '#io/brokers/message-text.ts';
import type { Surroundings } from '../surroundings.ts';
import { hindering } from './aftermath.ts';

/** Why a worker really exited. The simulation knows that, but the product may not. */
export type TrueEnd = 'Died' | 'Asked';

interface Past {
  /** The number of workers that died while running only this task. */
  alone: number;
  /** The number that died while also running other tasks. */
  among: number;
  /** The number that were asked to stop while running it. */
  asked: number;
  /** The number that exited after the task had ended, but before its acknowledgement reached the broker. */
  unheard: number;
  /** How many of the deaths in `alone` may not have been counted. */
  uncounted: number;
  /** The latest death in `alone`, until a worker has the task again. */
  lastDeath?: { readonly atMs: number; readonly isPodRemoved: () => boolean } | undefined;
  /** How often the broker had lost data when a worker first had the task. */
  readonly lossesBefore: number;
}

/** Faults that may prevent a death from being counted, or requeue its message as if the pod had been asked to stop. */
const uncounting = new RegExp(`${hindering.source}|^(WorkerThoughtDead|Message)`);

/**
 * The number of workers that a task may kill before it fails as poison. One that is then retried elsewhere may kill
 * only one.
 */
const maxDeaths = 3;

function textOf({ alone, among, asked }: Past): string {
  return `${alone} workers died that ran it alone, ${among} that ran others, too, ${asked} were asked to go`;
}

function maxDeathsOf(text: string): number {
  return text.includes(`"${maxDeathsHeader}"`) ? 1 : maxDeaths;
}

export class DeathJudge {
  readonly #world: Surroundings;
  readonly #pasts = new Map<string, Past>();

  constructor(world: Surroundings) {
    this.#world = world;
  }

  /** Called when a worker has exited, with the messages of its unfinished tasks. */
  ended(texts: readonly string[], end: TrueEnd, isPodRemoved: () => boolean): void {
    for (const text of texts) {
      const past = this.#pastOf(text);
      if (end === 'Asked') past.asked += 1;
      else if (texts.length > 1) past.among += 1;
      else {
        past.alone += 1;
        past.lastDeath = { atMs: this.#world.timeline.nowMs, isPodRemoved };
      }
      if (past.asked >= maxDeaths) this.#world.oracle.coverage.add('Task', 'Cut off by three planned stops');
      if (end === 'Died' && texts.length > 1) this.#world.oracle.coverage.add('Task', 'Died with its neighbours');
    }
  }

  /** Called when a worker has exited that had finished these tasks without acknowledging them. */
  leftRecorded(texts: readonly string[]): void {
    for (const text of texts) this.#pastOf(text).unheard += 1;
  }

  /** Called when a worker starts a task, or fails it as poison without running it. */
  judge(text: string, isPoison: boolean): void {
    if (isPoison) this.#world.oracle.coverage.add('Task', 'Given up');
    this.#checkPoison(text, isPoison);
    this.#judgeRunAgain(text, isPoison);
  }

  #checkPoison(text: string, isPoison: boolean): void {
    const past = this.#pastOf(text);
    const { alone, among, asked, unheard } = past;
    const { oracle } = this.#world;
    const max = maxDeathsOf(text);
    const allowed = {
      DeathBeforeAck: unheard > 0 && alone + unheard >= max,
      // A death that Redis lost may have been counted, and may be counted again.
      CountsForgotten: oracle.brokerLosses > past.lossesBefore,
    };
    const why = (): string => `${messageId(text)} is given up, though only ${textOf(past)}`;
    const isKept = !isPoison || alone >= max;
    if (among > 0) oracle.hold('P23', isKept || alone + among < max, why, allowed);
    if (isPoison || asked > 0) oracle.hold('P24', isKept, why, allowed);
  }

  #judgeRunAgain(text: string, isPoison: boolean): void {
    const { oracle } = this.#world;
    const past = this.#pastOf(text);
    const { alone, lastDeath } = past;
    if (alone === 0) return;
    // If a pod is deleted while its container waits to restart, nobody may report how that container ended.
    if (lastDeath && (lastDeath.isPodRemoved() || oracle.aftermath.touches(uncounting, lastDeath.atMs)))
      past.uncounted += 1;
    past.lastDeath = undefined;
    const max = maxDeathsOf(text);
    oracle.hold('P23', isPoison || alone < max, () => `${messageId(text)} is run again, though ${textOf(past)}`, {
      CountsForgotten: oracle.brokerLosses > past.lossesBefore,
      DeathUncounted: this.#world.swarm.isCelery || (past.uncounted > 0 && alone - past.uncounted < max),
    });
  }

  /** Each retry of each attempt has its own history. */
  #pastOf(text: string): Past {
    const key = `${messageId(text)}/${/"retries":\s*(\d+)/.exec(text)?.[1]}`;
    const lossesBefore = this.#world.oracle.brokerLosses;
    const past = this.#pasts.get(key) ?? { alone: 0, among: 0, asked: 0, unheard: 0, uncounted: 0, lossesBefore };
    this.#pasts.set(key, past);
    return past;
  }
}
