// Admission control for Workflows. It estimates the memory that each run needs in the operator, and makes new runs wait
// with the reason `OperatorFull` while the memory budget is used up. A run that has started is never stopped.
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { RunAdmission, runMemoryBudgetOf, type AdmissionRequest } from '#core/runs/workflow/admission/run-admission.ts';
import type { RunOutline } from '#core/runs/workflow/admission/run-outline.ts';
import { typicalCachedWorkflowBytes, estimateWorkflowMemory } from '#core/runs/workflow/admission/memory-estimate.ts';
import { hasDueWaits, isTrimmed, keptSpecOf, trimmedFactsOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import { keyOf } from '#io/kube/object.ts';
import type { RunEngine } from '../../engine/run-engine.ts';
import { isChildCanvas, largeBytesOf, sentCanvasOf } from '../../canvas-intake/canvas-workflow.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { StartDelay } from './workflow-home.ts';
import { isLive } from './workflow-settings.ts';

/** A Workflow is woken when it is admitted. Thousands may wait, so they rarely poll. */
const fallbackPollMs = 600_000;

/** The message has no numbers, because each change of it would cost a write for every waiting Workflow. */
const message =
  'the operator has no memory for more runs, so this one starts when others have ended; to run more at once, ' +
  "delete ended Workflows or raise the chart's resources.limits.memory, up to 4Gi";

const maxResumedAtOnceBytes = 32 * 1024;

type Deps = Pick<ControllerDeps, 'config' | 'reflectors' | 'canvasRuns'>;

interface Planned {
  readonly generation: number | undefined;
  readonly outline: RunOutline;
}

interface MemoryEstimate {
  readonly uid: string;
  readonly isObject: boolean;
  readonly copyBytes: number;
  readonly planned: Planned | undefined;
}

/** Accounts for the memory of all cached Workflows and their runs, and decides which runs may start. */
export class WorkflowAdmission {
  readonly #deps: Deps;
  readonly #wake: (key: string) => void;
  readonly #estimates = new Map<string, MemoryEstimate>();
  readonly #runs: RunAdmission;
  /** The keys of runs that only wait. `IdleRuns` limits their memory. */
  readonly #idle = new Set<string>();
  #copiesBytes = 0;
  #objects = 0;

  constructor(deps: Deps, wake: (key: string) => void) {
    this.#deps = deps;
    this.#wake = wake;
    this.#runs = new RunAdmission(() => {
      const unestimated = Math.max(0, deps.reflectors.workflows.size - this.#objects);
      return runMemoryBudgetOf(deps.config.memoryBytes, this.#copiesBytes + unestimated * typicalCachedWorkflowBytes);
    });
  }

  /** Call it for each change of a Workflow. A new leader thereby counts the running Workflows before it starts any. */
  onWorkflowChange(key: string): void {
    this.#estimate(key);
    this.#admit();
  }

  /** The cached outline of a Workflow that waits to start, unless the Workflow has changed since. */
  waitingOutlineOf(workflow: CachedWorkflow): RunOutline | undefined {
    const key = keyOf(workflow);
    const { uid, planned } = this.#estimates.get(key) ?? {};
    const isCurrent = uid === runUidOf(workflow) && planned?.generation === workflow.metadata.generation;
    return isCurrent && (isTrimmed(workflow) || !this.#runs.isAdmitted(key)) ? planned.outline : undefined;
  }

  rememberOutline(workflow: Workflow, outline: RunOutline): void {
    const key = keyOf(workflow);
    if (this.#estimates.get(key)?.uid === runUidOf(workflow))
      this.#estimate(key, { generation: workflow.metadata.generation, outline });
  }

  /** Requests admission. Returns undefined if the run may start. */
  waitOf(workflow: CachedWorkflow, outline: RunOutline, engine: Pick<RunEngine, 'has'>): StartDelay | undefined {
    const key = keyOf(workflow);
    const claim = this.#estimate(key, { generation: workflow.metadata.generation, outline });
    // The Workflow ended or was deleted while it was being planned.
    if (claim === undefined) return undefined;
    const cached = this.#deps.canvasRuns.workflowAt(key) ?? workflow;
    if (engine.has(runUidOf(workflow)) && !resumesByAdmission(cached)) this.#runs.hold(key, claim);
    else this.#runs.enqueue(key, claim);
    this.#admit(key);
    return this.#runs.isAdmitted(key) ? undefined : { reason: 'OperatorFull', message, againMs: fallbackPollMs };
  }

  /**
   * Call it when a Workflow has no driver and will not get one for now. A final status alone frees no memory: under
   * heavy load the driver stays for minutes after that.
   */
  release(key: string): void {
    if (!this.#runs.isAdmitted(key)) return;
    this.#runs.release(key);
    this.onWorkflowChange(key);
  }

  /** Charges a run with loops for the state slots that it has now, which may depend on the results of its tasks. */
  countSlots(key: string, reservedSlots: number): void {
    const planned = this.#estimates.get(key)?.planned;
    if (planned === undefined || planned.outline.reservedSlots === 0) return;
    if (reservedSlots > planned.outline.reservedSlots)
      this.#estimate(key, { ...planned, outline: { ...planned.outline, reservedSlots } });
  }

  /** Stops or resumes counting a run that has started. Returns the memory that it needs while it is loaded. */
  setIdle(key: string, isIdle: boolean): number {
    if (isIdle) {
      this.#idle.add(key);
      this.#runs.release(key);
    } else this.#idle.delete(key);
    const bytes = this.#estimate(key)?.bytes ?? 0;
    this.#admit();
    return bytes;
  }

  #admit(reconcilingKey?: string): void {
    for (const key of this.#runs.admit()) if (key !== reconcilingKey) this.#wake(key);
  }

  /** Accounts for the Workflow in its current state. Returns the memory that its run needs, if it is to have one. */
  #estimate(key: string, planned?: Planned): AdmissionRequest | undefined {
    const workflow = this.#deps.canvasRuns.workflowAt(key);
    const before = this.#estimates.get(key);
    this.#countCopy(before, -1);
    if (workflow === undefined) {
      this.#estimates.delete(key);
      this.#stopWaiting(key);
      return;
    }
    const same = before?.uid === runUidOf(workflow) ? before : undefined;
    if (same === undefined) this.#runs.release(key);
    return this.#count(key, workflow, planned ?? same?.planned);
  }

  #stopWaiting(key: string): undefined {
    if (!this.#runs.isAdmitted(key)) this.#runs.release(key);
    return undefined;
  }

  #countCopy(estimate: MemoryEstimate | undefined, sign: 1 | -1): void {
    this.#copiesBytes += sign * (estimate?.copyBytes ?? 0);
    if (estimate?.isObject === true) this.#objects += sign;
  }

  #count(key: string, workflow: CachedWorkflow, planned: Planned | undefined): AdmissionRequest | undefined {
    const { copyBytes, runBytes } = estimateWorkflowMemory(workflow, planned?.outline, largeBytesOf(workflow));
    const estimate = { uid: runUidOf(workflow), isObject: !isStoredCanvasRun(workflow), copyBytes, planned };
    this.#estimates.set(key, estimate);
    this.#countCopy(estimate, 1);
    if (!isLive(workflow) || workflow.metadata.deletionTimestamp !== undefined) {
      this.#stopWaiting(key);
      return;
    }
    const claim = { queue: admissionQueueOf(workflow), bytes: runBytes };
    if (this.#usesMemory(key, workflow)) this.#runs.hold(key, claim);
    return claim;
  }

  #usesMemory(key: string, workflow: CachedWorkflow): boolean {
    return (
      hasStarted(workflow) && !this.#idle.has(key) && (!resumesByAdmission(workflow) || this.#runs.isAdmitted(key))
    );
  }
}

/** A new leader must not load all large idle runs at once, nor may a timer that many smaller ones share. */
function resumesByAdmission(workflow: CachedWorkflow): boolean {
  const maxBytes = hasDueWaits(workflow) ? maxResumedAtOnceBytes : 0;
  return hasStarted(workflow) && (trimmedFactsOf(workflow)?.bytes ?? 0) > maxBytes;
}

function hasStarted({ status }: CachedWorkflow): boolean {
  return status?.home !== undefined && status.finishedAt === undefined;
}

/**
 * The admission queue in which a Workflow waits. Two kinds do not wait behind the other Workflows of their namespace:
 * cancelled ones, which only have handlers to run, and sent canvases, which a running task may be waiting for. For the
 * same reason, child canvases do not wait behind other sent canvases. Nor do runs that resume wait behind new ones.
 */
function admissionQueueOf(workflow: CachedWorkflow): string {
  const { namespace } = workflow.metadata;
  if (keptSpecOf(workflow).cancel === true) return `${namespace}/cancelled`;
  if (resumesByAdmission(workflow)) return `${namespace}/resumed`;
  if (sentCanvasOf(workflow) === undefined) return namespace;
  return `${namespace}/${isChildCanvas(workflow) ? 'inner' : 'sent'}`;
}
