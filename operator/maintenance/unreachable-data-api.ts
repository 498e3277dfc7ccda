import { dataApiRegistration } from '#core/resources/queue-contents/data-api-group.ts';
import { unreachableSince, type ApiService } from '#io/kube/api-service.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { readClusterObject } from '#io/kube/verbs.ts';
import type { Job, JobDeps } from './job.ts';

/** How long the data API may be away: a pod is replaced meanwhile. */
const AWAY_MS = 30_000;

/**
 * Watches over the registration of the data API. While an API server knows of an API that it
 * cannot reach, Kubernetes deletes no namespace, and kubectl complains at every command. So the registration of a data API
 * that is away is removed. The data API registers again when it is back.
 */
export const unregisterLostDataApi: Job = (deps) => ({
  everyMs: 15_000,
  failure: { message: 'no look at the data API was possible' },
  run: async () => {
    await removeUnreachable(deps, AWAY_MS).catch((error: unknown) => {
      // An installation without the data API does not give the operator the right to look.
      if (!isKubeError(error, 'Forbidden')) throw error;
    });
  },
});

/** Removes the registration if the API server could not reach the data API for so long. Resolves to whether it did. */
export async function removeUnreachable(
  { client, log, nowMs }: Pick<JobDeps, 'client' | 'log' | 'nowMs'>,
  awayMs: number,
): Promise<boolean> {
  const found = await readClusterObject<ApiService>(client, resources.apiServices, dataApiRegistration);
  const unreachable = unreachableSince(found);
  if (found === undefined || unreachable === undefined || !(nowMs() - unreachable.atMs >= awayMs)) return false;
  const { uid, resourceVersion } = found.metadata;
  await client.call({
    method: 'DELETE',
    path: `${collectionPath(resources.apiServices)}/${dataApiRegistration}`,
    body: JSON.stringify({ apiVersion: 'v1', kind: 'DeleteOptions', preconditions: { uid, resourceVersion } }),
  });
  log.warn(
    { why: unreachable.why },
    'the API server cannot reach the data API: its registration was removed until it is back, so that namespaces can be deleted',
  );
  return true;
}
