// The two API server writes that promote a CanvasRun (a run that exists only in Redis) to a Workflow: create the
// object, then copy the run's status to it. Both are idempotent. `Promotions` decides when they run.
import { plainLine } from '#core/base/plain-text.ts';
import {
  promotedRunAnnotation,
  promotionOriginOf,
  type StoredCanvasRun,
} from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { withGitOpsCondition } from '#core/runs/workflow/status/gitops-conditions.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { KubeEventInput, EventRecorder } from '#io/kube/event-recorder.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { patchStatus } from '#io/kube/patch-status.ts';
import { createObject, readObject } from '#io/kube/verbs.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { SealKeys } from '#io/sealing/seal-keys.ts';
import { sealResult, sealWorkflow } from '#io/sealing/sealed-workflow.ts';
import { WorkflowEvents } from '../controllers/workflow/workflow-events.ts';

export interface PromotionDeps {
  readonly client: KubeClient;
  readonly events: Pick<EventRecorder, 'recordEvent'>;
  readonly sealKeys: SealKeys;
}

export type WorkflowCreation =
  | { readonly is: 'Made'; readonly workflow: Workflow }
  /** The run continues without a Workflow. */
  | { readonly is: 'Refused'; readonly why: string }
  | { readonly is: 'NamespaceGone' };

/** Creates the Workflow of a sent canvas in sealed form. Throws `KubeError` and `SealKeyUnavailable`. */
export async function createSealedWorkflow(wanted: KubeObject, deps: PromotionDeps): Promise<Workflow> {
  return createObject<Workflow>(deps.client, resources.workflows, await sealWorkflow(wanted, deps.sealKeys));
}

/** Creates the Workflow of a run, or finds the one that an earlier attempt created. Throws `KubeError`. */
export async function createWorkflowForRun(run: StoredCanvasRun, deps: PromotionDeps): Promise<WorkflowCreation> {
  const { apiVersion, kind, spec, objectless } = run;
  const { name, namespace, uid, labels = {} } = run.metadata;
  const annotations = { ...run.metadata.annotations, [promotedRunAnnotation]: `${objectless.connection}/${uid}` };
  const manifest = { apiVersion, kind, metadata: { name, namespace, labels, annotations }, spec };
  try {
    return { is: 'Made', workflow: await createSealedWorkflow(manifest, deps) };
  } catch (error) {
    if (!isKubeError(error) || error.retryable) throw error;
    if (error.isNamespaceGoing || error.code === 'NotFound') return { is: 'NamespaceGone' };
    // The API server reports an exceeded quota before a name conflict, so the Workflow may exist despite the error.
    const found = await readObject<Workflow>(deps.client, resources.workflows, { namespace, name });
    if (found !== undefined && promotionOriginOf(found)?.uid === uid) return { is: 'Made', workflow: found };
    return { is: 'Refused', why: error.message };
  }
}

/** Writes the run's status to its Workflow. From this write on, the Workflow owns the run. Throws `KubeError`. */
export async function transferRunTo(workflow: Workflow, run: StoredCanvasRun, deps: PromotionDeps): Promise<void> {
  const runUid = run.metadata.uid;
  if (workflow.status?.runUid === runUid) return;
  const status = { ...statusAtFirstGeneration(run), runUid };
  await patchStatus(deps.client, resources.workflows, workflow, await sealResult(workflow, status, deps.sealKeys));
  recordCanvasWarnings({ resource: resources.workflows, regarding: workflow }, run.objectless.notes, deps);
  new WorkflowEvents(deps.events).recordChange(workflow, status);
}

/** Records a warning Event for each part of a canvas that its run leaves out. */
export function recordCanvasWarnings(
  at: Pick<KubeEventInput, 'resource' | 'regarding'>,
  warnings: readonly string[],
  { events }: Pick<PromotionDeps, 'events'>,
): void {
  for (const warning of warnings)
    events.recordEvent({
      ...at,
      type: 'Warning',
      action: 'Create',
      reason: 'CanvasSimplified',
      message: plainLine(warning),
    });
}

/** Adapts the run's status to a new object, which starts at generation 1 however often the run was changed before. */
function statusAtFirstGeneration({ status, metadata }: StoredCanvasRun): Workflow['status'] {
  if (status === undefined) return undefined;
  const observedGeneration = Number(status.observedGeneration === metadata.generation);
  const conditions = withGitOpsCondition(status.conditions ?? []).map((condition) => ({
    ...condition,
    observedGeneration,
  }));
  return { ...status, observedGeneration, conditions };
}
