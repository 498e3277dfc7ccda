// Writes the status of Workflows that no engine is driving: those that wait to start, will never start, or have lost
// their run.
import { defined } from '#core/base/defined.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import { hadEndedInBackup } from '#core/resources/workflow/restored-workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { planShapeOf } from '#core/runs/canvas/plan-shape.ts';
import { hasSentCanvas, isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Requeue } from '../../control/controller.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { trimStatus } from '../../observed/trim-objects.ts';
import type { WorkflowAdmission } from './workflow-admission.ts';
import type { WorkflowEvents } from './workflow-events.ts';
import type { StartDelay } from './workflow-home.ts';
import { neverStartedStatus, waitingStatus } from './workflow-status.ts';
import type { WorkflowStatusWriter } from './workflow-status-writer.ts';

interface Deps extends Pick<ControllerDeps, 'runCosts' | 'config' | 'nowMs' | 'history' | 'reflectors' | 'client'> {
  readonly writer: WorkflowStatusWriter;
  readonly admission: WorkflowAdmission;
}

/** Writes status and records Events for Workflows without a driver. */
export class InactiveStatusWriter {
  readonly #deps: Deps;
  readonly #events: WorkflowEvents;
  /** By the key of the Workflow, because the UID of a deleted Workflow can no longer be looked up. */
  readonly #shownUids = new Map<string, string>();

  constructor(deps: Deps, events: WorkflowEvents) {
    this.#deps = deps;
    this.#events = events;
  }

  /**
   * Drops the writer's state for an earlier Workflow with this key, if that was deleted or replaced by another of the
   * same name.
   */
  forgetPredecessor(key: string, workflow: CachedWorkflow | undefined): void {
    const uid = this.#shownUids.get(key);
    if (uid === undefined || (workflow !== undefined && runUidOf(workflow) === uid)) return;
    this.#deps.writer.forget(uid);
    this.#shownUids.delete(key);
  }

  /** Writes the final status of a Workflow that gets no run or has lost its run. */
  async finish(workflow: CachedWorkflow, status: WorkflowStatus): Promise<undefined> {
    this.#shownUids.set(keyOf(workflow), runUidOf(workflow));
    const cost = this.#deps.runCosts.statusCostOf(workflow, status);
    await this.#record(workflow, status);
    await this.#deps.writer.write(workflow, { ...status, ...defined({ cost }) });
    this.#events.recordChange(workflow, status);
    return undefined;
  }

  /**
   * The record comes before the status, so that a crash in between cannot lose it. A Workflow that had already ended
   * when it was backed up is no new run, and would hide the record of the real one.
   */
  async #record(workflow: CachedWorkflow, status: WorkflowStatus): Promise<void> {
    const { history, reflectors, client } = this.#deps;
    if (hadEndedInBackup(workflow)) return;
    await reflectors.workflows.whole.use(workflow, client, (whole) =>
      history.addNow(whole, { ...whole.status, ...status }),
    );
  }

  /** With a `plan`, status also shows the tasks that the run is going to have. */
  async wait(workflow: CachedWorkflow, why: StartDelay, plan?: Plan): Promise<Requeue | undefined> {
    this.#deps.admission.release(keyOf(workflow));
    const { finishedAt } = workflow.status ?? {};
    if (finishedAt !== undefined && why.reason === 'OperatorFull') this.#events.recordRoundWaits(workflow, why.message);
    if (keepsStatus(workflow, why)) return { requeueAfterMs: why.againMs };
    const isSent = plan === undefined ? hasSentCanvas(workflow) : plan.sent !== undefined;
    return this.#writeWaiting(workflow, isSent ? withoutSpecPath(why) : why, plan);
  }

  async #writeWaiting(workflow: CachedWorkflow, why: StartDelay, plan: Plan | undefined): Promise<Requeue | undefined> {
    const { state } = workflow.status ?? {};
    const end = neverStartedStatus(workflow, why, this.#deps);
    const shape = plan && planShapeOf(plan);
    if (end !== undefined) return this.finish(workflow, { ...end, ...shape });
    const status = { ...waitingStatus(workflow, why, this.#deps), ...shape, ...why.status };
    this.#shownUids.set(keyOf(workflow), runUidOf(workflow));
    const comparable = isTrimmed(workflow) ? trimStatus(status) : status;
    const due = await this.#deps.writer.writeIfDue(workflow, comparable, () => status);
    if (due.written && state === undefined) this.#events.recordChange(workflow, status);
    return { requeueAfterMs: Math.min(why.againMs, due.again?.requeueAfterMs ?? Infinity) };
  }
}

/**
 * A connection that is just being opened does not justify a write. A run that waits for memory to resume, or to start
 * another round, keeps its status until then.
 */
function keepsStatus(workflow: CachedWorkflow, { reason }: StartDelay): boolean {
  const { finishedAt, home } = workflow.status ?? {};
  if (finishedAt !== undefined) return true;
  return reason === 'OperatorFull' ? home !== undefined : reason === 'Pending' && !showsObstacle(workflow);
}

/** The sender of a canvas never saw its spec, and the message names the task. */
function withoutSpecPath(why: StartDelay): StartDelay {
  return { ...why, message: why.message.replace(/^spec\S*: /, '') };
}

/** Whether status gives a reason for not starting that is outdated once the connection is being opened. */
function showsObstacle({ status }: CachedWorkflow): boolean {
  return status?.state !== undefined && status.state !== 'OperatorFull' && status.home === undefined;
}
