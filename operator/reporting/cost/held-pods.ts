// Tracks for which steps of runs each pool holds pods that `startAhead` has started early. Cost accounting charges the
// idle time of such a pod to that run.
import { Listeners } from '#core/base/listeners.ts';
import type { PodHold } from '#core/reports/cost/pod-account.ts';

type HeldFor = Omit<PodHold, 'sinceMs'>;

/** The pool controller sets the holds, and cost accounting subscribes to changes. */
export class HeldPods {
  readonly #nowMs: () => number;
  readonly #holds = new Map<string, readonly PodHold[]>();
  readonly #listeners = new Listeners<[poolKey: string]>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Replaces the holds of a pool. `wanted` has one entry for each pod that the pool now holds for a step. */
  setHolds(poolKey: string, wanted: readonly HeldFor[]): void {
    const before = this.of(poolKey);
    if (wanted.length === before.length && wanted.every((each, at) => isSameStep(each, before[at]))) return;
    const holds = wanted.map(({ run, step, task }) => {
      const sinceMs = before.find((known) => isSameStep({ run, step, task }, known))?.sinceMs ?? this.#nowMs();
      return { run, step, task, sinceMs };
    });
    if (holds.length === 0) this.#holds.delete(poolKey);
    else this.#holds.set(poolKey, holds);
    this.#listeners.notify(poolKey);
  }

  of(poolKey: string): readonly PodHold[] {
    return this.#holds.get(poolKey) ?? [];
  }

  subscribe(listener: (poolKey: string) => void): () => void {
    return this.#listeners.add(listener);
  }
}

function isSameStep(one: HeldFor, other: HeldFor | undefined): boolean {
  return one.run === other?.run && one.step === other.step;
}
