// Carries out the verdict of a run's `spec.limit` for the Workflow controller: lets the run pass, shows that it waits,
// ends it as skipped, or cancels it for a newer run.
import { limits } from '#core/base/limits.ts';
import { isSameJson } from '#core/base/same-json.ts';
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { listNames } from '#core/reports/why/runs/why-limit.ts';
import { pluralize } from '#core/reports/why/why.ts';
import { describeLimit, ticketOf, type RunLimit } from '#core/runs/workflow/admission/limit-queue.ts';
import { keyOf } from '#io/kube/object.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { patchSpec } from '#io/kube/verbs.ts';
import type { Requeue } from '../../control/controller.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { ActiveRuns } from './active-runs.ts';
import type { EndingHolders } from './ending-holders.ts';
import type { RunLimits } from './run-limits.ts';
import type { InactiveStatusWriter } from './inactive-status-writer.ts';
import type { WorkflowAdmission } from './workflow-admission.ts';
import type { WorkflowEvents } from './workflow-events.ts';
import { waitingStatus } from './workflow-status.ts';
import type { WorkflowStatusWriter } from './workflow-status-writer.ts';

/** How soon to ask again while the operator lacks the facts for a verdict, or the tasks of a deleted run stop. */
const recheckMs = 250;
/** A run is woken when its verdict changes. Thousands may wait, so they rarely poll. */
const fallbackPollMs = 600_000;

export interface LimitGateDeps extends Pick<ControllerDeps, 'client' | 'config' | 'nowMs'> {
  readonly runLimits: RunLimits;
  readonly endingHolders: EndingHolders;
  readonly writer: WorkflowStatusWriter;
  readonly admission: WorkflowAdmission;
  readonly activeRuns: ActiveRuns;
  readonly inactive: InactiveStatusWriter;
  readonly workflowEvents: WorkflowEvents;
}

/** Returns `Passed` if the run holds a permit. Anything else is the result of the reconcile. */
export async function passLimit(
  workflow: CachedWorkflow,
  limit: RunLimit,
  deps: LimitGateDeps,
): Promise<'Passed' | Requeue | undefined> {
  const verdict = await deps.runLimits.verdictOf(workflow);
  if (verdict === undefined) return awaitVerdict(workflow, deps);
  if (!('by' in verdict))
    return verdict.is === 'Run' ? passDeleted(workflow, limit, deps) : awaitPermit(workflow, limit, deps);
  if (verdict.is === 'Cancel')
    return cancel(workflow, `the run is cancelled, because ${verdict.by} replaces it in ${describeLimit(limit)}`, deps);
  if (await deps.endingHolders.delaysSkipOf(workflow)) return { requeueAfterMs: recheckMs };
  const message = `the run was skipped, because ${describeLimit(limit)} was held by ${verdict.by}`;
  return deps.inactive.finish(workflow, waitingStatus(workflow, { reason: 'Skipped', message }, deps));
}

async function awaitVerdict(workflow: CachedWorkflow, deps: LimitGateDeps): Promise<Requeue | undefined> {
  if (!isStoredCanvasRun(workflow) || workflow.objectless.isWanted) return { requeueAfterMs: recheckMs };
  if (workflow.objectless.isOwed) return { requeueAfterMs: fallbackPollMs };
  const message =
    'a canvas with a limit needs a Workflow object, which the API server refused; check the quotas and admission ' +
    'policies of the namespace, and send the canvas again';
  return deps.inactive.finish(workflow, waitingStatus(workflow, { reason: 'Invalid', message }, deps));
}

/** A run that has been given the permit of a deleted one waits for the tasks of that run. */
async function passDeleted(
  workflow: CachedWorkflow,
  limit: RunLimit,
  deps: LimitGateDeps,
): Promise<'Passed' | Requeue | undefined> {
  const deleted = await deps.runLimits.deletedAheadOf(workflow);
  if (deleted === undefined) return { requeueAfterMs: recheckMs };
  if (deleted.length === 0) return 'Passed';
  const message =
    `the run waits until the tasks of the deleted ${deleted.length === 1 ? 'run' : 'runs'} ${listNames(deleted.toSorted())}, ` +
    `which held ${describeLimit(limit)}, have stopped; they get ${limits.stopGraceSeconds} s for that`;
  return showWaiting(workflow, { message, againMs: recheckMs }, deps);
}

function awaitPermit(workflow: CachedWorkflow, limit: RunLimit, deps: LimitGateDeps): Promise<Requeue | undefined> {
  const message = `the run waits for a permit of ${describeLimit(limit)}, which allows ${pluralize(limit.maxRunning, 'run')} at a time`;
  return showWaiting(workflow, { message, againMs: fallbackPollMs }, deps);
}

async function showWaiting(
  workflow: CachedWorkflow,
  { message, againMs }: { readonly message: string; readonly againMs: number },
  deps: LimitGateDeps,
): Promise<Requeue | undefined> {
  if (workflow.status?.finishedAt === undefined)
    return deps.inactive.wait(workflow, { reason: 'WaitingForLimit', message, againMs });
  // A retry keeps the status of the previous round, whose driver may still exist.
  await deps.activeRuns.end(runUidOf(workflow));
  deps.admission.release(keyOf(workflow));
  const ticket = ticketOf(workflow);
  if (!isSameJson(ticket, workflow.status.ticket ?? null)) {
    await deps.writer.write(workflow, { ticket });
    deps.workflowEvents.recordLimit(workflow, 'WaitingForLimit', message);
  }
  return { requeueAfterMs: againMs };
}

/** The watch reports the change, and the Workflow is then reconciled like any other that was cancelled. */
async function cancel(workflow: CachedWorkflow, message: string, deps: LimitGateDeps): Promise<undefined> {
  try {
    await patchSpec(deps.client, resources.workflows, workflow, { cancel: true });
    deps.workflowEvents.recordLimit(workflow, 'Replaced', message);
  } catch (error) {
    if (!isKubeError(error, 'NotFound')) throw error;
  }
  return undefined;
}
