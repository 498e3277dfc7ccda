import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { identitySourceOf } from '#core/connection/pod-identity.ts';
import { parseObjectStoreLocation } from '#core/connection/value-address.ts';
import { S3ValueStore } from '#io/values/s3/s3-value-store.ts';
import { TemporaryCredentials } from '#io/values/s3/temporary-credentials.ts';

const cases = JSON.parse(readFileSync(new URL('./aws-cases.json', import.meta.url), 'utf8')) as {
  domains: Record<string, string>;
  storeErrors: [status: number, code: string, isRefusal: boolean, advice: string][];
  issuerErrors: [status: number, code: string, advice: string][];
};

/** The URL of a server on this machine that answers everything with this error. */
async function failingWith(status: number, code: string): Promise<string> {
  const server = createServer((_request, response) =>
    response.writeHead(status, { connection: 'close' }).end(`<Error><Code>${code}</Code></Error>`),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.each(Object.entries(cases.domains))(
  'the S3 and STS endpoints for the AWS region %s are under the domain %s',
  (region, domain) => {
    expect(parseObjectStoreLocation(`s3://bucket?region=${region}`)).toMatchObject({
      value: { host: `s3.${region}.${domain}` },
    });
    const env = { AWS_ROLE_ARN: 'role', AWS_WEB_IDENTITY_TOKEN_FILE: 'token', AWS_REGION: region };
    expect(identitySourceOf(env)?.url).toBe(`https://sts.${region}.${domain}`);
  },
);

test.each(cases.storeErrors)(
  'an S3 error is classified as permanent or not, with advice: HTTP %i %s, permanent: %s, advice: %j',
  async (...row) => {
    const [status, code, isRefusal, advice] = row;
    const place = parseObjectStoreLocation(`s3://bucket?endpoint=${await failingWith(status, code)}`);
    if (!place.ok) throw new Error(place.error);
    const store = new S3ValueStore({ address: { ...place.value, accessKey: 'a', secretKey: 'b' } });
    const failure = store.get({ run: 'run', digest: '0' });
    await expect(failure).rejects.toMatchObject({ isRefusal, message: expect.stringContaining(`${code}: `) as string });
    await expect(failure).rejects.toThrow(advice);
  },
);

test.each(cases.issuerErrors)(
  'an error from the AWS credentials endpoint comes with advice: HTTP %i %s gives %j',
  async (status, code, advice) => {
    const url = await failingWith(status, code);
    const keys = new TemporaryCredentials({ kind: 'Container', url, tokenFile: undefined, token: undefined });
    await expect(keys.now()).rejects.toThrow(advice);
  },
);
