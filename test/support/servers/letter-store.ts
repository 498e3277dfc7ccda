// A fake value store for maps whose objects are known by their last byte: `c` is the input of the batch 2, and `C` its
// result. It can delay and refuse the upload of `C`.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { afterAll, afterEach, beforeAll, beforeEach } from 'vitest';

const letterOf = (content: Buffer | undefined): string => content?.toString('latin1', content.length - 1) ?? '';

export function letterStoreFixture() {
  const objects = new Map<string, Buffer>();
  const store = {
    requests: [] as string[],
    /** Resolves with the status of the upload of `C`. */
    upload: Promise.withResolvers<number>(),
    keys: () => ({
      values: `s3://bucket?endpoint=http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      valuesAccessKey: 'access',
      valuesSecretKey: 'secret',
    }),
  };
  const server = createServer((request, response) => {
    void buffer(request).then(async (body) => {
      const path = request.url ?? '';
      if (request.method === 'PUT') objects.set(path, body);
      store.requests.push(`${request.method} ${letterOf(objects.get(path))}`);
      response.statusCode = letterOf(body) === 'C' ? await store.upload.promise : 200;
      response.end(request.method === 'GET' ? objects.get(path) : '');
    });
  });
  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => void server.close());
  beforeEach(() => void Object.assign(store, { requests: [], upload: Promise.withResolvers() }));
  afterEach(() => store.upload.resolve(200));
  return store;
}
