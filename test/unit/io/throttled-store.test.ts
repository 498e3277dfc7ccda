/** Cloud Storage and R2 throttle writes to one name, and equal results of a run have the same name. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { errorText } from '#core/base/error-text.ts';
import { parseObjectStoreLocation } from '#core/connection/value-address.ts';
import { S3ValueStore } from '#io/values/s3/s3-value-store.ts';

const digest = 'a'.repeat(64);

test.each([
  { put: 429, head: 200, outcome: 'stored' },
  { put: 503, head: 200, outcome: 'stored' },
  { put: 429, head: 404, outcome: 'responded with HTTP status 429' },
  { put: 429, head: 429, outcome: 'responded with HTTP status 429' },
  { put: 403, head: 200, outcome: 'responded with HTTP status 403' },
])(
  'a throttled S3 upload counts as successful only if the object already exists: PUT $put and HEAD $head give "$outcome"',
  async ({ put, head, outcome }) => {
    const server = createServer(({ method, url }, response) => {
      const status = method === 'PUT' ? put : head;
      response.writeHead(url === `/bucket/run/${digest}` ? status : 404, { connection: 'close' }).end();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const place = parseObjectStoreLocation(
      `s3://bucket?endpoint=http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    );
    if (!place.ok) throw new Error(place.error);
    const store = new S3ValueStore({ address: { ...place.value, accessKey: 'a', secretKey: 'b' } });
    const upload = store.put({ run: 'run', digest }, Buffer.from('[]'));
    expect(await upload.then(() => 'stored', errorText)).toContain(outcome);
  },
);
