// A simulated world that tests the verdicts on releases. One pool gets a release while tasks fail at random, and
// outages and bad input come and go. The operator's part is the product's: the stored counts, `PoolOutcomes` and
// `ReleaseGuard`. The Deployment and the workers are a model with steps of a quarter second.
import type { EndedAttempt } from '#core/attempts/aggregate/recorded-attempt.ts';
import { withAttempts, type TaskProfile } from '#core/attempts/aggregate/task-profile.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { ReleaseGuard } from '#operator/controllers/worker-pool/release-guard.ts';
import { PoolOutcomes } from '#operator/observed/releases/pool-outcomes.ts';
import { templateHashOf } from '#operator/observed/releases/release.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { epochMs } from '../kernel/timeline.ts';

export interface ReleaseWorldOptions {
  readonly seed: number;
  /** The error with which the release fails its first task name. Absent if the release is healthy. */
  readonly bug?: string;
  /** `Random`: one an hour on average. `AtRelease`: one more, which begins as the first new pod starts. */
  readonly outages: 'None' | 'Random' | 'AtRelease';
}

export interface ReleaseWorldResult {
  readonly wasUndone: boolean;
  readonly staysUndone: boolean;
  /** The attempts that failed because of the bug. */
  readonly bugFailures: number;
}

interface Pod {
  readonly release: string;
  readonly readyAtMs: number;
  isStopping: boolean;
  attempt?: EndedAttempt | undefined;
}

/** An outage, or a period of bad input. It fails this share of all tasks, or of those of one name. */
interface Outage {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly share: number;
  readonly task: string | undefined;
  readonly errors: readonly string[];
}

const [stepMs, minuteMs] = [250, 60_000];
const releaseAtMs = 10 * minuteMs;
/** Outages begin until here. The rest of the time is enough for the last to end, and for a second try. */
const lastOutageAtMs = 70 * minuteMs;
const endAtMs = 110 * minuteMs;
const randomFailureRate = 0.05;
const key = 'shop/shop';

export class ReleaseWorld {
  readonly #options: ReleaseWorldOptions;
  readonly #chance: SeededRandom;
  readonly #shape: ReturnType<typeof shapeOf>;
  readonly #outages: readonly Outage[];
  readonly #profiles = new Map<string, TaskProfile>();
  #pool = poolOf('shop:1');
  #pods: Pod[] = [];
  #ended: EndedAttempt[] = [];
  #outcomes = new PoolOutcomes();
  #guard = this.#newLeader();
  #target = '';
  #waiting = 0;
  #nowMs = 0;
  #wasUndone = false;
  #bugFailures = 0;

  constructor(options: ReleaseWorldOptions) {
    this.#options = options;
    this.#chance = new SeededRandom(options.seed, 'releases');
    this.#shape = shapeOf(this.#chance.split('shape'));
    this.#outages = outagesOf(this.#chance.split('outages'), options.outages, this.#shape.startMs);
  }

  run(): ReleaseWorldResult {
    for (; this.#nowMs < endAtMs; this.#nowMs += stepMs) {
      if (this.#nowMs === releaseAtMs) this.#pool = { ...poolOf('shop:2'), status: { ...this.#pool.status } };
      if (this.#nowMs % 1_000 === 0) this.#operate();
      this.#rollOut();
      this.#work();
    }
    const staysUndone = this.#guard.releaseToRestore !== undefined;
    return { wasUndone: this.#wasUndone, staysUndone, bugFailures: this.#bugFailures };
  }

  /** One pass of the aggregator, and a reconcile if the operator would make one. The leader changes every half hour. */
  #operate(): void {
    const nowMs = epochMs + this.#nowMs;
    let isDue = this.#nowMs % 30_000 === 0;
    if (this.#chance.happens(1 / 1_800)) [this.#guard, isDue] = [this.#newLeader(), true];
    this.#outcomes.onChange = () => void (isDue = true);
    const byName = Map.groupBy(this.#ended.splice(0), ({ task }) => task);
    // The list of the latest attempts is slow to maintain, and no verdict reads it.
    for (const [task, attempts] of byName)
      this.#profiles.set(task, { ...withAttempts(this.#profiles.get(task), attempts), latest: '[[],[]]' });
    this.#outcomes.record('shop', byName, this.#profiles, nowMs);
    if (!isDue) return;
    const facts = { image: this.#pool.spec.image ?? '', restartedAt: undefined, restoreProblem: undefined };
    this.#guard.judge(this.#pool, facts, nowMs);
    this.#pool = { ...this.#pool, status: this.#guard.status };
    this.#target = this.#guard.releaseToRestore ?? templateHashOf(this.#pool.spec);
    this.#wasUndone ||= this.#guard.releaseToRestore !== undefined;
  }

  #newLeader(): ReleaseGuard {
    this.#outcomes = new PoolOutcomes();
    const events = { recordEvent: () => undefined } as never;
    return new ReleaseGuard({ events, nowMs: () => epochMs + this.#nowMs, poolOutcomes: this.#outcomes });
  }

  /** Replaces one pod at a time. An undo stops all pods of the release at once. */
  #rollOut(): void {
    const { replicas, removesFirst, startMs } = this.#shape;
    this.#pods = this.#pods.filter(({ isStopping, attempt }) => !isStopping || attempt !== undefined);
    const live = this.#pods.filter(({ isStopping }) => !isStopping);
    const ready = live.filter(({ readyAtMs }) => readyAtMs <= this.#nowMs).length;
    const others = live.filter(({ release }) => release !== this.#target);
    const spare = this.#guard.releaseToRestore === undefined ? ready - replicas + Number(removesFirst) : Infinity;
    for (const [at, pod] of others.entries()) pod.isStopping = at < spare || pod.readyAtMs > this.#nowMs;
    const hasRoom = removesFirst ? this.#pods.length < replicas : live.length <= replicas;
    if (hasRoom && live.length - others.length < replicas)
      this.#pods.push({ release: this.#target, readyAtMs: this.#nowMs + startMs, isStopping: false });
  }

  #work(): void {
    if (this.#chance.happens(stepMs / this.#shape.arrivalMs)) this.#waiting += 1;
    for (const pod of this.#pods) {
      if (pod.attempt === undefined || pod.attempt.endedAtMs > epochMs + this.#nowMs) continue;
      this.#ended.push(pod.attempt);
      pod.attempt = undefined;
    }
    if (this.#waiting === 0) return;
    const idle = this.#pods.filter((pod) => !pod.attempt && !pod.isStopping && pod.readyAtMs <= this.#nowMs);
    for (; this.#waiting > 0 && idle.length > 0; this.#waiting -= 1) {
      const [pod] = idle.splice(this.#chance.between(0, idle.length - 1), 1) as [Pod];
      pod.attempt = this.#begin(pod);
    }
  }

  #begin({ release }: Pod): EndedAttempt {
    // The first task name is the most frequent.
    const task = `task-${Math.floor(this.#chance.next() ** 2 * this.#shape.taskNames)}`;
    const error = this.#errorOf(task, release);
    const beganAtMs = epochMs + this.#nowMs;
    const endedAtMs = beganAtMs + (error === undefined ? this.#shape.taskMs : 1);
    const at = { pod: 'pod', pool: 'shop', revision: release, image: 'shop', release };
    const outcome = { state: error === undefined ? 'Succeeded' : 'Failed', error, untilMs: undefined } as const;
    const wait = { waitedMs: undefined, isWaitEstimated: false };
    return { id: '', task, queue: 'work', retries: 0, beganAtMs, endedAtMs, at, ...wait, ...outcome };
  }

  #errorOf(task: string, release: string): string | undefined {
    const [{ bug }, nowMs] = [this.#options, this.#nowMs];
    const outage = this.#outages.find(
      (each) => each.fromMs <= nowMs && nowMs < each.untilMs && (each.task ?? task) === task,
    );
    if (outage !== undefined && this.#chance.happens(outage.share)) return this.#chance.pick(outage.errors);
    if (bug !== undefined && task === 'task-0' && release !== firstRelease) {
      this.#bugFailures += 1;
      return bug;
    }
    return this.#chance.happens(randomFailureRate) ? 'ValueError()' : undefined;
  }
}

function poolOf(image: string): WorkerPool {
  const [namespace, name] = key.split('/');
  return { metadata: { namespace, name }, spec: { image, undoFailingRelease: true } } as WorkerPool;
}

const firstRelease = templateHashOf(poolOf('shop:1').spec);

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

function outagesOf(chance: SeededRandom, kind: ReleaseWorldOptions['outages'], startMs: number): readonly Outage[] {
  if (kind === 'None') return [];
  const starts = kind === 'AtRelease' ? [releaseAtMs + startMs] : [];
  for (let atMs = 0; atMs < lastOutageAtMs; atMs += 1_000) if (chance.happens(1 / 3_600)) starts.push(atMs);
  return starts.map((fromMs) => {
    const isInput = chance.happens(0.3);
    return {
      fromMs,
      // From five seconds to ten minutes, evenly on a logarithmic scale.
      untilMs: fromMs + 5_000 * 120 ** chance.next(),
      share: chance.pick([1, 1, 0.7]),
      task: isInput ? 'task-0' : undefined,
      errors: isInput ? ['KeyError()'] : ['ConnectionError()', 'TimeoutError()'].slice(0, chance.between(1, 2)),
    };
  });
}
