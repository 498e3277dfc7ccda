// The allowlist of S3 locations for which the operator may use its own IAM identity. Without it, any author of a Secret
// could make the operator delete another team's objects.
import { parseObjectStoreLocation, type ObjectStoreLocation } from './value-address.ts';

/**
 * Whether a namespace's store is within one of `locations`. They are written like the Secret's key `values`, and
 * `{namespace}` is replaced by the Secret's namespace.
 */
export function isAllowedIdentityLocation(
  store: ObjectStoreLocation,
  namespace: string,
  locations: readonly string[],
): boolean {
  return locations.some((text) => {
    const location = parseObjectStoreLocation(text.replaceAll('{namespace}', namespace));
    return location.ok && isWithin(store, location.value);
  });
}

function isWithin(store: ObjectStoreLocation, location: ObjectStoreLocation): boolean {
  const isSameServer = store.tls === location.tls && store.host === location.host && store.port === location.port;
  return isSameServer && `${store.url}/`.startsWith(`${location.url}/`);
}

/** Returns the error for an invalid entry of the allowlist, or undefined if it is valid. */
export function validateIdentityLocation(text: string): string | undefined {
  const location = parseObjectStoreLocation(text.replaceAll('{namespace}', 'namespace'));
  return location.ok ? undefined : location.error;
}
