// The dashboard server's proxy to the Kubernetes API. It forwards allowlisted requests below `/k8s` with the user's own
// token, so the user's RBAC applies, and streams the response back.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import { ApiFailure } from '#io/kube/api-failure.ts';
import type { ForwardedRequest, Forwarder } from '#io/kube/forwarder.ts';
import { readRequestBody } from '../serving/body.ts';
import { requireSameOrigin } from '../serving/same-origin.ts';
import { checkAllowlist, canonicalPath, patchViolationOf } from './allowlist.ts';

export interface ProxyContext {
  readonly forwarder: Pick<Forwarder, 'send'>;
  readonly token: string;
  /** Aborted when the client disconnects. */
  readonly signal: AbortSignal;
}

const json = 'application/json';

/** Forwards one request. Redirects are not followed. */
export async function proxyToKubernetes(
  request: IncomingMessage,
  response: ServerResponse,
  url: URL,
  { forwarder, token, signal }: ProxyContext,
): Promise<void> {
  const { isLog, path, ...asked } = await validateRequest(request, url);
  const upstream = await forwarder.send({ ...asked, path, token, signal, isLong: isLog, accept: isLog ? '*/*' : json });
  if (upstream.statusCode >= 300 && upstream.statusCode < 400) {
    await upstream.body.dump();
    throw new ApiFailure(
      'BadGateway',
      'the Kubernetes API responded with a redirect, which the dashboard does not follow',
    );
  }
  response.writeHead(upstream.statusCode, {
    // Never copy the upstream content type: a log must be served as plain text even if it looks like HTML.
    'content-type': isLog && upstream.statusCode === 200 ? 'text/plain; charset=utf-8' : json,
    ...(isLog ? { 'x-accel-buffering': 'no' } : {}),
    ...pick(upstream.headers, ['retry-after', 'warning']),
  });
  response.flushHeaders();
  await pipeline(upstream.body, response, { signal });
}

/** Throws `ApiFailure` if the request is not on the allowlist, or is a cross-origin write. */
async function validateRequest(
  request: IncomingMessage,
  { pathname, searchParams: query }: URL,
): Promise<Pick<ForwardedRequest, 'method' | 'path' | 'body' | 'contentType'> & { readonly isLog: boolean }> {
  const { method = '', headers } = request;
  const path = canonicalPath(pathname.slice('/k8s'.length)) ?? '';
  const verdict = checkAllowlist({ method, path, query });
  if (!verdict.isAllowed) throw new ApiFailure('Forbidden', verdict.why);
  const target = { method, path: query.size === 0 ? path : `${path}?${query.toString()}`, isLog: verdict.isLog };
  if (method === 'GET') return target;
  requireSameOrigin(headers);
  const body = await readRequestBody(request);
  const violation = patchViolationOf(method, path, body);
  if (violation !== undefined) throw new ApiFailure('BadRequest', violation);
  return body === '' ? target : { ...target, body, contentType: headers['content-type'] ?? json };
}

type Headers = Readonly<Record<string, string | string[] | undefined>>;

function pick(headers: Headers, names: readonly string[]): Record<string, string | string[]> {
  const found = names.flatMap((name) => (headers[name] === undefined ? [] : [[name, headers[name]] as const]));
  return Object.fromEntries(found);
}
