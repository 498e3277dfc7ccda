// A simulated world that tests the verdicts on releases. The pools of one queue get releases while tasks fail at random,
// and outages and bad input come and go. The operator's part is the product's: the stored counts, `PoolOutcomes` and
// `ReleaseGuard`. The Deployments and the workers are a model with steps of a quarter second.
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { withAttempts, type TaskProfile } from '#core/tasks/attempts/aggregate/task-profile.ts';
import { PoolOutcomes } from '#operator/observed/releases/pool-outcomes.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { epochMs } from '../kernel/timeline.ts';
import { AppliedRuns } from './applied-runs.ts';
import { ModeledPool, type ModeledPod } from './modeled-pool.ts';
import { endAtMs, firstVersion, minuteMs, oneRelease, randomOutages, wholeHistory } from './release-script.ts';
import type { Change, Outage, Period, ReleaseScript, Version } from './release-script.ts';

export interface ReleaseWorldOptions {
  readonly seed: number;
  /** Whether the seed generates many changes and perhaps a second pool. Otherwise one pool gets one release. */
  readonly isWholeHistory?: boolean;
  /** The error with which that one release fails its first task name. Absent if the release is healthy. */
  readonly bug?: string;
  /** `Random`: one an hour on average. `AtRelease`: one more, which begins as the first new pod starts. */
  readonly outages: 'None' | 'Random' | 'AtRelease';
}

export interface ReleaseWorldResult {
  /** The numbers of the versions without a bug that were released, and of those that any pool undid. */
  readonly healthy: Set<number>;
  readonly healthyUndone: Set<number>;
  /** The versions that a pool restored although their owner had left them for an older one. */
  readonly withdrawnRestored: Set<number>;
  wasUndone: boolean;
  staysUndone: boolean;
  /** The attempts that failed because of a bug. */
  bugFailures: number;
  /** Only a whole history has applied runs. */
  readonly runs?: AppliedRuns['counts'] | undefined;
}

const stepMs = 250;
const randomFailureRate = 0.05;
/** The second pool has a pod from when this many tasks wait, until a minute later. */
const overflowAt = 3;

export class ReleaseWorld {
  readonly #chance: SeededRandom;
  readonly #shape: ReturnType<typeof shapeOf>;
  readonly #script: ReleaseScript;
  readonly #outages: readonly Outage[];
  readonly #pools: readonly ModeledPool[];
  readonly #runs: AppliedRuns | undefined;
  readonly #profiles = new Map<string, TaskProfile>();
  readonly #withdrawn = new Set<number>();
  readonly #result: ReleaseWorldResult = {
    healthy: new Set(),
    healthyUndone: new Set(),
    withdrawnRestored: new Set(),
    wasUndone: false,
    staysUndone: false,
    bugFailures: 0,
  };
  #version = firstVersion;
  #restartedAt: string | undefined;
  #ended: EndedAttempt[] = [];
  #outcomes = new PoolOutcomes();
  #waiting = 0;
  #overflowUntilMs = 0;
  #nowMs = 0;

  constructor({ seed, isWholeHistory = false, bug, outages }: ReleaseWorldOptions) {
    this.#chance = new SeededRandom(seed, 'releases');
    this.#shape = shapeOf(this.#chance.split('shape'));
    const { removesFirst, startMs, replicas } = this.#shape;
    const history = this.#chance.split('history');
    this.#script = isWholeHistory ? wholeHistory(history) : oneRelease(bug);
    const atStartMs = outages === 'AtRelease' ? startMs : undefined;
    this.#outages = outages === 'None' ? [] : randomOutages(this.#chance.split('outages'), atStartMs);
    const steady = new ModeledPool({ name: 'steady', concurrency: 1, removesFirst, startMs });
    const overflow = new ModeledPool({ ...steady.shape, name: 'overflow', concurrency: history.between(1, 2) });
    steady.replicas = replicas;
    this.#pools = isWholeHistory && history.happens(0.5) ? [steady, overflow] : [steady];
    this.#runs = isWholeHistory ? new AppliedRuns(this.#pools, this.#chance.split('runs')) : undefined;
    this.#changeLeader();
  }

  run(): ReleaseWorldResult {
    for (; this.#nowMs < endAtMs; this.#nowMs += stepMs) {
      if (this.#nowMs % 1_000 === 0) this.#advanceSecond();
      for (const pool of this.#pools) pool.rollOut(this.#nowMs);
      this.#work();
    }
    return { ...this.#result, runs: this.#runs?.counts, staysUndone: this.#pools.some(({ isUndone }) => isUndone) };
  }

  #advanceSecond(): void {
    const change = this.#script.changes.get(this.#nowMs);
    if (change !== undefined) this.#change(change);
    this.#runs?.advance(this.#nowMs, change !== undefined);
    this.#operate();
  }

  #change(change: Change): void {
    if (change.kind === 'Restart') this.#restartedAt = new Date(epochMs + this.#nowMs).toISOString();
    else {
      const { number, bug } = change.version;
      if (number < this.#version.number) this.#withdrawn.add(this.#version.number);
      this.#withdrawn.delete(number);
      if (bug === undefined) this.#result.healthy.add(number);
      this.#version = change.version;
    }
    for (const pool of this.#pools) pool.apply(this.#version, this.#restartedAt);
  }

  /** One pass of the aggregator, and the reconciles that the operator would make. The leader changes every half hour. */
  #operate(): void {
    const nowMs = epochMs + this.#nowMs;
    if (this.#chance.happens(1 / 1_800)) this.#changeLeader();
    if (this.#ended.length > 0) this.#aggregate(nowMs);
    if (this.#waiting >= overflowAt) this.#overflowUntilMs = this.#nowMs + minuteMs;
    for (const pool of this.#pools) {
      if (pool.shape.name === 'overflow') pool.replicas = Number(this.#nowMs < this.#overflowUntilMs);
      if (!pool.isDue && this.#nowMs % 30_000 !== 0) continue;
      const others = this.#pools.filter((other) => other !== pool);
      pool.reconcile(others, nowMs);
      if (pool.isUndone) this.#recordUndo(pool);
    }
  }

  #aggregate(nowMs: number): void {
    const byName = Map.groupBy(this.#ended.splice(0), ({ task }) => task);
    // The list of the latest attempts is slow to maintain, and no verdict reads it.
    for (const [task, attempts] of byName)
      this.#profiles.set(task, { ...withAttempts(this.#profiles.get(task), attempts), latest: '[[],[]]' });
    const failed = [...this.#profiles].filter(([task]) => byName.get(task)?.some(({ error }) => error !== undefined));
    this.#outcomes.record('shop', byName, new Map(failed), nowMs);
  }

  #recordUndo({ wanted, template }: ModeledPool): void {
    this.#result.wasUndone = true;
    if (wanted.version.bug === undefined) this.#result.healthyUndone.add(wanted.version.number);
    if (this.#withdrawn.has(template.version.number)) this.#result.withdrawnRestored.add(template.version.number);
  }

  #changeLeader(): void {
    this.#outcomes = new PoolOutcomes();
    this.#outcomes.onChange = (key) => {
      for (const pool of this.#pools) pool.isDue ||= key === `shop/${pool.shape.name}`;
    };
    for (const pool of this.#pools) pool.changeLeader(this.#outcomes, () => epochMs + this.#nowMs);
  }

  #work(): void {
    const arrives = this.#chance.happens(stepMs / this.#shape.arrivalMs);
    if (arrives && !this.#script.idleSpells.some((spell) => this.#isDuring(spell))) this.#waiting += 1;
    for (const pool of this.#pools) pool.collectEnded(epochMs + this.#nowMs, this.#ended);
    if (this.#waiting === 0) return;
    const idle = this.#pools.flatMap((pool) => pool.idlePods(this.#nowMs).map((pod) => [pool, pod] as const));
    for (; this.#waiting > 0 && idle.length > 0; this.#waiting -= 1) {
      const [pool, pod] = idle.splice(this.#chance.between(0, idle.length - 1), 1)[0]!;
      pod.attempt = this.#begin(pool, pod);
    }
  }

  #begin(pool: ModeledPool, { template: { release, version, restartedAt } }: ModeledPod): EndedAttempt {
    // The first task name is the most frequent.
    const task = `task-${Math.floor(this.#chance.next() ** 2 * this.#shape.taskNames)}`;
    const error = this.#errorOf(task, version);
    const beganAtMs = epochMs + this.#nowMs;
    const endedAtMs = beganAtMs + (error === undefined ? this.#shape.taskMs : 1);
    const revision = `${release} ${restartedAt}`;
    const at = { pod: 'pod', pool: pool.shape.name, revision, image: `shop:${version.number}`, release };
    const outcome = { state: error === undefined ? 'Succeeded' : 'Failed', error, untilMs: undefined } as const;
    const wait = { waitedMs: undefined, isWaitEstimated: false };
    return { id: '', task, queue: 'work', retries: 0, beganAtMs, endedAtMs, at, ...wait, ...outcome };
  }

  #errorOf(task: string, { bug }: Version): string | undefined {
    const outage = this.#outages.find((each) => this.#isDuring(each) && (each.task ?? task) === task);
    if (outage !== undefined && this.#chance.happens(outage.share)) return this.#chance.pick(outage.errors);
    if (bug !== undefined && task === 'task-0') {
      this.#result.bugFailures += 1;
      return bug;
    }
    return this.#chance.happens(randomFailureRate) ? 'ValueError()' : undefined;
  }

  #isDuring({ fromMs, untilMs }: Period): boolean {
    return fromMs <= this.#nowMs && this.#nowMs < untilMs;
  }
}

function shapeOf(chance: SeededRandom) {
  const replicas = chance.pick([1, 1, 2, 3, 6]);
  const taskMs = chance.pick([300, 2_000, 30_000]);
  const removesFirst = chance.happens(0.3);
  return {
    replicas,
    taskMs,
    removesFirst,
    /** The mean time between two tasks. It keeps at most half of the pods busy. */
    arrivalMs: Math.max(chance.pick([500, 2_000, 10_000]), (2 * taskMs) / replicas),
    startMs: chance.pick(removesFirst ? [10_000, 120_000] : [3_000, 20_000]),
    taskNames: chance.pick([1, 3, 10]),
  };
}
