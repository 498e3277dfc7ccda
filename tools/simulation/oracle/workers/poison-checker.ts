// Checks invariants P23 and P24: a task fails as `PoisonMessage` only after enough workers have died while running it
// alone. Deaths among other tasks and planned stops must not count.
import { maxDeathsHeader } from '#core/celery/task-message.ts';
import { messageId } from '#io/brokers/message-text.ts';
import type { WorldContext } from '../../world-context.ts';
import { operatorAffectingFaults } from '../aftermath.ts';

/** Why a worker really exited. The simulation knows that, but the product may not. */
export type WorkerExitCause = 'Died' | 'Asked';

interface DeathHistory {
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
const countLosingFaults = new RegExp(`${operatorAffectingFaults.source}|^(WorkerThoughtDead|Message)`);

/**
 * The number of workers that a task may kill before it fails as poison. One that is then retried elsewhere may kill
 * only one.
 */
const maxDeaths = 3;

function textOf({ alone, among, asked }: DeathHistory): string {
  return `${alone} workers died that ran it alone, ${among} that ran others, too, ${asked} were asked to go`;
}

function maxDeathsOf(text: string): number {
  return text.includes(`"${maxDeathsHeader}"`) ? 1 : maxDeaths;
}

export class PoisonChecker {
  readonly #world: WorldContext;
  readonly #histories = new Map<string, DeathHistory>();

  constructor(world: WorldContext) {
    this.#world = world;
  }

  /** Called when a worker has exited, with the messages of its unfinished tasks. */
  ended(texts: readonly string[], end: WorkerExitCause, isPodRemoved: () => boolean): void {
    for (const text of texts) {
      const history = this.#historyOf(text);
      if (end === 'Asked') history.asked += 1;
      else if (texts.length > 1) history.among += 1;
      else {
        history.alone += 1;
        history.lastDeath = { atMs: this.#world.timeline.nowMs, isPodRemoved };
      }
      if (history.asked >= maxDeaths) this.#world.oracle.coverage.add('Task', 'Cut off by three planned stops');
      if (end === 'Died' && texts.length > 1) this.#world.oracle.coverage.add('Task', 'Died with its neighbours');
    }
  }

  /** Called when a worker has exited that had finished these tasks without acknowledging them. */
  endedBeforeAck(texts: readonly string[]): void {
    for (const text of texts) this.#historyOf(text).unheard += 1;
  }

  /** Called when a worker starts a task, or fails it as poison without running it. */
  check(text: string, isPoison: boolean): void {
    if (isPoison) this.#world.oracle.coverage.add('Task', 'Given up');
    this.#checkPoison(text, isPoison);
    this.#checkRunAgain(text, isPoison);
  }

  #checkPoison(text: string, isPoison: boolean): void {
    const history = this.#historyOf(text);
    const { alone, among, asked, unheard } = history;
    const { oracle } = this.#world;
    const max = maxDeathsOf(text);
    const allowed = {
      DeathBeforeAck: unheard > 0 && alone + unheard >= max,
      // A death that Redis lost may have been counted, and may be counted again.
      CountsForgotten: oracle.brokerLosses > history.lossesBefore,
    };
    const why = (): string => `${messageId(text)} is given up, though only ${textOf(history)}`;
    const isJustified = !isPoison || alone >= max;
    if (among > 0) oracle.assert('P23', isJustified || alone + among < max, why, allowed);
    if (isPoison || asked > 0) oracle.assert('P24', isJustified, why, allowed);
  }

  #checkRunAgain(text: string, isPoison: boolean): void {
    const { oracle } = this.#world;
    const history = this.#historyOf(text);
    const { alone, lastDeath } = history;
    if (alone === 0) return;
    // If a pod is deleted while its container waits to restart, nobody may report how that container ended.
    if (lastDeath && (lastDeath.isPodRemoved() || oracle.aftermath.overlaps(countLosingFaults, lastDeath.atMs)))
      history.uncounted += 1;
    history.lastDeath = undefined;
    const max = maxDeathsOf(text);
    oracle.assert('P23', isPoison || alone < max, () => `${messageId(text)} is run again, though ${textOf(history)}`, {
      CountsForgotten: oracle.brokerLosses > history.lossesBefore,
      DeathUncounted: this.#world.swarm.isCelery || (history.uncounted > 0 && alone - history.uncounted < max),
    });
  }

  /** Each retry of each attempt has its own history. */
  #historyOf(text: string): DeathHistory {
    const key = `${messageId(text)}/${/"retries":\s*(\d+)/.exec(text)?.[1]}`;
    const lossesBefore = this.#world.oracle.brokerLosses;
    const history = this.#histories.get(key) ?? {
      alone: 0,
      among: 0,
      asked: 0,
      unheard: 0,
      uncounted: 0,
      lossesBefore,
    };
    this.#histories.set(key, history);
    return history;
  }
}
