// Holds a new Workflow back until the rest of its apply has arrived, and until the releases of its pools have rolled
// out. `core/pools/releases/release-wait.ts` decides. A wait is recorded in the Workflow's status, so any operator can
// continue it.
import { secondsTimeOf } from '#core/base/iso-date.ts';
import { judgeReleases, waitedMsOf, withEndOfWait, withNewReleases } from '#core/pools/releases/release-wait.ts';
import type { ReleaseVerdict, WaitContext } from '#core/pools/releases/release-wait.ts';
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { awaitsTemplates } from '#core/resources/templates/template-steps.ts';
import { olderReleaseCondition, type AwaitedRelease, type WaitForRelease } from '#core/resources/workflow/releases.ts';
import { keptSpecOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { causesField } from '#core/resources/condition.ts';
import { senderOf } from '#io/kube/verbs.ts';
import type { RunSettings } from '../../engine/ports/run-settings.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { cachedPoolReleases, readPoolReleases, type RunPoolsDeps } from './run-pools.ts';
import type { StartDelay } from './workflow-home.ts';
import type { PlannedWorkflow } from './workflow-plan.ts';
import { keptSettingsOf, settingsOf } from './workflow-settings.ts';

/** How long the templates and pools of the same apply have to arrive. Users are promised at most a second. */
const applyPauseMs = 900;
/** A pause is remembered until the Workflow has long had a status. */
const pauseMemoryMs = 60_000;
/** How soon a waiting run is checked again. The interval grows with the number of Workflows, up to the maximum. */
const releaseRecheck = { minMs: 250, maxMs: 2_000 } as const;

type Deps = RunPoolsDeps & Pick<ControllerDeps, 'timers'>;
type JudgeContext = Omit<WaitContext, 'nowMs'>;

export class ReleaseGate {
  readonly #deps: Deps;
  /** When each applied Workflow was first seen, by its UID and retry, oldest first. */
  readonly #seenAtMs = new Map<string, number>();
  /** The verdicts that let Workflows start, until the same reconcile has written their first status. */
  readonly #passed = new WeakMap<Workflow, ReleaseVerdict>();

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** How much longer a Workflow pauses for the other objects of its apply. Zero or less if it does not. */
  pauseMsOf(workflow: Workflow): number {
    if (workflow.status?.state !== undefined && !needsReleasesOfRetry(workflow)) return 0;
    if (!mayBelongToApply(workflow)) return 0;
    const key = `${workflow.metadata.uid} ${keptSettingsOf(workflow).retryFailed}`;
    const nowMs = this.#deps.timers.nowMs();
    for (const [seen, atMs] of this.#seenAtMs) {
      if (nowMs - atMs < pauseMemoryMs) break;
      this.#seenAtMs.delete(seen);
    }
    const seenAtMs = this.#seenAtMs.getOrInsert(key, nowMs);
    return seenAtMs + applyPauseMs - nowMs;
  }

  /** Why a Workflow that already waits for a release goes on waiting. It needs no plan and no request. */
  knownDelayOf(workflow: CachedWorkflow): StartDelay | undefined {
    const { state, home, releases = [] } = workflow.status ?? {};
    if (state !== 'WaitingForRelease' || home !== undefined) return undefined;
    return this.#delayOf(this.#judge(workflow, releases, { policy: policyOf(workflow) }));
  }

  /** Why a Workflow may not start yet. A run that must fail starts too, so that its handlers run. Throws `KubeError`. */
  async delayOf(workflow: Workflow, planned: PlannedWorkflow): Promise<StartDelay | undefined> {
    const { releases = [], finishedAt, state } = workflow.status ?? {};
    const policy = policyOf(workflow);
    // A retry keeps its status until it starts, so it could not record a wait that has to end.
    if (finishedAt !== undefined && policy !== 'Required') return undefined;
    const verdict = await this.#judgeArrival(workflow, planned, releases);
    if (verdict.wait !== undefined) return this.#delayOf(verdict);
    const ended = state === 'WaitingForRelease' ? withEndOfWait(verdict.awaited, this.#deps.nowMs()) : verdict.awaited;
    this.#passed.set(workflow, { ...verdict, awaited: ended });
    return undefined;
  }

  /**
   * The `status.releases` that must be written before a retry with `OrFail` begins, which is judged like a run that
   * arrives now. Undefined if status has them. Throws `KubeError`.
   */
  async releasesOfRetry(workflow: Workflow, planned: PlannedWorkflow): Promise<AwaitedRelease[] | undefined> {
    if (!isUnjudgedRetry(workflow)) return undefined;
    const { awaited } = await this.#judgeArrival(workflow, planned, []);
    return awaited.length === 0 && !needsReleasesOfRetry(workflow) ? undefined : awaited;
  }

  async #judgeArrival(
    workflow: Workflow,
    planned: PlannedWorkflow,
    known: readonly AwaitedRelease[],
  ): Promise<ReleaseVerdict> {
    const pools = await readPoolReleases(workflow.metadata.namespace, planned, this.#deps);
    const context = { policy: policyOf(workflow), nowMs: this.#deps.nowMs() };
    const { retryFailed } = keptSettingsOf(workflow);
    const awaited = withNewReleases(known, pools, context).map((each) =>
      context.policy === 'OrFail' ? { ...each, retryFailed } : each,
    );
    return judgeReleases(awaited, (name) => pools.find(({ pool }) => pool === name), context);
  }

  /**
   * The settings of a run, whose wait counts towards its deadline, which is suspended while it is held, and which is
   * cancelled when its release fails. A retry begins only when its own releases are recorded.
   */
  settingsOf(workflow: Workflow): RunSettings {
    const settings = settingsOf(workflow);
    const verdict = this.#verdictOf(workflow, workflow.status?.stuckPool);
    if (verdict === undefined) return settings;
    const { awaited, wait, failure, hasOlderPods } = verdict;
    return {
      ...settings,
      suspended: settings.suspended || (wait !== undefined && !settings.cancel),
      waitedMs: waitedMsOf(awaited),
      retryFailed: Math.min(settings.retryFailed, awaited[0]?.retryFailed ?? Infinity),
      releaseFailure: failure,
      discardsResults: hasOlderPods,
    };
  }

  /** Whether the release of a run that has started has failed. It needs no plan and no request. */
  hasFailed(workflow: CachedWorkflow): boolean {
    const { releases = [] } = workflow.status ?? {};
    return this.#judge(workflow, releases, { policy: policyOf(workflow) }).failure !== undefined;
  }

  /** The verdict for a run that has started. With `Preferred` its releases no longer affect it. */
  #verdictOf(workflow: Workflow, stuckPool: string | undefined): ReleaseVerdict | undefined {
    const passed = this.#passed.get(workflow);
    const releases = workflow.status?.releases;
    if (passed !== undefined || releases === undefined) return passed;
    const policy = policyOf(workflow);
    return policy === 'Preferred' ? { awaited: releases } : this.#judge(workflow, releases, { policy, stuckPool });
  }

  /** Adds to the status of a run how its wait ended, or that it is held. */
  withRelease(workflow: Workflow, status: WorkflowStatus): WorkflowStatus {
    const verdict = this.#verdictOf(workflow, status.stuckPool);
    if (verdict === undefined || verdict.awaited.length === 0) return status;
    const { awaited, older, wait } = verdict;
    if (this.#passed.has(workflow) || policyOf(workflow) === 'OrFail')
      return withHold(workflow, this.#withOlder({ ...status, releases: awaited }, older), wait);
    const late = this.#undoneAfterStart(workflow, status);
    return withHold(workflow, late === undefined ? status : this.#withOlder(status, late), wait);
  }

  #withOlder(status: WorkflowStatus, older: ReleaseVerdict['older']): WorkflowStatus {
    const { conditions = [] } = status;
    if (older === undefined || conditions.some(({ type }) => type === olderReleaseCondition)) return status;
    const lastTransitionTime = secondsTimeOf(this.#deps.nowMs());
    const added = { type: olderReleaseCondition, status: 'True' as const, ...older, lastTransitionTime };
    return { ...status, conditions: [...conditions, added] };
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
    const { older } = this.#judge(workflow, releases, { policy: 'Preferred' });
    return older?.reason === 'ReleaseStalled' ? undefined : older;
  }

  #judge({ metadata }: CachedWorkflow, releases: ReleaseVerdict['awaited'], context: JudgeContext): ReleaseVerdict {
    const poolNamed = (name: string) => cachedPoolReleases(metadata.namespace, name, this.#deps);
    return judgeReleases(releases, poolNamed, { ...context, nowMs: this.#deps.nowMs() });
  }

  #delayOf({ wait, awaited }: ReleaseVerdict): StartDelay | undefined {
    if (wait === undefined) return undefined;
    const againMs = Math.min(
      releaseRecheck.maxMs,
      Math.max(releaseRecheck.minMs, this.#deps.reflectors.workflows.size),
    );
    return { reason: 'WaitingForRelease', ...wait, againMs, status: { releases: awaited } };
  }
}

function releasesOfLiveRun({ status = {} }: Workflow): WorkflowStatus['releases'] {
  return status.finishedAt === undefined ? status.releases : undefined;
}

/** A trimmed Workflow lacks its managers. A started run of format 9 keeps that format's default, `Preferred`. */
export function policyOf(workflow: CachedWorkflow): WaitForRelease {
  const { waitForRelease } = keptSpecOf(workflow);
  if (waitForRelease !== undefined) return waitForRelease;
  const { releases: [first] = [], home } = workflow.status ?? {};
  if (first === undefined) return senderOf(workflow) === undefined ? 'Never' : 'OrFail';
  return first.retryFailed === undefined && home !== undefined ? 'Preferred' : 'OrFail';
}

/** Whether a live Workflow with `OrFail` is being retried, and its status lacks the releases for that. */
function isUnjudgedRetry(workflow: Workflow): boolean {
  const { finishedAt, releases } = workflow.status ?? {};
  if (finishedAt === undefined || policyOf(workflow) !== 'OrFail') return false;
  return releases?.[0]?.retryFailed !== keptSettingsOf(workflow).retryFailed;
}

/** Whether the releases of an earlier round keep a retry from beginning. */
export function needsReleasesOfRetry(workflow: Workflow): boolean {
  return workflow.status?.releases?.[0] !== undefined && isUnjudgedRetry(workflow);
}

/** Whether objects of the same apply may follow. A tool that is not known shows that by asking for a wait. */
function mayBelongToApply(workflow: Workflow): boolean {
  const { waitForRelease = 'Never' } = keptSpecOf(workflow);
  if (waitForRelease !== 'Never') return !isStoredCanvasRun(workflow);
  return senderOf(workflow) === 'Apply' && (policyOf(workflow) !== 'Never' || awaitsTemplates(workflow.spec));
}

/** The engine holds the run as it holds a suspended one, but its user has not suspended it. */
function withHold({ spec }: Workflow, status: WorkflowStatus, wait: ReleaseVerdict['wait']): WorkflowStatus {
  if (wait === undefined || status.state !== 'Suspended' || (spec as WorkflowSpec).suspend === true) return status;
  const reason = 'WaitingForRelease';
  const conditions = (status.conditions ?? []).map((each) =>
    each.type === 'Succeeded' ? { ...each, reason, message: wait.message, ...causesField(wait.causes) } : each,
  );
  return { ...status, state: reason, conditions };
}
