// Polls a Workflow or CanvasRun (a run without a Workflow object) until it ends, for the commands of `kubectl arpeggio`
// that wait for a run.
import { setTimeout as pause } from 'node:timers/promises';
import { isCanvasRun } from '#core/resources/queue-contents/is-canvas-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { hasEnded } from '#core/reports/why/runs/has-ended.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import type { Invocation } from '../invocation.ts';
import { readCanvasRun } from './canvas-runs.ts';
import { warnOfMissing } from '../show-read.ts';

export { hasEnded };

/** The operator writes a status at most once a second. */
const pollIntervalMs = 1_000;

/**
 * Yields the run after each poll, until it has ended or the signal is aborted. It warns of a transient API error. Throws
 * `Unusable` if the Workflow is deleted.
 */
export async function* followRun(call: Invocation, workflow: Workflow): AsyncGenerator<Workflow> {
  const { signal } = call;
  yield workflow;
  for (let last = workflow; !hasEnded(last);) {
    await pause(pollIntervalMs, undefined, { signal }).catch(() => undefined);
    if (signal.aborted) return;
    try {
      last = await refreshRun(call, last);
    } catch (error) {
      if (!isKubeError(error) || !error.retryable) throw error;
      warnOfMissing(call, `the state of ${last.metadata.name} is not known until the cluster answers again`);
      continue;
    }
    yield last;
  }
}

/** Reads the current state of a run. A CanvasRun may be promoted at any time, and its Workflow has a different UID. */
export async function refreshRun(call: Invocation, run: Workflow): Promise<Workflow> {
  const { name, namespace, uid } = run.metadata;
  if (isCanvasRun(run)) {
    const found = await readCanvasRun(call, name, namespace);
    if (found === undefined)
      throw new Unusable(
        `run ${name} is no longer in Redis; kubectl get pastworkflow ${name} -n ${namespace} shows it if it ` +
          'has ended',
      );
    return found;
  }
  const found = await readObject<Workflow & KubeObject>(call.cluster.client, resources.workflows, { namespace, name });
  if (found?.metadata.uid !== uid)
    throw new Unusable(`Workflow ${name} was deleted; kubectl get pastworkflows -n ${namespace} shows how it ended`);
  return found;
}
