// The allowlist of S3 locations for which the operator may use its own IAM identity. Without it, any author of a Secret
// could make the operator delete another team's objects.
import { parseObjectPlace, type ObjectPlace } from './value-address.ts';

/**
 * Whether a namespace's store is within one of `locations`. They are written like the Secret's key `values`, and
 * `{namespace}` is replaced by the Secret's namespace.
 */
export function isIdentityPlace(store: ObjectPlace, namespace: string, places: readonly string[]): boolean {
  return places.some((text) => {
    const place = parseObjectPlace(text.replaceAll('{namespace}', namespace));
    return place.ok && isWithin(store, place.value);
  });
}

function isWithin(store: ObjectPlace, place: ObjectPlace): boolean {
  const isSameServer = store.tls === place.tls && store.host === place.host && store.port === place.port;
  return isSameServer && `${store.url}/`.startsWith(`${place.url}/`);
}

/** Returns the error for an invalid entry of the allowlist, or undefined if it is valid. */
export function problemOfPlace(text: string): string | undefined {
  const place = parseObjectPlace(text.replaceAll('{namespace}', 'namespace'));
  return place.ok ? undefined : place.error;
}
