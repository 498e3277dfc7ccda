import { createServer, type IncomingHttpHeaders, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { fixedCredentials } from '#io/kube/credentials.ts';
import { Forwarder } from '#io/kube/forwarder.ts';
import { proxyToKubernetes } from '../../../../dashboard/server/kube/proxy.ts';

const closing: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  await Promise.all(closing.splice(0).map((close) => close()));
});

async function serve(listener: RequestListener): Promise<string> {
  const server: Server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  closing.push(async () => {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Opens a dashboard before an API server that answers like this. Its own account has a token, too. */
async function open(apiServer: RequestListener): Promise<string> {
  const kubeConfig = fixedCredentials(await serve(apiServer), { authorization: 'Bearer of the dashboard' });
  const forwarder = new Forwarder(kubeConfig);
  closing.push(() => forwarder.close());
  return serve((request, response) => {
    const url = new URL(`http://dashboard${request.url ?? ''}`);
    const { signal } = new AbortController();
    proxyToKubernetes(request, response, url, { forwarder, token: 'of-ann', signal }).catch((error: unknown) => {
      response.writeHead(599).end(String(error));
    });
  });
}

const log = '/k8s/api/v1/namespaces/shop/pods/cpu-1/log?follow=true';

describe("the dashboard server's proxy to the Kubernetes API", () => {
  test("forwards the user's token, and none of the user's other headers", async () => {
    let seen: IncomingHttpHeaders = {};
    const url = await open((request, response) => {
      seen = request.headers;
      response.end('{}');
    });
    const headers = { 'impersonate-user': 'admin', 'x-remote-user': 'admin', cookie: 'a=b' };
    await fetch(`${url}/k8s/apis/arpeggio.dev/v1alpha1/workflows`, { headers });
    expect(seen.authorization).toBe('Bearer of-ann');
    expect(Object.keys(seen).toSorted()).toEqual(['accept', 'authorization', 'connection', 'host', 'user-agent']);
  });

  test('streams a log back as plain text, whatever the log contains', async () => {
    const more = Promise.withResolvers<undefined>();
    const url = await open((_request, response) => {
      response.writeHead(200, { 'content-type': 'text/html', 'set-cookie': 'a=b' });
      response.write('<script>alert(1)</script>\n');
      void more.promise.then(() => response.end('the end\n'));
    });
    const response = await fetch(url + log);
    expect(response.headers.get('content-type')).toBe('text/plain; charset=utf-8');
    expect(response.headers.get('set-cookie')).toBeNull();
    const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
    expect((await reader?.read())?.value).toBe('<script>alert(1)</script>\n');
    more.resolve(undefined);
    expect((await reader?.read())?.value).toBe('the end\n');
  });

  test('never follows a redirect', async () => {
    let visits = 0;
    const elsewhere = await serve((_request, response) => {
      visits += 1;
      response.end('elsewhere');
    });
    const url = await open((_request, response) => {
      response.writeHead(302, { location: elsewhere }).end();
    });
    const response = await fetch(url + log, { redirect: 'manual' });
    expect(await response.text()).toContain('a redirect, which the dashboard does not follow');
    expect(visits).toBe(0);
  });
});
