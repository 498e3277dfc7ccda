// Pure functions that return an updated copy of a CanvasRun. A CanvasRun has the shape of a Workflow object but is
// stored in Redis, so these functions do the versioning that the API server would do.
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { CanvasRunRequest } from '#io/canvas-runs/run-queries.ts';
import { isLive, isRetryable, keptSettingsOf } from '../controllers/workflow/workflow-settings.ts';

/**
 * As for a Kubernetes object, each change increments `resourceVersion`, and a change of the spec increments
 * `generation`.
 */
function changed(run: StoredCanvasRun, change: Partial<StoredCanvasRun>): StoredCanvasRun {
  const resourceVersion = String(Number(run.metadata.resourceVersion) + 1);
  const generation = run.metadata.generation + Number('spec' in change);
  return { ...run, ...change, metadata: { ...run.metadata, resourceVersion, generation } };
}

/** `null` in the patch removes a field. */
export function withStatus(run: StoredCanvasRun, patch: object): StoredCanvasRun {
  const status: Record<string, unknown> = { ...run.status };
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) Reflect.deleteProperty(status, name);
    else if (value !== undefined) status[name] = value;
  }
  return changed(run, { status });
}

export function withSpec(run: StoredCanvasRun, patch: object): StoredCanvasRun {
  return changed(run, { spec: { ...(run.spec as object), ...patch } });
}

export function withPromotionRequested(run: StoredCanvasRun, isWanted: boolean): StoredCanvasRun {
  return changed(run, { objectless: { ...run.objectless, isWanted } });
}

/**
 * Records that the API server refused the run's Workflow. A quota may have capacity later, so in that case a run that
 * was promised a Workflow keeps the promise.
 */
export function withRefusal(run: StoredCanvasRun, why: string): StoredCanvasRun {
  const isOwed = run.objectless.isOwed === true && why.includes('exceeded quota');
  return changed(run, { objectless: { ...run.objectless, isWanted: false, isOwed } });
}

/** The spec patch that carries out a cancel or retry request. Undefined if there is nothing to do. */
export function specPatchForRequest(
  workflow: CachedWorkflow,
  request: Exclude<CanvasRunRequest, 'Workflow'>,
): object | undefined {
  const { cancel, retryFailed } = keptSettingsOf(workflow);
  if (request === 'Cancel') return isLive(workflow) && !cancel ? { cancel: true } : undefined;
  const again = { cancel: false, retryFailed: retryFailed + 1 };
  const helps = !isLive(workflow) && isRetryable(workflow) && again.retryFailed > (workflow.status?.retried ?? 0);
  return helps ? again : undefined;
}
