// A simulated world that tests cost accounting (invariant P38). It has no engine: pods run random tasks, and an
// operator aggregates their attempt events under faults. At the end, the charged costs are compared with what really
// ran.
import { isoOf } from '#core/base/iso-date.ts';
import { dayOf } from '#core/reports/cost/cost-limits.ts';
import { CostStore } from '#io/cost/cost-store.ts';
import { Actor } from '../kernel/actor.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { Faults, type FaultKind } from '../kernel/faults.ts';
import { epochMs, Timeline } from '../kernel/timeline.ts';
import { checkCosts } from '../oracle/cost/check-costs.ts';
import { Findings } from '../oracle/findings.ts';
import { FakeApiServer } from '../servers/fake-api-server.ts';
import { namespace } from '../world-context.ts';
import type { WorldOptions } from '../world.ts';
import { CostObjects } from './cost-objects.ts';
import { CostOperator } from './cost-operator.ts';
import { CostPod } from './cost-pod.ts';
import type { CostContext } from './cost-context.ts';
import { FakeAttemptRedis } from './fake-attempt-redis.ts';

export interface CostWorldOptions extends Pick<WorldOptions, 'seed' | 'only' | 'tell'> {
  /** The kinds of faults to inject. By default, each kind occurs in half of the worlds. */
  readonly kinds?: readonly FaultKind[] | undefined;
}

/** The probability of each fault: per call for the first five, and per second for the others. */
const strengths: readonly (readonly [FaultKind, number])[] = [
  ['RequestLost', 0.03],
  ['AnswerLost', 0.03],
  ['Slow', 0.01],
  ['MessageRepeated', 0.1],
  ['OperatorCrash', 0.005],
  ['RedisOutage', 0.01],
  ['RedisFull', 0.01],
  ['WorkerDiesBeforeResult', 0.01],
  ['PodVanishes', 0.005],
];
const runs = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb'];
/**
 * How long the world runs after the last pod is deleted. By then, even an operator that restarts late has checked all
 * accounts.
 */
const settleMs = 110_000;

export class CostWorld implements CostContext {
  readonly timeline: Timeline;
  readonly faults: Faults;
  readonly chance: SeededRandom;
  readonly api: FakeApiServer;
  readonly redis = new FakeAttemptRedis();
  readonly oracle = { findings: new Findings(), coverage: { counts: new Map<string, number>() } };
  readonly #self = new Actor('fate');
  readonly #objects: CostObjects;
  readonly #pods: readonly CostPod[];
  readonly #costStore = new CostStore({ client: this.redis.client(), prefix: '', namespaceUid: namespace });
  /** The runs that have not ended, each with the time after which it starts no more tasks. */
  readonly #openRuns = new Map<string, number>();
  readonly #errors: unknown[] = [];
  #operator: CostOperator;
  #serial = 0;
  #endsAtMs = Infinity;

  constructor({ seed, only, tell, kinds }: CostWorldOptions) {
    const chance = new SeededRandom(seed, 'costs');
    const timeline = new Timeline({ chance: chance.split('order'), tell });
    const drawn = strengths.filter(([kind]) => kinds?.includes(kind) ?? chance.split(kind).happens(0.5));
    this.chance = chance;
    this.timeline = timeline;
    this.faults = new Faults({ seed, only, strengths: new Map(drawn), nowMs: () => timeline.nowMs });
    const nowText = (): string => isoOf(epochMs + Math.floor(timeline.nowMs / 1_000) * 1_000);
    this.api = new FakeApiServer({ nowText, newUid: () => `uid-${(this.#serial += 1)}` });
    const objects = (this.#objects = new CostObjects(this));
    for (const run of runs) {
      objects.beginRun(run);
      this.#openRuns.set(run, chance.between(20_000, 100_000));
    }
    const liveRuns = (): string[] => runs.filter((run) => timeline.nowMs < (this.#openRuns.get(run) ?? 0));
    const names = ['a', 'b', 'c'].slice(0, chance.between(1, 3));
    this.#pods = names.map((name) => new CostPod(this, { name: `pod-${name}`, objects, liveRuns }));
    this.redis.onField = (key, field) => this.#recordCharge(key, field);
    this.#operator = this.#newOperator();
  }

  /** Runs the world to its end. Throws a `Violation` if an invariant is broken. */
  async run(): Promise<void> {
    const { timeline } = this;
    this.#eachSecond();
    await timeline.run(() => timeline.nowMs >= this.#endsAtMs || this.#errors.length > 0, Infinity);
    if (this.#errors.length > 0) throw this.#errors[0];
    const [pools, kept] = await Promise.all([this.#costStore.pools(dayOf(epochMs)), this.#costStore.runs(runs)]);
    const charged = runs.map((run) => ({ run, kept: kept.get(run), shown: this.#objects.statusOf(run).cost }));
    checkCosts({ pods: this.#pods.map(({ real }) => real), pools, runs: charged }, this.oracle.findings);
  }

  #eachSecond(): void {
    const { timeline, faults } = this;
    for (const pod of this.#pods) pod.injectFaults();
    this.#disturb('RedisOutage', (isOn) => (this.redis.isUp = !isOn));
    this.#disturb('RedisFull', (isOn) => (this.redis.isFull = isOn));
    for (const [run, lastMs] of this.#openRuns) {
      const isBusy = this.#pods.some(({ real }) =>
        real.attempts.some((each) => each.run === run && each.untilMs === Infinity),
      );
      if (isBusy || timeline.nowMs < lastMs) continue;
      this.#openRuns.delete(run);
      this.#objects.endRun(run);
    }
    if (this.#openRuns.size > 0 || this.#pods.some(({ real }) => real.untilMs === Infinity)) {
      timeline.timer(1_000, this.#self, 'a second passes', () => this.#eachSecond());
      return;
    }
    faults.stopInjecting();
    this.#endsAtMs = timeline.nowMs + settleMs;
  }

  #disturb(kind: FaultKind, set: (isOn: boolean) => void): void {
    const key = this.faults.maybeInject(kind, 'redis');
    if (key === undefined) return;
    set(true);
    this.timeline.timer(this.faults.size(key, 100, 25_000), this.#self, `${kind} ends`, () => set(false));
  }

  #newOperator(): CostOperator {
    const operator = new CostOperator(this, {
      name: `operator-${(this.#serial += 1)}`,
      leases: () => this.#pods.flatMap(({ leases }) => leases),
      holds: () => new Map(this.#pods.map(({ real, heldFor }) => [real.pool, heldFor])),
      failed: (error) => this.#errors.push(error),
      witness: () => {
        const key = operator.actor.isDead ? undefined : this.faults.maybeInject('OperatorCrash', 'operator');
        if (key === undefined) return;
        operator.actor.kill();
        const restart = (): void => void (this.#operator = this.#newOperator());
        this.timeline.timer(this.faults.size(key, 100, 30_000), this.#self, 'restarts the operator', restart);
      },
    });
    return operator;
  }

  #recordCharge(key: string, pod: string): void {
    if (key !== this.#costStore.keyOf('pods')) return;
    const { watchesSinceMs, polledAtMs } = this.#operator;
    const charge = { atMs: this.timeline.nowMs, watchesSinceMs, polledAtMs };
    this.#pods.find(({ real }) => real.pool === pod)?.real.charges.push(charge);
  }
}
