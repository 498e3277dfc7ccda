// Enforces the traffic rules of queues (pause, `maxInFlight`, rate limit and weight) for the in-memory broker, as
// `queue-rules.lua` does in Redis.
import { defined } from '#core/base/defined.ts';
import {
  nextStartAfter,
  startsWithin,
  storedRulesText,
  storedThrottleText,
  type TrafficRules,
} from '#core/queues/traffic/traffic-rules.ts';
import { weightedShuffle } from '#core/queues/traffic/weighted-order.ts';
import type { StoredRules } from '../broker-depths.ts';

/** Stores the rules of each queue, and when its rate limit allows the next start. */
export class MemoryTraffic {
  readonly #nowMs: () => number;
  readonly #inFlightOf: (queue: string) => number;
  readonly #rules = new Map<string, TrafficRules>();
  readonly #nextAtMs = new Map<string, number>();

  constructor(nowMs: () => number, inFlightOf: (queue: string) => number) {
    this.#nowMs = nowMs;
    this.#inFlightOf = inFlightOf;
  }

  get hasRules(): boolean {
    return this.#rules.size > 0;
  }

  rulesOf(queue: string): TrafficRules | undefined {
    return this.#rules.get(queue);
  }

  setRules(rules: ReadonlyMap<string, TrafficRules | undefined>): void {
    for (const [queue, each] of rules) {
      if (each === undefined) this.#rules.delete(queue);
      else this.#rules.set(queue, each);
    }
  }

  /** The rules in the form in which a reading of the depths reports them. */
  stored(): ReadonlyMap<string, StoredRules> {
    const nowMs = this.#nowMs();
    const nextInMs = (queue: string): number => Math.max(0, Math.ceil((this.#nextAtMs.get(queue) ?? 0) - nowMs));
    return new Map(
      [...this.#rules].map(([queue, each]) => [
        queue,
        {
          text: storedRulesText(each) ?? '',
          nextInMs: nextInMs(queue),
          ...defined({ keptFailures: each.keptFailures, throttle: storedThrottleText(each) }),
        },
      ]),
    );
  }

  /**
   * The order in which a worker searches these queues now. It is a weighted random order if one of them has a weight.
   */
  inOrder(queues: readonly string[], draw: () => number): readonly string[] {
    const weightOf = (queue: string): number => this.#rules.get(queue)?.weight ?? 1;
    return queues.some((queue) => weightOf(queue) !== 1) ? weightedShuffle(queues, weightOf, draw) : queues;
  }

  keepsFailures(queue: string): boolean {
    return this.#rules.get(queue)?.keptFailures !== undefined;
  }

  mayStart(queue: string): boolean {
    const rules = this.#rules.get(queue);
    if (rules === undefined) return true;
    const traffic = { inFlight: this.#inFlightOf(queue), nextAtMs: this.#nextAtMs.get(queue) ?? 0 };
    return startsWithin(rules, traffic, this.#nowMs()) > 0;
  }

  recordStart(queue: string): void {
    const { everyMs = 0 } = this.#rules.get(queue) ?? {};
    if (everyMs === 0) return;
    const nextAtMs = this.#nextAtMs.get(queue) ?? 0;
    this.#nextAtMs.set(queue, nextStartAfter(everyMs, { nextAtMs }, this.#nowMs(), 1));
  }
}
