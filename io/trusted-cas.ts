import { getCACertificates } from 'node:tls';

/**
 * Builds the TLS option for the `ca.crt` of a connection Secret. That CA is trusted in addition to the public ones,
 * because the servers of one connection may have different CAs.
 */
export function trustedCaOptions(ca: string | undefined): { readonly ca?: string[] } {
  return ca === undefined ? {} : { ca: [...getCACertificates(), ca] };
}
