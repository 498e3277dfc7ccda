import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { connect, createServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { describeConnectFailure } from '#io/server-failure.ts';
import { makeCertificate } from '../../support/network/certificate.ts';

const files = makeCertificate();
const [ca, cert, key] = [files.ca, files.certificate, files.key].map((path) => readFileSync(path));

test.each([
  { maxVersion: 'TLSv1.3', trusts: ca, says: /^the server wants a client certificate/ },
  {
    maxVersion: 'TLSv1.2',
    trusts: ca,
    says: /^the server refuses the TLS handshake, and may want a client certificate/,
  },
  { maxVersion: 'TLSv1.3', trusts: undefined, says: /^the certificate of the server is not trusted/ },
] as const)(
  'a failed $maxVersion handshake with a server that demands a client certificate gives an error that explains the cause: $says',
  async ({ maxVersion, trusts, says }) => {
    const server = createServer({ ca, cert, key, maxVersion, requestCert: true }).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
    const [error] = (await once(connect({ ...address, ca: trusts }).resume(), 'error')) as [Error];
    expect(describeConnectFailure(address, error, () => 'the server')).toMatch(says);
  },
);
