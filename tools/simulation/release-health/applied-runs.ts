// The applied runs in a world of `release-world.ts`, with the default of `waitForRelease` and the product's decisions.
// A run is a chain. Each of its steps takes a second on any pod that takes tasks, and does not occupy it.
import { releasesBefore } from '#core/pools/releases/release-history.ts';
import type { PoolReleases } from '#core/pools/releases/older-pods.ts';
import { judgeReleases, withNewReleases } from '#core/pools/releases/release-wait.ts';
import type { AwaitedRelease } from '#core/resources/workflow/releases.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { epochMs } from '../kernel/timeline.ts';
import type { ModeledPod, ModeledPool } from './modeled-pool.ts';

interface Run {
  /** The version that the owner had asked for when the run arrived. */
  readonly version: number;
  /** The pods that the owner had asked to replace by then. */
  readonly replaced: readonly ModeledPod[];
  readonly arrivedAfterUndo: boolean;
  awaited: readonly AwaitedRelease[];
  isStarted: boolean;
  stepsLeft: number;
  usedOlderCode: boolean;
}

export class AppliedRuns {
  /** `succeededOnOlderCode` leaves out the runs that arrived after an undo and say so. */
  readonly counts = { succeeded: 0, failed: 0, succeededOnOlderCode: 0 };
  readonly #pools: readonly ModeledPool[];
  readonly #chance: SeededRandom;
  #runs: Run[] = [];

  constructor(pools: readonly ModeledPool[], chance: SeededRandom) {
    this.#pools = pools;
    this.#chance = chance;
  }

  /** Call it each second, before the pools are reconciled. A run arrives with each change, and now and then. */
  advance(nowMs: number, hasChange: boolean): void {
    if (hasChange || this.#chance.happens(1 / 900)) this.#arrive();
    if (this.#runs.length === 0) return;
    const facts = this.#pools.map((pool) => releasesOf(pool, nowMs));
    this.#runs = this.#runs.filter((run) => this.#advance(run, facts, nowMs));
  }

  #arrive(): void {
    this.#runs.push({
      version: this.#pools[0]!.wanted.version.number,
      replaced: this.#pools.flatMap(({ pods, wanted }) => pods.filter(({ template }) => template !== wanted)),
      arrivedAfterUndo: this.#pools.some(({ isUndone }) => isUndone),
      awaited: [],
      isStarted: false,
      stepsLeft: this.#chance.pick([1, 10, 120]),
      usedOlderCode: false,
    });
  }

  /** Returns whether the run goes on. A step that is queued runs before the operator looks again. */
  #advance(run: Run, facts: readonly PoolReleases[], nowMs: number): boolean {
    const context = { policy: 'OrFail', nowMs: epochMs + nowMs } as const;
    if (run.isStarted) this.#runStep(run, nowMs);
    else run.awaited = withNewReleases(run.awaited, facts, context);
    const verdict = judgeReleases(run.awaited, (name) => facts.find(({ pool }) => pool === name), context);
    run.awaited = verdict.awaited;
    run.isStarted ||= verdict.wait === undefined;
    if (run.stepsLeft === 0) {
      const isAnnounced = run.arrivedAfterUndo && run.awaited.some(({ undone }) => undone !== undefined);
      this.counts[run.usedOlderCode && !isAnnounced ? 'succeededOnOlderCode' : 'succeeded'] += 1;
    } else if (verdict.failure !== undefined) this.counts.failed += 1;
    return run.stepsLeft > 0 && verdict.failure === undefined;
  }

  #runStep(run: Run, nowMs: number): void {
    const pods = this.#pools.flatMap((pool) => pool.pods.filter((pod) => !pod.isStopping && pod.readyAtMs <= nowMs));
    if (pods.length === 0) return;
    const pod = this.#chance.pick(pods);
    const isWantedAgain = this.#pools.some(({ wanted }) => wanted === pod.template);
    run.usedOlderCode ||= pod.template.version.number < run.version || (run.replaced.includes(pod) && !isWantedAgain);
    run.stepsLeft -= 1;
  }
}

/** What `operator/observed/releases/pool-releases.ts` reads from the cluster. */
function releasesOf({ shape, object, wanted, template, pods }: ModeledPool, nowMs: number): PoolReleases {
  const health = object.status?.releaseHealth;
  const { release = '', verdict, previous, restartedAt } = { ...health };
  const isUndone = release === wanted.release && verdict === 'Undone' && restartedAt === wanted.restartedAt;
  return {
    pool: shape.name,
    wanted: wanted.release,
    applied: release,
    template: template.release,
    restored: isUndone ? previous?.release : undefined,
    earlier: releasesBefore(health, wanted.release),
    restart: wanted.restartedAt,
    pods: pods.flatMap(({ template: { release: id, restartedAt: restart }, isStopping, readyAtMs }) =>
      isStopping ? [] : { release: id, restart, isReady: readyAtMs <= nowMs },
    ),
    mayRestore: false,
    isOverdue: false,
  };
}
