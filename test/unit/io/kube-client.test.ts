import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import { noTelemetry } from '#core/reports/telemetry/telemetry.ts';
import { CallLimiter, maxCallsPerNamespace } from '#io/kube/call-limiter.ts';
import { KubeClient } from '#io/kube/client.ts';
import { fixedCredentials } from '#io/kube/credentials.ts';
import { listObjects } from '#io/kube/list.ts';
import { Reflector } from '#io/kube/reflector.ts';
import { resources } from '#io/kube/resource.ts';
import { ManualClock } from '../../support/fixtures/manual-clock.ts';

type Reply = { readonly status?: number; readonly retryAfter?: string; readonly body?: object } | 'StaysOpen';

/** A client of a server that gives these replies in turn, and then repeats the last. */
async function clientOf(...replies: readonly Reply[]) {
  const requests: { url: string; atMs: number }[] = [];
  const server = createServer((request, response) => {
    const reply = replies[requests.length] ?? replies.at(-1)!;
    requests.push({ url: request.url ?? '', atMs: performance.now() });
    if (reply === 'StaysOpen') {
      response.writeHead(200).flushHeaders();
      return;
    }
    const { status = 200, retryAfter, body = {} } = reply;
    response.writeHead(status, retryAfter === undefined ? {} : { 'retry-after': retryAfter }).end(JSON.stringify(body));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = new KubeClient(fixedCredentials(`http://127.0.0.1:${(server.address() as AddressInfo).port}`));
  onTestFinished(async () => {
    await client.close();
    server.close();
  });
  return { client, requests };
}

const post = { method: 'POST', path: '/things', body: '{}' } as const;
const throttled = { status: 429, retryAfter: '0.01' };

describe('a call that the Kubernetes API server throttles', () => {
  test.each([{ status: 429, retryAfter: '1' }, { status: 429 }, { status: 503, retryAfter: '1' }])(
    'is retried one second after the response %o',
    async (refusal) => {
      const { client, requests } = await clientOf(refusal, { body: { isMade: true } });
      expect(await client.call(post)).toBe('{"isMade":true}');
      expect(requests[1]!.atMs - requests[0]!.atMs).toBeGreaterThanOrEqual(1_000);
    },
  );

  test.each([
    { why: 'five retries were throttled too', reply: throttled, calls: 6 },
    { why: 'the server asks for an hour', reply: { status: 429, retryAfter: '3600' }, calls: 1, retryAfterMs: 60_000 },
    { why: 'it may have taken effect', reply: { status: 504, retryAfter: '0.01' }, calls: 1 },
    { why: 'it is about the Lease', reply: throttled, calls: 1, lane: 'lease' as const },
  ])(
    'fails without a further retry when $why',
    async ({ reply, calls, lane = 'calls' as const, retryAfterMs = 10 }) => {
      const { client, requests } = await clientOf(reply);
      await expect(client.call({ ...post, lane })).rejects.toMatchObject({ status: reply.status, retryAfterMs });
      expect(requests).toHaveLength(calls);
    },
  );

  test('stops waiting for its retry when its AbortSignal fires', async () => {
    const { client, requests } = await clientOf({ status: 429, retryAfter: '30' });
    const stopping = new AbortController();
    const calling = client.call({ ...post, signal: stopping.signal });
    await expect.poll(() => requests).toHaveLength(1);
    stopping.abort(new Error('enough'));
    await expect(calling).rejects.toThrow('enough');
  });

  test('is retried for only the throttled page of a list, and the earlier pages are kept', async () => {
    const page = (name: string, next: string): Reply => ({
      body: { metadata: { resourceVersion: '7', continue: next }, items: [{ metadata: { name } }] },
    });
    const { client, requests } = await clientOf(page('a', 'more'), throttled, page('b', ''));
    const { objects } = await listObjects(client, { resource: resources.pods });
    expect(objects.map(({ metadata }) => metadata.name)).toEqual(['a', 'b']);
    expect(requests.map(({ url }) => url.includes('continue=more'))).toEqual([false, true, true]);
  });
});

test('a Kubernetes watch that receives nothing is reopened without an error, a warning or a new list request', async () => {
  const { client, requests } = await clientOf({ body: { metadata: { resourceVersion: '7' }, items: [] } }, 'StaysOpen');
  const complaints = [] as string[];
  const stopping = new AbortController();
  const nothing = () => undefined;
  const complain = (_: object, message: string): void => void complaints.push(message);
  const running = new Reflector({
    client,
    scope: { resource: resources.pods },
    namespaces: [],
    inactivityMs: 20,
    log: { debug: nothing, info: nothing, warn: complain, error: complain },
    telemetry: { ...noTelemetry, watchFailed: (resource) => void complaints.push(resource) },
  }).run(stopping.signal);
  await expect.poll(() => requests.length, { timeout: 30_000 }).toBeGreaterThan(8);
  stopping.abort();
  await running;
  expect(complaints).toEqual([]);
  expect(requests.filter(({ url }) => !url.includes('watch=true'))).toHaveLength(1);
});

test('a Kubernetes API call that is queued behind hanging calls times out, is never sent, and uses up no concurrency', async () => {
  const clock = new ManualClock();
  const limiter = new CallLimiter(32, { nowMs: () => clock.nowMs(), after: clock.after.bind(clock), random: () => 0 });
  const silence = Promise.withResolvers<undefined>();
  const made = [] as string[];
  const call = (name: string, until: Promise<unknown>) => limiter.run('/things', () => (made.push(name), until));
  const many = (name: string, until: Promise<unknown>) =>
    Array.from({ length: maxCallsPerNamespace }, () => call(name, until));
  const first = many('first', silence.promise);
  const late = call('late', Promise.resolve()).catch((error: unknown) => error);
  await clock.advance(120_000);
  expect(await late).toMatchObject({ code: 'TimedOut' });
  silence.resolve(undefined);
  await Promise.all(first);
  void many('next', new Promise(() => undefined));
  await clock.advance(0);
  expect(made.filter((name) => name !== 'first')).toEqual(Array.from({ length: maxCallsPerNamespace }, () => 'next'));
});
