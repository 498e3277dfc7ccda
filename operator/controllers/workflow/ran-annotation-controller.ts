// A controller that annotates each Workflow that has run. A restore from a backup drops status but keeps annotations,
// so this keeps a restored Workflow from running again.
import { ranAnnotation, ranMarkerDueAtMs, ranMarkerOf } from '#core/resources/workflow/restored-workflow.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { annotateObject } from '#io/kube/annotate.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import type { Requeue } from '../../control/controller.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';

/** Creates the controller and the subscription that triggers it. */
export function createRanAnnotationController(deps: ControllerDeps): ControllerSetup {
  const { workflows } = deps.reflectors;
  let unsubscribe = (): void => undefined;
  return {
    controller: { name: 'ran-note', reconcile: (key) => annotate(workflows.get(key), deps) },
    concurrency: 1,
    wire: (running) => {
      unsubscribe = workflows.subscribe(({ key, object }) => {
        if (needsAnnotation(object)) running.enqueue(key);
      });
    },
    close: () => {
      unsubscribe();
      return Promise.resolve();
    },
  };
}

/** A Workflow without a home has run nothing. */
function needsAnnotation(workflow: CachedWorkflow | undefined): workflow is Workflow {
  if (workflow?.status?.home === undefined) return false;
  return workflow.metadata.annotations?.[ranAnnotation] !== ranMarkerOf(workflow);
}

async function annotate(workflow: CachedWorkflow | undefined, deps: ControllerDeps): Promise<Requeue | undefined> {
  if (!needsAnnotation(workflow)) return undefined;
  const { client, reflectors, log, nowMs } = deps;
  const remainingMs = ranMarkerDueAtMs(workflow) - nowMs();
  if (remainingMs > 0) return { requeueAfterMs: remainingMs };
  try {
    const annotated = await annotateObject(client, resources.workflows, workflow, {
      [ranAnnotation]: ranMarkerOf(workflow),
    });
    if (annotated !== undefined) reflectors.workflows.adopt(annotated);
  } catch (error) {
    if (!isKubeError(error) || error.retryable) throw error;
    log.warn({ workflow: workflow.metadata.name, err: error }, 'could not annotate a Workflow as having run');
  }
  return undefined;
}
