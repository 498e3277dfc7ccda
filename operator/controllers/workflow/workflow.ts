// The Workflow controller, which also reconciles CanvasRuns (runs without a Workflow object). It plans a Workflow,
// starts or resumes its run in the engine of the connection whose Redis stores the run (its home), passes on spec
// changes such as `cancel`, writes status, and cleans up when the run has ended. The engine sends the tasks.
import { defined } from '#core/base/defined.ts';
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import { awaitsTemplates } from '#core/resources/templates/template-steps.ts';
import { restoredState } from '#core/resources/workflow/restored-workflow.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { RunOutline } from '#core/runs/workflow/admission/run-outline.ts';
import { limitOf, permitOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { slotBytes, tickMs } from '#core/runs/workflow/state/slots.ts';
import { awaitedTemplatesOf, isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import { fail } from '#core/base/result.ts';
import { openWorkflow } from '#io/sealing/sealed-workflow.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import type { Controller, Requeue } from '../../control/controller.ts';
import { cutOffError } from '../../control/leadership.ts';
import { NotBegun } from '../../engine/recovery/not-begun.ts';
import type { RunDriver } from '../../engine/driver/run-driver.ts';
import type { RunEngine } from '../../engine/run-engine.ts';
import { findCachedTemplates } from '../../observed/whole-templates.ts';
import { ActiveRuns } from './active-runs.ts';
import { EndingHolders } from './ending-holders.ts';
import { IdleRuns } from './idle-runs.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { copyTemplate, stillMissing } from './copy-template.ts';
import { passLimit, type LimitGateDeps } from './limit-gate.ts';
import { needsReleasesOfRetry, policyOf, ReleaseGate } from './release-gate.ts';
import type { RunLimits } from './run-limits.ts';
import { InactiveStatusWriter } from './inactive-status-writer.ts';
import { isUnlisted } from './scheduled-runs.ts';
import { dataLostFailure, runFromStatus } from './run-from-status.ts';
import type { WorkflowAdmission } from './workflow-admission.ts';
import { WorkflowEvents } from './workflow-events.ts';
import { queueKeyOf } from '../../canvas-intake/canvas-run-counts.ts';
import { expireIfDue } from './workflow-expiry.ts';
import { homeOf, routerFor, type FoundHome, type HomeDeps, type StartDelay } from './workflow-home.ts';
import { planWithOffloadedCanvas } from './plan-offloaded-workflow.ts';
import type { PlannedWorkflow } from './workflow-plan.ts';
import { withCheckpoint, emptyStatus, runStatus, restoredStatus, waitingStatus } from './workflow-status.ts';
import { isRetryBlockedByCancel, isLive } from './workflow-settings.ts';
import type { WorkflowStatusWriter } from './workflow-status-writer.ts';
import { needsDefaultTtl, setDefaultTtl } from './default-ttl.ts';

/** How soon to retry starting a run that another operator drives, in case this one is the leader after all. */
const beginRetryMs = 1_000;

/** How soon to check again whether a burst of canvases has been read. */
const burstRecheckMs = 100;

/** How soon to retry recording an ended run in the history. */
const historyRetryMs = 1_000;

/** How soon to check again for a missing template, if its creation does not wake the Workflow earlier. */
const templateRecheckMs = 5_000;

/** How soon to check again for the key of a sealed Workflow. */
const sealKeyRecheckMs = 10_000;

/** How soon to check again whether a run that is held for its release may continue, or whether its release has failed. */
const heldRecheckMs = 1_000;

/** The typical duration of a write of a run's state to Redis. */
const typicalRedisWriteMs = 50;

export interface WorkflowControllerDeps extends ControllerDeps, HomeDeps {
  readonly writer: WorkflowStatusWriter;
  readonly admission: WorkflowAdmission;
  readonly runLimits: RunLimits;
  /** Enqueues a Workflow for reconciliation. */
  readonly enqueue: (key: string) => void;
}

/** Reconciles one Workflow or CanvasRun, by its key. */
export class WorkflowController implements Controller {
  readonly name = 'workflow';
  /** It resumes runs that were unloaded or whose connection was reopened, and CanvasRuns have their status in Redis. */
  readonly runsWhileCutOff = true;
  readonly #deps: WorkflowControllerDeps;
  readonly #events: WorkflowEvents;
  readonly #activeRuns: ActiveRuns;
  readonly #inactive: InactiveStatusWriter;
  readonly #idleRuns: IdleRuns;
  readonly #gateDeps: LimitGateDeps;
  readonly #releases: ReleaseGate;

  constructor(deps: WorkflowControllerDeps) {
    this.#deps = deps;
    this.#events = new WorkflowEvents(deps.events);
    this.#activeRuns = new ActiveRuns(deps);
    this.#idleRuns = new IdleRuns(deps);
    this.#inactive = new InactiveStatusWriter(deps, this.#events);
    this.#releases = new ReleaseGate(deps);
    this.#gateDeps = {
      ...deps,
      activeRuns: this.#activeRuns,
      inactive: this.#inactive,
      workflowEvents: this.#events,
      endingHolders: new EndingHolders(deps),
    };
  }

  async reconcile(key: string): Promise<Requeue | undefined> {
    const workflow = this.#workflowAt(key);
    const mustWake = workflow !== undefined && this.#idleRuns.isUnloaded(key) && this.#mustStop(workflow);
    return this.#idleRuns.staysUnloaded(key, mustWake ? undefined : workflow) ?? this.#reconcile(key, workflow);
  }

  /** Whether a newer run replaces this one, or its release has failed. Neither changes the Workflow. */
  #mustStop(workflow: CachedWorkflow): boolean {
    return this.#deps.runLimits.isReplaced(workflow) || this.#releases.hasFailed(workflow);
  }

  async #reconcile(key: string, workflow: CachedWorkflow | undefined): Promise<Requeue | undefined> {
    await this.#activeRuns.dropPredecessor(key, workflow);
    this.#inactive.forgetPredecessor(key, workflow);
    const isDeleted = workflow === undefined || workflow.metadata.deletionTimestamp !== undefined;
    if (isDeleted || isUnlisted(workflow, this.#deps.reflectors)) {
      this.#deps.admission.release(key);
      return undefined;
    }
    return isLive(workflow) ? this.#reconcileLive(key, workflow) : this.#cleanUp(key, workflow);
  }

  async #reconcileLive(key: string, workflow: CachedWorkflow): Promise<Requeue | undefined> {
    if (workflow.status?.home === undefined) this.#requireApiServerFor(workflow);
    // A template may have a TTL of its own.
    const needsTtl = needsDefaultTtl(workflow, this.#deps) && awaitedTemplatesOf(workflow) === undefined;
    if (needsTtl && (await this.#withWhole(workflow, (whole) => setDefaultTtl(whole, this.#deps)))) return undefined;
    const limit = limitOf(workflow);
    const passed = limit === undefined ? 'Passed' : await passLimit(workflow, limit, this.#gateDeps);
    return passed === 'Passed' ? this.#drive(key, workflow) : passed;
  }

  /** Postpones the reconciliation of a Workflow object while the operator is cut off from the API server. */
  #requireApiServerFor(workflow: CachedWorkflow): void {
    if (!isStoredCanvasRun(workflow) && !this.#deps.leadership.isCertain()) throw cutOffError();
  }

  #drive(key: string, workflow: CachedWorkflow): Promise<Requeue | undefined> {
    if (isTrimmed(workflow)) return this.#driveTrimmed(key, workflow);
    this.#activeRuns.forgetIfOutdated(workflow);
    const driver = this.#activeRuns.driverOf(runUidOf(workflow))?.driver;
    const hasStarted = driver !== undefined && workflow.status?.home !== undefined && !needsReleasesOfRetry(workflow);
    return hasStarted ? this.#syncStatus(key, workflow, driver) : this.#begin(key, workflow);
  }

  /** A Workflow may wait for days, so it is read only when the reason for that has changed. */
  async #driveTrimmed(key: string, workflow: CachedWorkflow): Promise<Requeue | undefined> {
    if (this.#waitsForBurst(workflow)) return { requeueAfterMs: burstRecheckMs };
    const why = this.#activeRuns.driverOf(runUidOf(workflow)) === undefined ? this.#knownDelayOf(workflow) : undefined;
    return why !== undefined && !needsPlanToWait(workflow, why)
      ? this.#inactive.wait(workflow, why)
      : this.#withWhole(workflow, (whole) => this.#drive(key, whole));
  }

  /**
   * Why a Workflow waits, if that is known without planning it: a change of one queue wakes all waiting Workflows, and
   * planning a thousand steps takes 14 ms.
   */
  #knownDelayOf(workflow: CachedWorkflow): StartDelay | undefined {
    const forRelease = this.#releases.knownDelayOf(workflow);
    if (forRelease !== undefined) return forRelease;
    const outline = this.#deps.admission.waitingOutlineOf(workflow);
    const missing = outline === undefined ? stillMissing(workflow, this.#deps) : undefined;
    if (missing !== undefined) return { ...missing, againMs: templateRecheckMs };
    const home = outline && this.#admittedHomeOf(workflow, outline);
    return home !== undefined && 'reason' in home ? home : undefined;
  }

  #withWhole<R>(workflow: CachedWorkflow, work: (whole: Workflow) => Promise<R>): Promise<R> {
    return this.#deps.reflectors.workflows.whole.use(workflow, this.#deps.client, work);
  }

  /** A Workflow counts as deleted as soon as its namespace is being deleted. */
  #workflowAt(key: string): CachedWorkflow | undefined {
    const workflow = this.#deps.canvasRuns.workflowAt(key);
    return workflow !== undefined && this.#deps.deletedNamespaces.isTerminating(workflow) ? undefined : workflow;
  }

  async #cleanUp(key: string, workflow: CachedWorkflow): Promise<Requeue | undefined> {
    const isNewGeneration = workflow.status?.observedGeneration !== workflow.metadata.generation;
    if (isNewGeneration && isRetryBlockedByCancel(workflow)) this.#events.recordRetryRefused(workflow);
    if (isNewGeneration) await this.#withWhole(workflow, (whole) => this.#deps.writer.markGenerationObserved(whole));
    await this.#activeRuns.end(runUidOf(workflow));
    this.#deps.admission.release(key);
    return isStoredCanvasRun(workflow) ? undefined : expireIfDue(workflow, this.#deps);
  }

  async #begin(key: string, workflow: Workflow): Promise<Requeue | undefined> {
    if (this.#waitsForBurst(workflow)) return { requeueAfterMs: burstRecheckMs };
    const restored = restoredState(workflow);
    if (restored !== undefined)
      return this.#inactive.finish(workflow, await restoredStatus(workflow, restored, this.#deps));
    const pauseMs = this.#releases.pauseMsOf(workflow);
    if (pauseMs > 0) return { requeueAfterMs: pauseMs };
    if (awaitsTemplates(workflow.spec)) return this.#resolveTemplate(workflow);
    const why = this.#knownDelayOf(workflow);
    return why !== undefined && !needsPlanToWait(workflow, why)
      ? this.#inactive.wait(workflow, why)
      : this.#planAndStart(key, workflow);
  }

  #waitsForBurst(workflow: CachedWorkflow): boolean {
    if (workflow.status?.home !== undefined || isStoredCanvasRun(workflow)) return false;
    const queue = queueKeyOf(workflow);
    return queue !== undefined && this.#deps.canvasBursts.delaysStarts(queue, this.#deps.timers.nowMs());
  }

  /** Returns the run's home if the run is admitted, or why it waits. */
  #admittedHomeOf(workflow: CachedWorkflow, outline: RunOutline): FoundHome {
    const home = homeOf(workflow, outline, this.#deps);
    return 'reason' in home ? home : (this.#deps.admission.waitOf(workflow, outline, home.engine) ?? home);
  }

  async #planAndStart(key: string, workflow: Workflow): Promise<Requeue | undefined> {
    const opened = await openWorkflow(workflow, this.#deps.sealKeys);
    if (!opened.ok && opened.error.reason === 'SealKeyMissing')
      return this.#inactive.wait(workflow, { ...opened.error, againMs: sealKeyRecheckMs });
    const planned = opened.ok ? await planWithOffloadedCanvas(opened.value, this.#deps) : fail(opened.error.message);
    if (!planned.ok)
      return this.#inactive.finish(workflow, waitingStatus(workflow, invalidSpec(planned.error), this.#deps));
    return this.#startPlanned(key, workflow, planned.value);
  }

  async #startPlanned(key: string, workflow: Workflow, planned: PlannedWorkflow): Promise<Requeue | undefined> {
    const { plan, outline } = planned;
    if (outline === undefined) return this.#inactive.finish(workflow, emptyStatus(workflow, plan, this.#deps));
    const home = this.#admittedHomeOf(workflow, outline);
    if ('reason' in home) {
      this.#deps.admission.rememberOutline(workflow, outline);
      return this.#inactive.wait(workflow, home, plan);
    }
    const passed = policyOf(workflow) === 'Never' ? 'Passed' : await this.#passReleases(workflow, planned);
    if (passed !== 'Passed') return passed;
    const [driver] = await Promise.all([
      this.#beginInEngine(key, workflow, { planned, ...home }),
      this.#deps.history.prepare(workflow, plan, home.connection.ref.name),
    ]);
    if (driver === 'Later') return { requeueAfterMs: beginRetryMs };
    if (driver === undefined)
      return this.#inactive.finish(workflow, waitingStatus(workflow, dataLostFailure(workflow), this.#deps));
    return this.#start(key, workflow, { driver, connection: home.connection });
  }

  async #passReleases(workflow: Workflow, planned: PlannedWorkflow): Promise<Requeue | undefined | 'Passed'> {
    const releases = await this.#releases.releasesOfRetry(workflow, planned);
    if (releases !== undefined) return this.#deps.writer.write(workflow, { releases }).then(() => undefined);
    const delay = workflow.status?.home === undefined ? await this.#releases.delayOf(workflow, planned) : undefined;
    return delay === undefined ? 'Passed' : this.#inactive.wait(workflow, delay, planned.plan);
  }

  async #resolveTemplate(workflow: Workflow): Promise<Requeue | undefined> {
    const why = await this.#copyTemplate(workflow);
    if (why === undefined) return undefined;
    if (why.reason !== 'Invalid') return this.#inactive.wait(workflow, { ...why, againMs: templateRecheckMs });
    if (needsDefaultTtl(workflow, this.#deps) && (await setDefaultTtl(workflow, this.#deps))) return undefined;
    return this.#inactive.finish(workflow, waitingStatus(workflow, why, this.#deps));
  }

  /** A small Workflow may use a large template. Each namespace copies one of those at a time. */
  #copyTemplate(workflow: Workflow): ReturnType<typeof copyTemplate> {
    const { workflowTemplates } = this.#deps.reflectors;
    const { found } = findCachedTemplates(workflow, this.#deps.reflectors);
    return workflowTemplates.whole.limit(found, () => copyTemplate(workflow, this.#deps));
  }

  async #start(
    key: string,
    workflow: Workflow,
    { driver, connection }: { readonly driver: RunDriver; readonly connection: OpenConnection },
  ): Promise<Requeue | undefined> {
    const { home, lost } = workflow.status ?? {};
    const wasDriven = this.#deps.engines.rememberedRun(runUidOf(workflow))?.wasReleased === true;
    const mayHaveLostData = !wasDriven && home?.runId !== connection.resultsRunId;
    this.#activeRuns.track(key, { run: driver.run.key, home: connection.ref, lost, mayHaveLostData });
    const { settings, view } = driver.run;
    if (settings.cancel && view.state.cancelled === '') this.#events.recordCancel(workflow, view.evaluation);
    // Only a run without a home gets one, since a home never changes. If another server replaces it, the data in Redis
    // shows that, not the connection's name.
    const newHome = home === undefined ? connection : undefined;
    const wasWritten = await this.#recordRound(key, workflow, driver, newHome);
    return wasWritten ? undefined : this.#syncStatus(key, workflow, driver);
  }

  async #beginInEngine(
    key: string,
    workflow: Workflow,
    at: { readonly planned: PlannedWorkflow; readonly engine: RunEngine; readonly connection: OpenConnection },
  ): Promise<RunDriver | 'Later' | undefined> {
    const uid = runUidOf(workflow);
    const { plan, digest, trace } = at.planned;
    const order = {
      uid,
      plan,
      digest,
      permit: permitOf(workflow),
      workflow: workflow.metadata.name,
      recordsRoundsInStatus: true,
      router: routerFor(workflow, at.planned, at.connection, this.#deps),
      settings: { ...this.#releases.settingsOf(workflow), trace },
      shown: runFromStatus(workflow),
      remembered: this.#deps.engines.rememberedRun(uid),
      onChange: () => this.#deps.enqueue(key),
    };
    try {
      return await at.engine.begin(order);
    } catch (error) {
      if (!(error instanceof NotBegun)) throw error;
      this.#deps.log.info({ workflow: key, why: error.message }, 'the run could not be started; trying again');
      return 'Later';
    }
  }

  async #syncStatus(key: string, workflow: Workflow, driver: RunDriver): Promise<Requeue | undefined> {
    this.#configure(workflow, driver);
    // Status never shows changes that Redis has not confirmed, because Redis rejects them if this operator is no longer
    // the leader.
    if (driver.run.isAhead) return { requeueAfterMs: typicalRedisWriteMs };
    if (await this.#recordRound(key, workflow, driver)) return undefined;
    this.#requireApiServerFor(workflow);
    const slots = driver.run.view.state.slots.length / slotBytes;
    this.#deps.admission.countSlots(key, slots);
    const { writer } = this.#deps;
    const delayMs = Math.max(
      writer.computeDelayMs(runUidOf(workflow), slots),
      writer.canvasRunDelayMs(workflow),
      writer.sizeDelayMs(workflow, driver),
    );
    if (delayMs > 0 && driver.isActive) return { requeueAfterMs: delayMs };
    const status = this.#statusOf(key, workflow, driver);
    if (status.finishedAt !== undefined) {
      if (!hasEnded(driver)) return undefined;
      if ((await this.#deps.history.add(workflow, status, driver)) === 'Later')
        return { requeueAfterMs: historyRetryMs };
    }
    const complete = (): WorkflowStatus => withCheckpoint(status, driver);
    const facts = { ranMs: driver.run.nowTicks * tickMs, isAwaited: driver.awaitsStatus };
    const { again, written, isPostponed } = await writer.writeIfDue(workflow, status, complete, facts);
    if (written) {
      this.#events.recordChange(workflow, status);
      driver.recordStatusRev(status.rev);
    }
    return this.#releaseIfIdle(key, workflow, status, isPostponed) ?? again;
  }

  /** A run stays while the write of `status` is postponed. It may also have changed while that was being written. */
  #releaseIfIdle(key: string, workflow: Workflow, status: WorkflowStatus, isPostponed?: true): Requeue | undefined {
    const isFailing = status.finishedAt === undefined && status.releases?.some((each) => 'failingSince' in each);
    if (status.state === 'WaitingForRelease' || isFailing === true) return { requeueAfterMs: heldRecheckMs };
    return isPostponed || !mayBeIdle(status, this.#workflowAt(key) ?? workflow)
      ? undefined
      : this.#unload(key, workflow, status);
  }

  #unload(key: string, workflow: Workflow, status: WorkflowStatus): Requeue | undefined {
    const { state, rev } = status;
    const found = this.#activeRuns.driverOf(runUidOf(workflow));
    if (found?.driver.isIdle !== true || found.driver.run.rev !== rev) return undefined;
    // Without a checkpoint, only a loaded run survives a data loss.
    return state === 'WaitingForSignal' || withCheckpoint(status, found.driver).checkpoint !== undefined
      ? this.#idleRuns.add(key, workflow, found, state === 'Running')
      : undefined;
  }

  #configure(workflow: Workflow, driver: RunDriver): void {
    const settings = this.#releases.settingsOf(workflow);
    if (settings.cancel && !driver.run.settings.cancel && driver.isActive)
      this.#events.recordCancel(workflow, driver.run.view.evaluation);
    driver.configure({ ...settings, ...defined({ trace: driver.run.settings.trace }) });
  }

  /**
   * Writes the home, run id and round to status before the first message of a round is sent, then lets the round start.
   * This costs one write for each round. Returns whether status was written.
   */
  async #recordRound(key: string, workflow: Workflow, driver: RunDriver, home?: OpenConnection): Promise<boolean> {
    const { round } = driver.run.identity;
    const isRecorded = isRoundRecorded(workflow, round) && !this.#activeRuns.needsWrite(key, driver);
    const next = isRecorded ? undefined : this.#statusOf(key, workflow, driver);
    // A round that has already ended sends nothing. Its status is written in the normal way, once its result can be
    // read.
    const isWritten = next !== undefined && (home !== undefined || next.finishedAt === undefined);
    if (isWritten) {
      const where = home === undefined ? {} : { home: { connection: home.ref.name, runId: home.resultsRunId } };
      await this.#deps.writer.write(
        workflow,
        { ...withCheckpoint(next, driver), ...where },
        driver.run.nowTicks * tickMs,
      );
      this.#events.recordChange(workflow, next);
    }
    driver.release(round);
    driver.recordStatusRev(isWritten ? next.rev : undefined);
    return isWritten;
  }

  #statusOf(key: string, workflow: Workflow, driver: RunDriver): WorkflowStatus {
    const status = runStatus(workflow, driver, this.#activeRuns.lostBefore(key), this.#deps);
    const { history, runCosts } = this.#deps;
    const { plan, taskReports } = driver.run;
    const cost = runCosts.statusCostOf(workflow, status, { plan, reportedTasks: taskReports.workers.size });
    // Earlier runs say nothing about when a signal comes.
    const expectedEnd = status.waitingFor === undefined ? history.expectedEnd(driver) : undefined;
    return this.#releases.withRelease(workflow, { ...status, ...defined({ expectedEnd, cost }) });
  }
}

/** The watch cache trims a large Workflow that is suspended or waits for a distant timer. */
function mayBeIdle({ state }: WorkflowStatus, cached: CachedWorkflow): boolean {
  return state === 'WaitingForSignal' || ((state === 'Running' || state === 'Suspended') && isTrimmed(cached));
}

/** Status shows a run as ended only when its result can be read and no further round follows. */
function hasEnded(driver: RunDriver): boolean {
  return driver.stopped !== undefined || (driver.isConcluded && !driver.run.mayTryAgain);
}

/** The first status for a reason shows the run's tasks. `Pending` is not written, nor is the wait of a retry. */
function needsPlanToWait({ status = {} }: CachedWorkflow, { reason }: StartDelay): boolean {
  return (
    reason !== 'Pending' && reason !== status.state && status.home === undefined && status.finishedAt === undefined
  );
}

function isRoundRecorded({ status }: Workflow, round: number): boolean {
  // A higher round was written by an operator with newer state. Two operators that both believe they lead must not undo
  // each other's writes.
  return status?.home !== undefined && (status.round ?? -1) >= round;
}

function invalidSpec(message: string) {
  return { reason: 'Invalid', message } as const;
}
