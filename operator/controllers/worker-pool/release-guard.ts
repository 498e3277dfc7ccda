// Maintains `status.releaseHealth` and `status.recentFailures` of one WorkerPool, and tells its rollout which release to
// restore. `core/pools/releases/` makes the decisions.
import { defined } from '#core/base/defined.ts';
import { isSameJson } from '#core/base/same-json.ts';
import { healthOfRelease, judgeRelease, type ReleaseFacts } from '#core/pools/releases/judge-release.ts';
import { RecentOutcomes } from '#core/pools/releases/recent-outcomes.ts';
import { ReleaseEvidence } from '#core/pools/releases/release-evidence.ts';
import type { NamedHealth } from '#core/pools/releases/shared-evidence.ts';
import { statusTextOf } from '#core/pools/releases/task-outcome.ts';
import type { WorkerPoolEventReason } from '#core/resources/reasons.ts';
import { failureLimits } from '#core/resources/worker-pool/release-health.ts';
import type { FailedTask, RecentFailures, ReleaseHealth } from '#core/resources/worker-pool/release-health.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { describeFailingRelease, describeResumedRelease } from '#core/reports/why/pools/failing-tasks.ts';
import { describeUndoneRelease } from '#core/reports/why/pools/failing-tasks.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { keyOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import type { PoolProblem } from '../../conditions/pool-ready-facts.ts';
import type { TaskOutcomes } from '../../observed/releases/pool-outcomes.ts';
import { templateHashOf } from '../../observed/releases/release.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/** What is shown expires, and a second try becomes due, without any event. */
const recheckMs = 30_000;

type Deps = Pick<ControllerDeps, 'events' | 'nowMs' | 'poolOutcomes'>;

export interface GuardedPool extends Pick<ReleaseFacts, 'restartedAt' | 'restoreProblem'> {
  readonly image: string;
  /** The other pools on its queues. */
  readonly siblings?: readonly NamedHealth[];
  /** The ConfigMaps and Secrets of the release, if the Deployment has its template. */
  readonly sources?: readonly string[] | undefined;
  /** How often the release's pods that are in a crash loop for lack of memory have died. */
  readonly memoryKills?: number;
}

export interface FailureStatus {
  readonly releaseHealth?: ReleaseHealth;
  readonly recentFailures?: RecentFailures;
}

interface Tracked {
  readonly evidence: ReleaseEvidence;
  readonly recent: RecentOutcomes;
  health: ReleaseHealth;
  /** What `health` was decided from. */
  failed?: readonly FailedTask[];
  recentFailures?: RecentFailures | undefined;
}

/** A new leader continues from status. */
export class ReleaseGuard {
  readonly #deps: Deps;
  #tracked: Tracked | undefined;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** The id of the release whose template the Deployment must have instead of the spec's. */
  get releaseToRestore(): string | undefined {
    const { verdict, previous } = { ...this.#tracked?.health };
    return verdict === 'Undone' ? previous?.release : undefined;
  }

  /** Whether the pods of the release complete some tasks. */
  get isPartlyWorking(): boolean {
    return this.#tracked?.health.workingSince !== undefined;
  }

  get status(): FailureStatus {
    return defined({ releaseHealth: this.#tracked?.health, recentFailures: this.#tracked?.recentFailures });
  }

  recheckAtMs(nowMs: number): number | undefined {
    return (this.#tracked?.health.verdict ?? this.#tracked?.recentFailures) && nowMs + recheckMs;
  }

  /** Call it in each reconcile, before the Deployment is applied. */
  judge(pool: WorkerPool, seen: GuardedPool, nowMs: number): void {
    const { siblings = [], memoryKills = 0, restartedAt, restoreProblem } = seen;
    const current = { release: templateHashOf(pool.spec), image: seen.image.slice(0, failureLimits.imageCharacters) };
    const sources = seen.sources?.slice(0, failureLimits.sources).map(statusTextOf);
    const tracked = (this.#tracked ??= this.#track(pool, current));
    const { evidence, recent } = tracked;
    const poolsWith = (health: ReleaseHealth) => ({ own: { pool: pool.metadata.name, health }, siblings });
    const known = healthOfRelease(tracked.health, { ...current, ...defined({ sources }) });
    evidence.follow(poolsWith(known));
    evidence.setMemoryKills(memoryKills, nowMs);
    tracked.failed = evidence.failingTasks(nowMs);
    const facts = {
      tasks: tracked.failed,
      storedCountsOf: (task: string) => evidence.storedCountsOf(task),
      firstSuccessAtMs: evidence.firstSuccessAtMs,
      mayUndo: pool.spec.undoFailingRelease === true,
    };
    tracked.health = judgeRelease(poolsWith(known), { ...facts, restartedAt, restoreProblem }, nowMs);
    tracked.recentFailures = recent.statusAt(nowMs);
    evidence.follow(poolsWith(tracked.health));
    if (tracked.health.verdict !== known.verdict) this.#recordVerdict(pool, tracked.health);
  }

  /** The problem that the condition `Ready` shows while the release is undone. */
  problemOf({ metadata }: WorkerPool): PoolProblem | undefined {
    const health = this.#tracked?.health;
    if (health?.verdict !== 'Undone') return undefined;
    return {
      reason: 'ReleaseUndone',
      ...reportCause('PreviousTemplate', { detail: describeUndoneRelease(health, metadata) }),
    };
  }

  #track(pool: WorkerPool, current: ReleaseHealth): Tracked {
    const { releaseHealth: health = current, recentFailures } = pool.status ?? {};
    const evidence = new ReleaseEvidence({ own: { pool: pool.metadata.name, health }, siblings: [] });
    const tracked = { health, evidence, recent: new RecentOutcomes(recentFailures) };
    this.#deps.poolOutcomes.listen(keyOf(pool), {
      add: (tasks) => this.#add(tracked, tasks),
      workingTasks: () => evidence.workingTasks(),
    });
    return tracked;
  }

  /** Returns whether status is out of date. Tasks that end as usual cost no reconcile. */
  #add({ evidence, recent, health, failed, recentFailures }: Tracked, tasks: readonly TaskOutcomes[]): boolean {
    for (const { outcomes, stored } of tasks) if (outcomes[0]) evidence.add(outcomes[0].task, outcomes, stored);
    recent.add(tasks.flatMap(({ outcomes }) => outcomes));
    const nowMs = this.#deps.nowMs();
    const isFirstSuccess =
      health.workingSince === undefined && health.verdict !== 'Undone' && evidence.firstSuccessAtMs !== undefined;
    const shown = [failed ?? [], recentFailures ?? null];
    return isFirstSuccess || !isSameJson(shown, [evidence.failingTasks(nowMs), recent.statusAt(nowMs) ?? null]);
  }

  #recordVerdict(pool: WorkerPool, health: ReleaseHealth): void {
    const { verdict } = health;
    if (verdict === undefined) return;
    const describe = {
      Failing: describeFailingRelease,
      Undone: describeUndoneRelease,
      Resumed: describeResumedRelease,
    };
    this.#deps.events.recordEvent({
      resource: resources.workerPools,
      regarding: pool,
      type: verdict === 'Resumed' ? 'Normal' : 'Warning',
      reason: `Release${verdict}` satisfies WorkerPoolEventReason,
      action: 'JudgeRelease',
      message: describe[verdict](health, pool.metadata),
    });
  }
}
