// Creates the operator's S3 client for the object store that holds a connection's large values. The operator uses its
// own cloud identity only for the locations that an administrator has listed in `identityPlaces`.
import { isAllowedIdentityLocation } from '#core/connection/identity-locations.ts';
import type { ObjectStoreAddress } from '#core/connection/value-address.ts';
import { S3ValueStore } from '#io/values/s3/s3-value-store.ts';
import { TemporaryCredentials, type S3Credentials } from '#io/values/s3/temporary-credentials.ts';
import { ValueStoreFailure } from '#io/values/value-store.ts';
import type { Config } from '../config.ts';
import type { OpenConnection } from './connection-state.ts';

/** Returns undefined if the connection has no object store. */
export function objectStoreOf(
  { ref, settings: { values: address, ca } }: Pick<OpenConnection, 'ref' | 'settings'>,
  { identity, identityPlaces = [] }: Pick<Config, 'identity' | 'identityPlaces'>,
): S3ValueStore | undefined {
  if (address === undefined || 'claim' in address) return undefined;
  const isAllowed = isAllowedIdentityLocation(address, ref.namespace, identityPlaces);
  return new S3ValueStore({
    address,
    ca,
    identity: isAllowed ? new TemporaryCredentials(identity) : deniedIdentity(address),
  });
}

function deniedIdentity({ url, region }: ObjectStoreAddress): { now(): Promise<S3Credentials> } {
  const remedy = `an administrator may add ${url}?region=${region} to connections.identityPlaces of the Helm chart`;
  const message =
    `the operator is not allowed to use its own cloud identity for ${url}, so it cannot delete old large values ` +
    `there; ${remedy}`;
  return { now: () => Promise.reject(new ValueStoreFailure(message, { isRefusal: true })) };
}
