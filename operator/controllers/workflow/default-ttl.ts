// Implements the chart's `workflowDefaults.ttlAfterFinished`. The default is written into the spec of a new Workflow,
// where its owner can see, change or remove it, and where a later change of the chart does not reach it.
import { stringifyJson } from '#core/base/json-text.ts';
import { gitopsOwnerOf } from '#core/resources/gitops-owner.ts';
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { restoredState } from '#core/resources/workflow/restored-workflow.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { limitOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { fieldManager } from '#io/kube/apply.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { keyOf } from '#io/kube/object.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { parseObject } from '#io/kube/verbs.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { withTicket } from './copy-template.ts';
import { ttlMsOf } from './workflow-settings.ts';

/** Argo CD and Flux would create a deleted Workflow again, and so run it again. */
export function needsDefaultTtl(workflow: CachedWorkflow, { config }: Pick<ControllerDeps, 'config'>): boolean {
  if (config.defaultTtl === undefined || ttlMsOf(workflow) !== undefined || isStoredCanvasRun(workflow)) return false;
  const isNew = (workflow.status?.state ?? 'TemplateNotFound') === 'TemplateNotFound';
  return isNew && restoredState(workflow) === undefined && gitopsOwnerOf(workflow.metadata) === undefined;
}

/** Resolves to whether the Workflow has changed, which reconciles it again. Throws `KubeError`. */
export async function setDefaultTtl(workflow: Workflow, deps: ControllerDeps): Promise<boolean> {
  const { client, config, reflectors, log } = deps;
  let current = limitOf(workflow) === undefined ? workflow : await withTicket(workflow, deps);
  const { resourceVersion } = current.metadata;
  try {
    const text = await client.call({
      method: 'PATCH',
      path: objectPath(resources.workflows, current.metadata),
      query: { fieldManager },
      contentType: 'application/merge-patch+json',
      body: stringifyJson({ metadata: { resourceVersion }, spec: { ttlAfterFinished: config.defaultTtl } }),
    });
    current = parseObject(resources.workflows, text) as Workflow;
  } catch (err) {
    if (!isKubeError(err) || err.retryable) throw err;
    log.warn({ workflow: keyOf(workflow), err }, 'could not set the default ttlAfterFinished; continuing without it');
  }
  reflectors.workflows.adopt(current);
  return current.metadata.resourceVersion !== workflow.metadata.resourceVersion;
}
