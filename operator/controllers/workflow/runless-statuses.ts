import { defined } from '#core/base/defined.ts';
import { runUidOf } from '#core/resources/run-uid.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Requeue } from '../../control/controller.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { WorkflowAdmission } from './workflow-admission.ts';
import type { WorkflowEvents } from './workflow-events.ts';
import type { Wait } from './workflow-home.ts';
import { neverStartedStatus, waitingStatus } from './workflow-report.ts';
import type { WorkflowStatusWriter } from './workflow-status-writer.ts';

interface Deps extends Pick<ControllerDeps, 'runCosts' | 'config' | 'nowMs'> {
  readonly writer: WorkflowStatusWriter;
  readonly admission: WorkflowAdmission;
}

/** Shows why a Workflow has no run that is driven: it waits, or it will not get one. */
export class RunlessStatuses {
  readonly #deps: Deps;
  readonly #events: WorkflowEvents;
  /** By the key of the Workflow: when that is deleted, its UID can no longer be looked up. */
  readonly #shownUids = new Map<string, string>();

  constructor(deps: Deps, events: WorkflowEvents) {
    this.#deps = deps;
    this.#events = events;
  }

  /** Lets the writer forget an earlier Workflow with this key, if that was deleted or another one has taken its name. */
  forgetPredecessor(key: string, workflow: Workflow | undefined): void {
    const uid = this.#shownUids.get(key);
    if (uid === undefined || (workflow !== undefined && runUidOf(workflow) === uid)) return;
    this.#deps.writer.forget(uid);
    this.#shownUids.delete(key);
  }

  /** Writes the status of a Workflow that gets no run or has lost its run. */
  async finish(workflow: Workflow, status: WorkflowStatus): Promise<undefined> {
    this.#shownUids.set(keyOf(workflow), runUidOf(workflow));
    const cost = this.#deps.runCosts.shownOf(workflow, status);
    await this.#deps.writer.write(workflow, { ...status, ...defined({ cost }) });
    this.#events.recordChange(workflow, status);
    return undefined;
  }

  async wait(workflow: Workflow, why: Wait): Promise<Requeue | undefined> {
    this.#deps.admission.release(keyOf(workflow));
    const { finishedAt } = workflow.status ?? {};
    if (finishedAt !== undefined && why.reason === 'OperatorFull') this.#events.recordRoundWaits(workflow, why.message);
    // A connection that is just being opened is not worth a write. A Workflow that ended and is to run again keeps its
    // old status until the new round begins.
    if (finishedAt !== undefined || (why.reason === 'Pending' && !showsObstacle(workflow)))
      return { requeueAfterMs: why.againMs };
    return this.#showWait(workflow, why);
  }

  async #showWait(workflow: Workflow, why: Wait): Promise<Requeue | undefined> {
    const { state, home } = workflow.status ?? {};
    const end = home === undefined ? neverStartedStatus(workflow, why, this.#deps) : undefined;
    if (end !== undefined) return this.finish(workflow, end);
    const status = waitingStatus(workflow, why, this.#deps);
    this.#shownUids.set(keyOf(workflow), runUidOf(workflow));
    const due = await this.#deps.writer.writeIfDue(workflow, status, () => status);
    if (due.written && state === undefined) this.#events.recordChange(workflow, status);
    return { requeueAfterMs: Math.min(why.againMs, due.again?.requeueAfterMs ?? Infinity) };
  }
}

/** Whether status gives a reason for not beginning that is outdated once its connection is being opened. */
function showsObstacle({ status }: Workflow): boolean {
  return status?.state !== undefined && status.state !== 'OperatorFull' && status.home === undefined;
}
