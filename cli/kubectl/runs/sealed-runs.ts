// Reads the arguments and the result of a sealed run through the data API, and seals the copy that `resubmit` creates.
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { dataApiGroup, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import { isSealed, withUnsealed } from '#core/resources/sealing/sealed-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { collectionPath, objectPath, type Resource } from '#io/kube/resource.ts';
import { Unusable } from '../../exit-code.ts';
import type { Cluster } from '../cluster.ts';
import { formatCommandError } from '../format-error.ts';

const dataApi = { group: dataApiGroup, version: dataApiVersion };
const unsealedWorkflows: Resource = { ...dataApi, plural: 'unsealedworkflows', kind: 'UnsealedWorkflow' };
const sealRequests: Resource = { ...dataApi, plural: 'sealrequests', kind: 'SealRequest' };

/** Returns a run that is not sealed unchanged. Throws `Unusable`. */
export async function unsealRun<T extends Workflow>({ client }: Cluster, run: T): Promise<T> {
  if (!isSealed(run.spec)) return run;
  const text = await client
    .call({ method: 'GET', path: objectPath(unsealedWorkflows, run.metadata) })
    .catch(explain(`${run.metadata.name} is sealed, and the data API did not open it`));
  return withUnsealed(run, parseJson(text) as Workflow);
}

/** For commands that can do without the values, or have another source for them. */
export function unsealIfPossible<T extends Workflow>(cluster: Cluster, run: T): Promise<T> {
  return unsealRun(cluster, run).catch((error: unknown) => {
    if (error instanceof Unusable) return run;
    throw error;
  });
}

/** Returns the draft with a sealed spec, and with the name for which that is sealed. Throws `Unusable`. */
export async function sealDraft(
  { client }: Cluster,
  namespace: string,
  draft: { readonly metadata: Readonly<Record<string, unknown>>; readonly spec: unknown },
) {
  const text = await client
    .call({ method: 'POST', path: collectionPath(sealRequests, namespace), body: stringifyJson(draft) })
    .catch(explain('the data API did not seal the new Workflow'));
  const { metadata, spec } = parseJson(text) as Workflow;
  return { metadata: { ...draft.metadata, generateName: undefined, name: metadata.name }, spec };
}

function explain(what: string): (error: unknown) => never {
  return (error) => {
    throw isKubeError(error) && error.status !== undefined
      ? new Unusable(`${what}: ${formatCommandError(error)}`)
      : error;
  };
}
