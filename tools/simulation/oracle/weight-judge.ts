import { prioritySteps, queueKey } from '#core/celery/queue-key.ts';
import type { Surroundings } from '../surroundings.ts';

/** Tasks that began in a queue while others had work, too. */
interface Share {
  began: number;
  expected: number;
  variance: number;
}

/** Chance breaks the bound below in one of 60 million cases: e to the power of so much. */
const certainty = 18;

/**
 * Holds workers to P31: while several queues of a pool have work, each is served as often as its weight says. What counts
 * is the first task that a worker takes at each look.
 */
export class WeightJudge {
  readonly #world: Surroundings;
  readonly #weights: ReadonlyMap<string, number>;
  readonly #shares: ReadonlyMap<string, Share>;
  readonly #areKnown: () => boolean;
  /** Queues from which the worker that looks now may take its first task. */
  #open: readonly string[] = [];

  /** `areKnown`: workers read the weights that the queues have. */
  constructor(world: Surroundings, weights: ReadonlyMap<string, number>, areKnown: () => boolean) {
    this.#world = world;
    this.#weights = weights;
    this.#areKnown = areKnown;
    this.#shares = new Map([...weights.keys()].map((queue) => [queue, { began: 0, expected: 0, variance: 0 }]));
  }

  /** A worker is about to take what it finds. */
  looks(): void {
    this.#open = [];
    const { broker } = this.#world.broker.data;
    if (this.#weights.size < 2) return;
    const queues = [...this.#weights.keys()].filter((queue) => broker.traffic.mayStart(queue));
    const open = prioritySteps.map((step) =>
      queues.filter((queue) => broker.front(queueKey(queue, step)) !== undefined),
    );
    const first = open.find(({ length }) => length > 0) ?? [];
    // Who died of a task is found out first, wherever it is.
    const allowed = { SuspectsFirst: broker.deaths.areOpen, WeightsUnknown: !this.#areKnown() };
    if (first.length >= 2 && !this.#world.oracle.findings.excuses('P31', allowed)) this.#open = first;
  }

  /** It took a message; of several this is told for each. */
  claimed(queue: string): void {
    const open = this.#open;
    this.#open = [];
    if (open.length < 2) return;
    this.#world.oracle.coverage.add('Weighted queues', 'Taken from');
    const all = open.reduce((sum, each) => sum + this.#weightOf(each), 0);
    for (const each of open) this.#judge(each, this.#weightOf(each) / all, each === queue);
  }

  #weightOf(queue: string): number {
    return this.#weights.get(queue) ?? 1;
  }

  #judge(queue: string, chance: number, isTaken: boolean): void {
    const share = this.#shares.get(queue)!;
    share.began += Number(isTaken);
    share.expected += chance;
    share.variance += chance * (1 - chance);
    const { began, expected, variance } = share;
    // Freedman's inequality: it holds at every moment, however often one looks.
    const most = certainty / 3 + Math.sqrt((certainty / 3) ** 2 + 2 * certainty * variance);
    const why = (): string =>
      `${began} tasks of queue ${queue} began where its weight lets ${expected.toFixed(0)} begin, beside other queues`;
    this.#world.oracle.hold('P31', Math.abs(began - expected) <= most, why);
  }
}
