// Checks invariant P31 statistically: while several queues of a pool have work, workers serve each in proportion to its
// `weight`. Only the first task that a worker claims in each poll counts.
import { prioritySteps, queueKey } from '#core/celery/queue-key.ts';
import type { WorldContext } from '../../world-context.ts';

/** The tasks that started in a queue while other queues also had work. */
interface QueueStatistics {
  began: number;
  expected: number;
  variance: number;
}

/** The limit below is exceeded by chance with a probability of e to the power of minus this: one in 60 million. */
const certainty = 18;

export class WeightChecker {
  readonly #world: WorldContext;
  readonly #weights: ReadonlyMap<string, number>;
  readonly #statistics: ReadonlyMap<string, QueueStatistics>;
  readonly #areKnown: () => boolean;
  /** The queues from which the worker that polls now may claim its first task. */
  #open: readonly string[] = [];

  /** `areKnown` says whether workers read the current weights of the queues. */
  constructor(world: WorldContext, weights: ReadonlyMap<string, number>, areKnown: () => boolean) {
    this.#world = world;
    this.#weights = weights;
    this.#areKnown = areKnown;
    this.#statistics = new Map([...weights.keys()].map((queue) => [queue, { began: 0, expected: 0, variance: 0 }]));
  }

  /** Called before a worker claims messages. */
  onPoll(): void {
    this.#open = [];
    const { broker } = this.#world.broker.data;
    if (this.#weights.size < 2) return;
    const queues = [...this.#weights.keys()].filter((queue) => broker.traffic.mayStart(queue));
    const open = prioritySteps.map((step) =>
      queues.filter((queue) => broker.front(queueKey(queue, step)) !== undefined),
    );
    const first = open.find(({ length }) => length > 0) ?? [];
    // Suspects run first, in whichever queue they are.
    const allowed = { SuspectsFirst: broker.deaths.areOpen, WeightsUnknown: !this.#areKnown() };
    if (first.length >= 2 && !this.#world.oracle.findings.excuses('P31', allowed)) this.#open = first;
  }

  /** Called for each message that the worker has claimed. */
  onClaimed(queue: string): void {
    const open = this.#open;
    this.#open = [];
    if (open.length < 2) return;
    this.#world.oracle.coverage.add('Weighted queues', 'Taken from');
    const all = open.reduce((sum, each) => sum + this.#weightOf(each), 0);
    for (const each of open) this.#check(each, this.#weightOf(each) / all, each === queue);
  }

  #weightOf(queue: string): number {
    return this.#weights.get(queue) ?? 1;
  }

  #check(queue: string, probability: number, isTaken: boolean): void {
    const statistics = this.#statistics.get(queue)!;
    statistics.began += Number(isTaken);
    statistics.expected += probability;
    statistics.variance += probability * (1 - probability);
    const { began, expected, variance } = statistics;
    // Freedman's inequality holds at all times, however often it is checked.
    const maxDeviation = certainty / 3 + Math.sqrt((certainty / 3) ** 2 + 2 * certainty * variance);
    const why = (): string =>
      `${began} tasks of queue ${queue} began where its weight lets ${expected.toFixed(0)} begin, beside other queues`;
    this.#world.oracle.assert('P31', Math.abs(began - expected) <= maxDeviation, why);
  }
}
