import { isIP } from 'node:net';
import type { RedisAddress } from '#core/connection/redis-address.ts';
import { trustedCaOptions } from '../trusted-cas.ts';

/** The TLS options for connecting to a Redis server. `ca`: PEM of a CA to trust in addition to the public ones. */
export function tlsSettings(
  { host }: Pick<RedisAddress, 'host'>,
  ca: string | undefined,
): { readonly servername?: string; readonly ca?: string[] } {
  // SNI allows only host names, so it is left out for an IP address.
  return { ...(isIP(host) === 0 ? { servername: host } : {}), ...trustedCaOptions(ca) };
}
