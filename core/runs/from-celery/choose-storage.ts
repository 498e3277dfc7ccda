// Decides whether the run of a canvas that a Celery client sent is stored as a Workflow object, or only in Redis as a
// CanvasRun. `choose-driver.ts` separately decides whether the engine or the workers send its steps.

/**
 * - `Workflow`: an object in Kubernetes.
 * - `PromotedAtStart`: a CanvasRun that gets its Workflow immediately. Its canvas is offloaded, so it must be in Redis
 *   before the object exists.
 * - `AwaitingQuota`: a CanvasRun that gets its Workflow when its queue has quota for one, or when it has ended.
 * - `CanvasRun`: it gets a Workflow only if it needs one later, for example because it runs for `workflowAfter`.
 */
export type RunStorage = 'Workflow' | 'PromotedAtStart' | 'AwaitingQuota' | 'CanvasRun';

export interface StorageFacts {
  /** `spec.canvases.workflowAfter` of the queue. Without it, every canvas gets a Workflow. */
  readonly workflowAfter: string | undefined;
  /** Whether the canvas is too large for the spec of a Workflow. */
  readonly isTooLarge: boolean;
  /** Whether the canvas is stored outside the spec, because of its size or its hidden arguments. */
  readonly isOffloaded: boolean;
  readonly usesTemplate: boolean;
  /** Whether the run has `limit`. Only Workflows hold permits, so it gets one whatever the queue's quota says. */
  readonly hasLimit: boolean;
  /** Whether the queue may have another live Workflow. */
  readonly hasWorkflowQuota: boolean;
  /** Without a key no Workflow can be created. A run with `limit` then waits outside its queue, where it blocks no other. */
  readonly hasSealKey: boolean;
}

export function chooseStorage(facts: StorageFacts): RunStorage {
  const needsWorkflow = facts.workflowAfter === undefined || facts.isTooLarge || facts.usesTemplate;
  if (!needsWorkflow && !facts.hasLimit) return 'CanvasRun';
  if (!(facts.hasLimit ? facts.hasSealKey : facts.hasWorkflowQuota)) return 'AwaitingQuota';
  return facts.isOffloaded ? 'PromotedAtStart' : 'Workflow';
}

/** Whether a run that is stored in this way counts against its queue's quota of Workflows from its start. */
export function usesWorkflowQuota(storage: RunStorage): boolean {
  return storage === 'Workflow' || storage === 'PromotedAtStart';
}
