// A controller that annotates each Workflow that has run. A restore from a backup drops status but keeps annotations,
// so this keeps a restored Workflow from running again.
import { ranAnnotation, ranNoteDueAtMs, ranNoteOf } from '#core/resources/restored-workflow.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { annotateObject } from '#io/kube/annotate.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import type { Requeue } from '../../control/controller.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';

/** Creates the controller and the subscription that triggers it. */
export function createRanNoteController(deps: ControllerDeps): ControllerSetup {
  const { workflows } = deps.reflectors;
  let unsubscribe = (): void => undefined;
  return {
    controller: { name: 'ran-note', reconcile: (key) => note(workflows.get(key), deps) },
    concurrency: 1,
    wire: (running) => {
      unsubscribe = workflows.subscribe(({ key, object }) => {
        if (lacksNote(object)) running.enqueue(key);
      });
    },
    close: () => {
      unsubscribe();
      return Promise.resolve();
    },
  };
}

/** A Workflow without a home has run nothing. */
function lacksNote(workflow: Workflow | undefined): workflow is Workflow {
  if (workflow?.status?.home === undefined) return false;
  return workflow.metadata.annotations?.[ranAnnotation] !== ranNoteOf(workflow);
}

async function note(workflow: Workflow | undefined, deps: ControllerDeps): Promise<Requeue | undefined> {
  if (!lacksNote(workflow)) return undefined;
  const { client, reflectors, log, nowMs } = deps;
  const leftMs = ranNoteDueAtMs(workflow) - nowMs();
  if (leftMs > 0) return { requeueAfterMs: leftMs };
  try {
    const noted = await annotateObject(client, resources.workflows, workflow, { [ranAnnotation]: ranNoteOf(workflow) });
    if (noted !== undefined) reflectors.workflows.adopt(noted);
  } catch (error) {
    if (!isKubeError(error) || error.retryable) throw error;
    log.warn({ workflow: workflow.metadata.name, err: error }, 'could not note that a Workflow has run');
  }
  return undefined;
}
