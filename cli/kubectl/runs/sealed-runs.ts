// Reads the arguments and the result of a sealed run through the data API, and seals the copy that `resubmit` creates.
import { isSealed } from '#core/resources/sealing/sealed-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { readUnsealed, sealManifest } from '#io/kube/sealed-runs.ts';
import { Unusable } from '../../exit-code.ts';
import type { Cluster } from '../cluster.ts';
import { formatCommandError } from '../format-error.ts';

/** Returns a run that is not sealed unchanged. Throws `Unusable`. */
export async function unsealRun<T extends Workflow>({ client }: Cluster, run: T): Promise<T> {
  if (!isSealed(run.spec)) return run;
  return readUnsealed(client, run).catch(explain(`${run.metadata.name} is sealed, and the data API did not open it`));
}

/** For commands that can do without the values, or have another source for them. */
export function unsealIfPossible<T extends Workflow>(cluster: Cluster, run: T): Promise<T> {
  return unsealRun(cluster, run).catch((error: unknown) => {
    if (error instanceof Unusable) return run;
    throw error;
  });
}

/** Returns the draft with a sealed spec, and with the name for which that is sealed. Throws `Unusable`. */
export function sealDraft<T extends { readonly metadata: object; readonly spec: unknown }>(
  { client }: Cluster,
  namespace: string,
  draft: T,
): Promise<T> {
  return sealManifest(client, namespace, draft).catch(explain('the data API did not seal the new Workflow'));
}

function explain(what: string): (error: unknown) => never {
  return (error) => {
    throw isKubeError(error) && error.status !== undefined
      ? new Unusable(`${what}: ${formatCommandError(error)}`)
      : error;
  };
}
