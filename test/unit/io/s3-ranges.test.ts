import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parseObjectStoreLocation } from '#core/connection/value-address.ts';
import { S3ValueStore } from '#io/values/s3/s3-value-store.ts';

type Answer = (response: ServerResponse, request: IncomingMessage) => unknown;

const MIB = 1024 ** 2;
const content = randomBytes(3 * MIB + 1);
const firstRange = { 'content-range': `bytes 0-${MIB - 1}/${content.length}` };

const serve: Answer = (response, { headers }) => {
  if (headers.range === undefined) return response.end(content);
  const [first = 0, last = 0] = headers.range.slice('bytes='.length).split('-').map(Number);
  response.writeHead(206, { 'content-range': `bytes ${first}-${last}/${content.length}` });
  return response.end(content.subarray(first, last + 1));
};

const isFirst = ({ headers }: IncomingMessage) => headers.range?.startsWith('bytes=0-') === true;

async function storeThat(answer: Answer) {
  const requests: IncomingMessage[] = [];
  const server = createServer((request, response) => void (requests.push(request), answer(response, request)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const place = parseObjectStoreLocation(`s3://bucket?endpoint=http://127.0.0.1:${port}`);
  if (!place.ok) throw new Error(place.error);
  const store = new S3ValueStore({ address: { ...place.value, accessKey: 'a', secretKey: 'b' } });
  const get = (bytes = content.length) => store.get({ run: 'run', digest: '0' }, bytes);
  return { requests, get, isIntact: async (bytes?: number) => (await get(bytes))?.equals(content) };
}

describe('a large value in an object store', () => {
  test('is read in parallel ranges, on connections that stay open', async () => {
    const waiting: (() => unknown)[] = [];
    const { requests, isIntact } = await storeThat((...exchange) => {
      if (waiting.push(() => serve(...exchange)) === 3) for (const answer of waiting.splice(0)) answer();
    });
    expect([await isIntact(), await isIntact()]).toEqual([true, true]);
    expect([requests.length, new Set(requests.map(({ socket }) => socket)).size]).toEqual([6, 3]);
  });

  test.each<[string, Answer]>([
    ['ignored', (response) => response.end(content)],
    ['throttled', (response) => response.writeHead(503).end()],
    ['shifted', (response) => response.writeHead(206, { 'content-range': 'bytes 1-2/3' }).end(Buffer.alloc(MIB))],
    ['short', (response) => response.writeHead(206, firstRange).end('x')],
    ['cut off', (response) => response.writeHead(206, firstRange).write('x', () => response.destroy())],
  ])('is read with one request if a range is %s', async (_, fault) => {
    const { isIntact } = await storeThat((response, request) => (isFirst(request) ? fault : serve)(response, request));
    expect(await isIntact()).toBe(true);
  });

  test.each([2 * MIB, 2 ** 40])('is read whole if its reference gives the wrong size %i', async (bytes) => {
    expect(await (await storeThat(serve)).isIntact(bytes)).toBe(true);
  });

  test('is missing if it is deleted between its ranges', async () => {
    const { get } = await storeThat((response, request) =>
      isFirst(request) ? serve(response, request) : response.writeHead(404).end('<Code>NoSuchKey</Code>'),
    );
    expect(await get()).toBeUndefined();
  });

  test('is not requested whole if no range gets a response', async () => {
    const { requests, get } = await storeThat((response) => response.destroy());
    await expect(get()).rejects.toThrow(/value store/);
    expect(requests).toHaveLength(3);
  });

  test('is requested again at once if the store closes a kept connection', async () => {
    const used = new WeakSet();
    const { isIntact } = await storeThat((response, request) => {
      if (used.has(request.socket)) return response.destroy();
      used.add(request.socket);
      return serve(response, request);
    });
    expect([await isIntact(0), await isIntact(0)]).toEqual([true, true]);
  });

  test('is read with one request while other values use all ranges of the process', async () => {
    const waiting: (() => unknown)[] = [];
    const { requests, isIntact } = await storeThat((...exchange) => {
      if (waiting.push(() => serve(...exchange)) === 34) for (const answer of waiting) answer();
    });
    await Promise.all(Array.from({ length: 13 }, () => isIntact()));
    expect(requests.filter(({ headers }) => headers.range === undefined)).toHaveLength(2);
  });
});
