// Holds a new Workflow back until the rest of its apply has arrived, and until the releases of its pools have rolled
// out. `core/releases/release-wait.ts` decides. A wait is recorded in the Workflow's status, so any operator can
// continue it.
import { secondsTimeOf } from '#core/base/iso-date.ts';
import { routingRepresentativesOf } from '#core/canvas/routing-representatives.ts';
import { judgeReleases, waitedMsOf, withEndOfWait, withNewReleases } from '#core/releases/release-wait.ts';
import type { ReleaseVerdict } from '#core/releases/release-wait.ts';
import { awaitsTemplates } from '#core/resources/templates/template-steps.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { olderReleaseCondition, type WaitForRelease } from '#core/resources/workflow/releases.ts';
import { keptSpecOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject, senderOf } from '#io/kube/verbs.ts';
import type { RunSettings } from '../../engine/ports/run-settings.ts';
import { poolReleasesOf } from '../../observed/releases/pool-releases.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { withCurrentWorkload } from '../workload/workload-reader.ts';
import type { HomeDeps, StartDelay } from './workflow-home.ts';
import type { PlannedWorkflow } from './workflow-plan.ts';
import { settingsOf } from './workflow-settings.ts';

/** How long the templates and pools of the same apply have to arrive. Users are promised at most a second. */
const applyPauseMs = 900;
/** A pause is remembered until the Workflow has long had a status. */
const pauseMemoryMs = 60_000;
/** How soon a waiting run is checked again. The interval grows with the number of Workflows, up to the maximum. */
const releaseRecheck = { minMs: 250, maxMs: 2_000 } as const;

type Deps = Pick<ControllerDeps, 'client' | 'config' | 'reflectors' | 'nowMs' | 'timers'> & Pick<HomeDeps, 'routesOf'>;

export class ReleaseGate {
  readonly #deps: Deps;
  /** When each applied Workflow was first seen, by UID, oldest first. */
  readonly #seenAtMs = new Map<string, number>();
  /** The verdicts that let Workflows start, until the same reconcile has written their first status. */
  readonly #passed = new WeakMap<Workflow, ReleaseVerdict>();

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** How much longer a Workflow pauses for the other objects of its apply. Zero or less if it does not. */
  pauseMsOf(workflow: Workflow): number {
    const { metadata, spec, status } = workflow;
    if (status?.state !== undefined || senderOf(workflow) !== 'Apply') return 0;
    if (policyOf(workflow) === 'Never' && !awaitsTemplates(spec)) return 0;
    const nowMs = this.#deps.timers.nowMs();
    for (const [uid, atMs] of this.#seenAtMs) {
      if (nowMs - atMs < pauseMemoryMs) break;
      this.#seenAtMs.delete(uid);
    }
    const seenAtMs = this.#seenAtMs.get(metadata.uid) ?? nowMs;
    this.#seenAtMs.set(metadata.uid, seenAtMs);
    return seenAtMs + applyPauseMs - nowMs;
  }

  /** Why a Workflow that already waits for a release goes on waiting. It needs no plan and no request. */
  knownDelayOf(workflow: CachedWorkflow): StartDelay | undefined {
    const { state, home, releases = [] } = workflow.status ?? {};
    if (state !== 'WaitingForRelease' || home !== undefined) return undefined;
    // A trimmed Workflow lacks its managers, and one that waits has a policy other than `Never`.
    const policy = policyOf(workflow) === 'Required' ? 'Required' : 'Preferred';
    return this.#delayOf(this.#judge(workflow, releases, policy));
  }

  /**
   * Why a Workflow may not start yet. Its pools are read from the API server, because the cache may lack a change that
   * was applied a moment before the Workflow. Throws `KubeError`.
   */
  async delayOf(workflow: Workflow, planned: PlannedWorkflow): Promise<StartDelay | undefined> {
    const { reflectors, nowMs } = this.#deps;
    const { releases = [], finishedAt, state } = workflow.status ?? {};
    const policy = policyOf(workflow);
    // A retry keeps its status until it starts, so it could not record a wait that has to end.
    if (finishedAt !== undefined && policy !== 'Required') return undefined;
    const pools = (await this.#readPools(workflow, planned)).flatMap(
      (pool) => poolReleasesOf(pool, reflectors, nowMs()) ?? [],
    );
    const context = { policy, nowMs: nowMs() };
    const awaited = withNewReleases(releases, pools, context);
    const verdict = judgeReleases(awaited, (name) => pools.find(({ pool }) => pool === name), context);
    if (verdict.wait !== undefined) return this.#delayOf(verdict);
    const ended = state === 'WaitingForRelease' ? withEndOfWait(verdict.awaited, context.nowMs) : verdict.awaited;
    this.#passed.set(workflow, { ...verdict, awaited: ended });
    return undefined;
  }

  /** The settings of a run, whose wait counts towards its deadline, and which is suspended while it is held. */
  settingsOf(workflow: Workflow): RunSettings {
    const settings = settingsOf(workflow);
    const awaited = this.#passed.get(workflow)?.awaited ?? workflow.status?.releases;
    if (awaited === undefined) return settings;
    const suspended = settings.suspended || this.#holdOf(workflow) !== undefined;
    return { ...settings, suspended, waitedMs: waitedMsOf(awaited) };
  }

  /** Why a run with `Required` that has started may send no tasks now. */
  #holdOf(workflow: Workflow): string | undefined {
    const { releases } = workflow.status ?? {};
    if (releases === undefined || policyOf(workflow) !== 'Required') return undefined;
    return this.#judge(workflow, releases, 'Required').wait?.message;
  }

  /** Adds to the status of a run how its wait ended, or that it is held. */
  withRelease(workflow: Workflow, status: WorkflowStatus): WorkflowStatus {
    const { awaited = [], older } = this.#passed.get(workflow) ?? {};
    if (awaited.length > 0) return this.#withOlder({ ...status, releases: awaited }, older);
    const late = this.#undoneAfterStart(workflow, status);
    return withHold(workflow, late === undefined ? status : this.#withOlder(status, late), this.#holdOf(workflow));
  }

  #withOlder(status: WorkflowStatus, older: ReleaseVerdict['older']): WorkflowStatus {
    const lastTransitionTime = secondsTimeOf(this.#deps.nowMs());
    const added = older && { type: olderReleaseCondition, status: 'True' as const, ...older, lastTransitionTime };
    const conditions = (status.conditions ?? []).filter(({ type }) => type !== olderReleaseCondition);
    return { ...status, conditions: added === undefined ? conditions : [...conditions, added] };
  }

  /**
   * A release may fail or be undone after the run has started, and restored pods then take its tasks. A run with
   * `Required` is held instead, so it is affected only if the tasks that it had already queued end it.
   */
  #undoneAfterStart(workflow: Workflow, { state = '', conditions = [] }: WorkflowStatus): ReleaseVerdict['older'] {
    const releases = releasesOfLiveRun(workflow);
    if (releases === undefined) return undefined;
    const isHeld = policyOf(workflow) === 'Required' && !['Succeeded', 'Failed'].includes(state);
    if (isHeld || conditions.some(({ type }) => type === olderReleaseCondition)) return undefined;
    const { older } = this.#judge(workflow, releases, 'Preferred');
    return older?.reason === 'ReleaseStalled' ? undefined : older;
  }

  #judge({ metadata }: CachedWorkflow, releases: ReleaseVerdict['awaited'], policy: WaitForRelease): ReleaseVerdict {
    const { reflectors, nowMs } = this.#deps;
    const poolNamed = (name: string) => {
      const pool = reflectors.workerPools.get(`${metadata.namespace}/${name}`);
      return pool && poolReleasesOf(pool, reflectors, nowMs());
    };
    return judgeReleases(releases, poolNamed, { policy, nowMs: nowMs() });
  }

  #delayOf({ wait, awaited }: ReleaseVerdict): StartDelay | undefined {
    if (wait === undefined) return undefined;
    const againMs = Math.min(
      releaseRecheck.maxMs,
      Math.max(releaseRecheck.minMs, this.#deps.reflectors.workflows.size),
    );
    return { reason: 'WaitingForRelease', ...wait, againMs, status: { releases: awaited } };
  }

  /** The pools that serve a queue of the run's tasks, retries or handlers. */
  async #readPools({ metadata: { namespace } }: Workflow, { plan, spec }: PlannedWorkflow): Promise<WorkerPool[]> {
    const { client, reflectors, routesOf } = this.#deps;
    const queues = new Set<string>();
    for (const index of new Set(routingRepresentativesOf(plan))) {
      const step = plan.steps[index];
      if (step?.kind !== 'Task') continue;
      for (const queue of new Set([step.queue, step.retry?.escalateTo ?? step.queue])) {
        const route = routesOf(namespace).find({ task: step.task, queue, defaultQueue: spec.defaultQueue });
        if ('queue' in route) queues.add(route.queue.name);
      }
    }
    const serving = reflectors.workerPools
      .group(namespace)
      .filter((pool) => pool.spec.queues.some((q) => queues.has(q)));
    const read = serving.map(({ metadata }) => readObject<WorkerPool>(client, resources.workerPools, metadata));
    const pools = (await Promise.all(read)).flatMap((pool) =>
      pool === undefined ? [] : { ...pool, spec: withoutEmptyKeys(pool.spec) },
    );
    return Promise.all(pools.map((pool) => withCurrentWorkload(pool, this.#deps)));
  }
}

function releasesOfLiveRun({ status = {} }: Workflow): WorkflowStatus['releases'] {
  return status.finishedAt === undefined ? status.releases : undefined;
}

export function policyOf(workflow: CachedWorkflow): WaitForRelease {
  const { waitForRelease } = keptSpecOf(workflow);
  return waitForRelease ?? (senderOf(workflow) === undefined ? 'Never' : 'Preferred');
}

/** The engine holds the run as it holds a suspended one, but its user has not suspended it. */
function withHold({ spec }: Workflow, status: WorkflowStatus, message: string | undefined): WorkflowStatus {
  if (message === undefined || status.state !== 'Suspended' || (spec as WorkflowSpec).suspend === true) return status;
  const reason = 'WaitingForRelease';
  const conditions = (status.conditions ?? []).map((each) =>
    each.type === 'Succeeded' ? { ...each, reason, message } : each,
  );
  return { ...status, state: reason, conditions };
}
