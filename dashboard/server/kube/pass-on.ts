// The dashboard server's proxy to the Kubernetes API. It forwards allowlisted requests below `/k8s` with the user's own
// token, so the user's RBAC applies, and streams the response back.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import { ApiFailure } from '#io/kube/api-failure.ts';
import type { ForwardedRequest, Forwarder } from '#io/kube/forwarder.ts';
import { bodyOf } from '../serving/body.ts';
import { requireSameOrigin } from '../serving/same-origin.ts';
import { judgeRequest, plainPath, refusedChange } from './allowed-request.ts';

export interface PassingOn {
  readonly forwarder: Pick<Forwarder, 'send'>;
  readonly token: string;
  /** Aborted when the client disconnects. */
  readonly signal: AbortSignal;
}

const json = 'application/json';

/** Forwards one request. Redirects are not followed. */
export async function passOn(
  request: IncomingMessage,
  response: ServerResponse,
  url: URL,
  { forwarder, token, signal }: PassingOn,
): Promise<void> {
  const { isLog, path, ...asked } = await allowedRequest(request, url);
  const answer = await forwarder.send({ ...asked, path, token, signal, isLong: isLog, accept: isLog ? '*/*' : json });
  if (answer.statusCode >= 300 && answer.statusCode < 400) {
    await answer.body.dump();
    throw new ApiFailure('BadGateway', 'the Kubernetes API answered with a redirect, which is not followed');
  }
  response.writeHead(answer.statusCode, {
    // Never copy the upstream content type: a log must be served as plain text even if it looks like HTML.
    'content-type': isLog && answer.statusCode === 200 ? 'text/plain; charset=utf-8' : json,
    ...(isLog ? { 'x-accel-buffering': 'no' } : {}),
    ...pick(answer.headers, ['retry-after', 'warning']),
  });
  response.flushHeaders();
  await pipeline(answer.body, response, { signal });
}

/** Throws `ApiFailure` if the request is not on the allowlist, or is a cross-origin write. */
async function allowedRequest(
  request: IncomingMessage,
  { pathname, searchParams: query }: URL,
): Promise<Pick<ForwardedRequest, 'method' | 'path' | 'body' | 'contentType'> & { readonly isLog: boolean }> {
  const { method = '', headers } = request;
  const path = plainPath(pathname.slice('/k8s'.length)) ?? '';
  const verdict = judgeRequest({ method, path, query });
  if (!verdict.isAllowed) throw new ApiFailure('Forbidden', verdict.why);
  const target = { method, path: query.size === 0 ? path : `${path}?${query.toString()}`, isLog: verdict.isLog };
  if (method === 'GET') return target;
  requireSameOrigin(headers);
  const body = await bodyOf(request);
  const refused = refusedChange(method, path, body);
  if (refused !== undefined) throw new ApiFailure('BadRequest', refused);
  return body === '' ? target : { ...target, body, contentType: headers['content-type'] ?? json };
}

type Headers = Readonly<Record<string, string | string[] | undefined>>;

function pick(headers: Headers, names: readonly string[]): Record<string, string | string[]> {
  const found = names.flatMap((name) => (headers[name] === undefined ? [] : [[name, headers[name]] as const]));
  return Object.fromEntries(found);
}
