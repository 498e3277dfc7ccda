// Generates a throwaway certificate authority and a server certificate, for tests of TLS connections.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sharedTempFolder } from '../vitest/shared-temp-folder.ts';

/** The paths of a server certificate, of its key, and of the certificate of the authority that signed it. */
export interface TestCertificate {
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
}

/**
 * Creates an untrusted authority and a certificate that it signs, by default for `localhost`. Requires `openssl`. Plain
 * Celery on Python 3.13 and later accepts the authority only with `hasKeyUsage`.
 */
export function makeCertificate(names = 'DNS:localhost,IP:127.0.0.1', { hasKeyUsage = false } = {}): TestCertificate {
  const folder = mkdtempSync(join(sharedTempFolder(), 'tls-'));
  const file = (name: string): string => join(folder, name);
  const run = (...args: readonly string[]): void => {
    execFileSync('openssl', args, { stdio: 'ignore' });
  };
  const request = ['req', '-newkey', 'rsa:2048', '-nodes', '-keyout'];
  const authority = ['-subj', '/CN=test authority', ...(hasKeyUsage ? ['-addext', 'keyUsage=keyCertSign'] : [])];
  run(...request, file('ca.key'), '-x509', '-out', file('ca.crt'), ...authority, '-days', '2');
  run(...request, file('key'), '-out', file('request'), '-subj', '/CN=localhost');
  writeFileSync(file('names'), `subjectAltName=${names}`);
  const signed = ['-CA', file('ca.crt'), '-CAkey', file('ca.key'), '-CAcreateserial', '-extfile', file('names')];
  run('x509', '-req', '-in', file('request'), ...signed, '-out', file('crt'), '-days', '2');
  return { ca: file('ca.crt'), certificate: file('crt'), key: file('key') };
}
