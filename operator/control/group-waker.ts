// Throttles the reconciliation of whole groups of objects, such as all Workflows of a namespace, when something that
// they all depend on keeps changing.
import type { Timers } from '#core/base/timers.ts';
import { processTimers } from '#io/process-timers.ts';

/** A group of up to this size is woken for every change. */
const maxUnthrottledGroupSize = 50;
/** By default a larger group has a cooldown of this long per member, so it costs at most 2,000 wakes a second. */
const defaultCooldownPerMemberMs = 0.5;
const maxCooldownMs = 5_000;

/**
 * Wakes a group of objects. The first change wakes the group at once. A large group then has a cooldown, and all
 * changes during the cooldown are coalesced into one wake. This keeps the cost from growing with changes times members.
 */
export class GroupWaker {
  readonly #wake: (group: string) => number;
  readonly #timers: Timers;
  readonly #cooldownPerMemberMs: number;
  readonly #cooldowns = new Map<string, { isWakePending: boolean; readonly stop: () => void }>();

  /** `wake` wakes the current members of a group and returns how many objects it examined. */
  constructor(
    wake: (group: string) => number,
    timers: Timers = processTimers,
    cooldownPerMemberMs = defaultCooldownPerMemberMs,
  ) {
    this.#wake = wake;
    this.#timers = timers;
    this.#cooldownPerMemberMs = cooldownPerMemberMs;
  }

  wake(group: string): void {
    const cooldown = this.#cooldowns.get(group);
    if (cooldown !== undefined) {
      cooldown.isWakePending = true;
      return;
    }
    const members = this.#wake(group);
    if (members <= maxUnthrottledGroupSize) return;
    const stop = this.#timers.after(Math.min(maxCooldownMs, members * this.#cooldownPerMemberMs), () => {
      const isWakePending = this.#cooldowns.get(group)?.isWakePending === true;
      this.#cooldowns.delete(group);
      if (isWakePending) this.wake(group);
    });
    this.#cooldowns.set(group, { isWakePending: false, stop });
  }

  close(): void {
    for (const { stop } of this.#cooldowns.values()) stop();
    this.#cooldowns.clear();
  }
}
