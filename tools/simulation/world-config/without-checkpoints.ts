// Simulates runs whose checkpoint is too large for the Workflow's status, by removing it from the operator's requests
// to the API server.
import type { KubeClient, KubeRequest } from '#io/kube/client.ts';

/**
 * Matches the checkpoint in a first status, or as an operation of a patch. The body is not parsed, because that would
 * change its numbers.
 */
const checkpoint = /,"checkpoint":"[^"]+"|,\{"op":"add","path":"\/status\/checkpoint","value":"[^"]+"\}/;

/** Leaves the checkpoint out of every status. Simulated runs are small, so no checkpoint is too large by itself. */
export function withoutCheckpoints(client: KubeClient): KubeClient {
  const call = (request: KubeRequest): Promise<string> => {
    const body = request.body?.replace(checkpoint, '');
    return client.call(body === undefined ? request : { ...request, body });
  };
  return Object.assign(Object.create(client) as KubeClient, { call, watch: client.watch.bind(client) });
}
