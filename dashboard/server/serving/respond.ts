// The top-level HTTP handler of the dashboard's server. It sets the security headers, routes the request, and converts
// any error to a Kubernetes-style Status response.
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Log } from '#core/base/log.ts';
import { ApiFailure } from '#io/kube/api-failure.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { route, type ServerContext } from './routes.ts';
import { sendJson } from './send-json.ts';

const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "connect-src 'self'",
  "img-src 'self' data:",
  "frame-ancestors 'none'",
  "base-uri 'none'",
  "form-action 'self'",
  "require-trusted-types-for 'script'",
];

/** Set on every response, so that browsers run only the page's own scripts, and do not sniff content types. */
const securityHeaders: Readonly<Record<string, string>> = {
  'content-security-policy': policy.join('; '),
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'cache-control': 'no-store',
};

/** Handles one request, and never rejects. */
export async function respond(
  request: IncomingMessage,
  response: ServerResponse,
  context: ServerContext,
  log: Log,
): Promise<void> {
  for (const [name, value] of Object.entries(securityHeaders)) response.setHeader(name, value);
  const disconnected = new AbortController();
  response.once('close', () => disconnected.abort(new Error('the client closed the connection')));
  try {
    await route(request, response, context, disconnected.signal);
  } catch (error) {
    if (disconnected.signal.aborted) return;
    const failure = failureOf(error);
    const path = request.url?.split('?')[0];
    if (failure.code >= 500) log.warn({ err: error, method: request.method, path }, 'a request failed');
    // A partial response cannot be retracted. Closing the connection shows the client that it is incomplete.
    if (response.headersSent) response.destroy();
    else sendJson(response, failure.code, failure.toStatus());
  }
}

function failureOf(error: unknown): ApiFailure {
  if (error instanceof ApiFailure) return error;
  const options = { cause: error };
  if (isKubeError(error)) return new ApiFailure('ServiceUnavailable', 'the Kubernetes API is not responding', options);
  return new ApiFailure(
    'InternalError',
    "internal error in the dashboard server; see the dashboard's log for the cause",
    options,
  );
}
