// Reads, writes and patches the Kubernetes Lease object on which leader election is built (`lease.ts`,
// `shared-lease.ts`). All calls use the connection pool that is reserved for the Lease.
import { stringifyJson } from '#core/base/json-text.ts';
import type { KubeClient } from './client.ts';
import { isKubeError } from './kube-error.ts';
import type { KubeObject, ObjectName } from './object.ts';
import { apiVersionOf, collectionPath, objectPath, resources } from './resource.ts';

export interface LeaseSpec {
  readonly holderIdentity?: string;
  readonly leaseDurationSeconds?: number;
  readonly acquireTime?: string;
  readonly renewTime?: string;
  readonly leaseTransitions?: number;
}

export interface LeaseObject extends KubeObject {
  readonly spec?: LeaseSpec;
}

export interface LeaseLocation {
  readonly client: KubeClient;
  readonly name: ObjectName;
}

/**
 * The most that one poll adds to the time for which a holder has not renewed. When a poll or its response is late, this
 * machine is probably overloaded. The holder may be as well, and then renews late although it is alive.
 */
export const MAX_SILENCE_PER_POLL_MS = 500;

/** Undefined if the Lease does not exist. Throws `KubeError`. */
export async function readLease({ client, name }: LeaseLocation): Promise<LeaseObject | undefined> {
  try {
    const path = objectPath(resources.leases, name);
    return JSON.parse(await client.call({ method: 'GET', path, lane: 'lease' })) as LeaseObject;
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    throw error;
  }
}

/**
 * Replaces the version of the Lease that `metadata` names, or creates the Lease if it names none. Undefined on a
 * conflict, which means that somebody else wrote first. Throws `KubeError`.
 */
export async function writeLease(
  { client, name }: LeaseLocation,
  lease: LeaseObject,
): Promise<LeaseObject | undefined> {
  const body = stringifyJson({ apiVersion: apiVersionOf(resources.leases), kind: resources.leases.kind, ...lease });
  const request =
    lease.metadata.resourceVersion === undefined
      ? ({ method: 'POST', path: collectionPath(resources.leases, name.namespace) } as const)
      : ({ method: 'PUT', path: objectPath(resources.leases, name) } as const);
  try {
    return JSON.parse(await client.call({ ...request, body, lane: 'lease' })) as LeaseObject;
  } catch (error) {
    if (isKubeError(error, 'Conflict') || isKubeError(error, 'AlreadyExists')) return undefined;
    throw error;
  }
}

/** Merge-patches the Lease, whatever its current version. Throws `KubeError`. */
export async function patchLease({ client, name }: LeaseLocation, patch: object, dryRun?: 'All'): Promise<LeaseObject> {
  const text = await client.call({
    method: 'PATCH',
    path: objectPath(resources.leases, name),
    query: { dryRun },
    lane: 'lease',
    contentType: 'application/merge-patch+json',
    body: stringifyJson(patch),
  });
  return JSON.parse(text) as LeaseObject;
}

/** Whether RBAC allows `patchLease`, tested with a dry run. Throws `KubeError` if that cannot be determined. */
export async function mayPatchLease(location: LeaseLocation): Promise<boolean> {
  try {
    await patchLease(location, {}, 'All');
    return true;
  } catch (error) {
    if (isKubeError(error, 'NotFound') || isKubeError(error, 'Forbidden')) return isKubeError(error, 'NotFound');
    throw error;
  }
}
