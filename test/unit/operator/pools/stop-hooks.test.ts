import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import { built, commandOf, type Given } from './followed-pod.ts';

const attached = { celery: { pool: 'prefork' } };
const withHook = (preStop: object, container: object = {}): Given => ({
  container: { lifecycle: { preStop }, ...container },
  spec: attached,
});
const hookOf = (given: Given) => built(given).worker.lifecycle?.preStop?.exec?.command ?? [];

describe("the preStop hook of a following pool's worker", () => {
  test.each<[object, string[]]>([
    [{ exec: commandOf('/flush.sh $HOME') }, ['/flush.sh', '$HOME']],
    [{ exec: commandOf('supervisorctl stop celery-control') }, ['supervisorctl', 'stop', 'celery-control']],
    [{ sleep: { seconds: 7 } }, ['sleep', '7']],
  ])("ends with the container's own: %j", (preStop, own) => {
    expect(hookOf(withHook(preStop)).slice(4)).toEqual(own);
    expect(built(withHook(preStop)).changes).not.toContain('preStop');
  });

  test("sends the request of the container's `httpGet` hook", async () => {
    const requests: unknown[] = [];
    const server = createServer(({ url, headers }, response) => {
      requests.push([url, headers['x-key']]);
      response.end();
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const ports = [{ name: 'admin', containerPort: (server.address() as AddressInfo).port }];
    const httpHeaders = [{ name: 'X-Key', value: 'k' }];
    const httpGet = { host: '127.0.0.1', port: 'admin', path: 'quit?now=1', httpHeaders };
    const [program = '', ...args] = hookOf(withHook({ httpGet }, { ports })).slice(4);
    await promisify(execFile)(program, args);
    expect(requests).toEqual([['/quit?now=1', 'k']]);
  });

  test.each([
    'celery -A shop control shutdown',
    'sh -c $CELERY control cancel_consumer cpu',
    'python -c from shop.celery import app; app.control.shutdown()',
  ])('leaves out and reports `%s`, which would stop the other pods', (line) => {
    const given = withHook({ exec: commandOf(line) });
    expect(hookOf(given).slice(4)).toEqual([]);
    expect(built(given).changes).toContain('the preStop hook is left out, because it calls celery control');
  });

  test.each([
    [{}, 30],
    [{ terminationGracePeriodSeconds: 45 }, 45],
  ])('gives the container of a pod with %j %i seconds after the drain', (pod, seconds) => {
    expect(hookOf({ pod, spec: attached })[2]).toContain(`sleep ${seconds} `);
  });
});

describe("a following pool's sidecar", () => {
  const sidecarOf = (fields: object, pod: object = {}) =>
    built({ others: [{ name: 'side', ...commandOf('sh -c loop'), ...fields }], pod }).pod.initContainers?.[0];

  test('keeps its own hooks beside the one that ends it', () => {
    const postStart = { exec: commandOf('/begin') };
    const { lifecycle } = { ...sidecarOf({ lifecycle: { postStart, preStop: { sleep: { seconds: 3 } } } }) };
    expect(lifecycle).toEqual({
      postStart,
      preStop: { exec: { command: ['sh', '-c', expect.stringContaining('sleep 30 '), 'sh', 'sleep', '3'] } },
    });
  });

  test.each<[string, object, object]>([
    ['may have no shell', commandOf('/cloud-sql-proxy'), {}],
    [
      'may have no shell for its own hook',
      { ...commandOf('node a.js'), lifecycle: { preStop: { sleep: { seconds: 3 } } } },
      {},
    ],
    ['cannot see the worker', {}, { shareProcessNamespace: false }],
    ['has an `httpGet` hook', { lifecycle: { preStop: { httpGet: { port: 80 } } } }, {}],
  ])('gets no hook if it %s', (_why, fields, pod) => {
    expect(sidecarOf(fields, pod)?.lifecycle?.preStop?.exec).toBeUndefined();
  });
});
