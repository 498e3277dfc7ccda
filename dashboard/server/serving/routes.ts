// Routes the requests of the dashboard's server: static files, `/api/session`, `/api/changes`, and the Kubernetes proxy
// below `/k8s`. Everything except the static files requires a valid token.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ApiFailure } from '#io/kube/api-failure.ts';
import type { Forwarder } from '#io/kube/forwarder.ts';
import type { Authorizer } from '../callers/authorizer.ts';
import type { AuthenticatedUser, Authenticator } from '../callers/authenticator.ts';
import { type ChangeStreamContext, sendChanges } from '../changes/send-changes.ts';
import { proxyToKubernetes } from '../kube/proxy.ts';
import { type StaticFiles, sendStaticFile } from './static-files.ts';
import { sendJson } from './send-json.ts';
import { type SessionSources, sessionOf } from './session.ts';
import type { StreamLimiter } from './stream-limiter.ts';

/** The dependencies of all handlers. */
export interface ServerContext extends Omit<ChangeStreamContext, 'signal'>, SessionSources {
  readonly files: StaticFiles;
  readonly signIn: Authenticator;
  readonly rights: Authorizer;
  readonly rows: ChangeStreamContext['rows'];
  readonly streamLimiter: StreamLimiter;
  readonly forwarder: Pick<Forwarder, 'send'>;
}

interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly url: URL;
  readonly known: AuthenticatedUser;
  /** Aborted when the client disconnects. */
  readonly signal: AbortSignal;
}

type Handler = (exchange: Exchange, context: ServerContext) => Promise<void>;

const routes: Readonly<Record<string, Handler>> = {
  'GET /api/session': async ({ response, known }, context) => {
    sendJson(response, 200, await sessionOf(known.caller, context));
  },
  'GET /api/changes': ({ response, url, known, signal }, context) =>
    withStreamPermit(known, context, () => sendChanges(response, url.searchParams, known, { ...context, signal })),
};

const proxyHandler: Handler = ({ request, response, url, known: { caller, token }, signal }, context) =>
  withStreamPermit({ caller, token }, context, () =>
    proxyToKubernetes(request, response, url, { forwarder: context.forwarder, token, signal }),
  );

/** Finds the handler for a request, authenticates the user, and calls the handler. */
export async function route(
  request: IncomingMessage,
  response: ServerResponse,
  context: ServerContext,
  signal: AbortSignal,
): Promise<void> {
  const { method = '', headers, socket } = request;
  const url = URL.parse(`http://dashboard${request.url ?? '/'}`);
  if (url === null) throw new ApiFailure('BadRequest', 'the request URL is invalid');
  const isRead = method === 'GET' || method === 'HEAD';
  if (isRead && sendStaticFile(context.files, url.pathname, request, response)) return;
  const handler = url.pathname.startsWith('/k8s/') ? proxyHandler : routes[`${method} ${url.pathname}`];
  if (handler === undefined) throw new ApiFailure('NotFound', 'the dashboard has no such page or endpoint');
  const known = await context.signIn.authenticate(authorizationOf(headers), socket.remoteAddress ?? '');
  await handler({ request, response, url, known, signal }, context);
}

/** OpenShift's oauth-proxy passes the token in a header of its own, and may put the user's name into `Authorization`. */
function authorizationOf({
  authorization,
  'x-forwarded-access-token': forwarded,
}: IncomingMessage['headers']): string | undefined {
  return typeof forwarded === 'string' && !/^Bearer /i.test(authorization ?? '')
    ? `Bearer ${forwarded}`
    : authorization;
}

/** Runs a handler under the limit on open requests for each user, because streams can stay open for a long time. */
async function withStreamPermit(
  { caller }: AuthenticatedUser,
  { streamLimiter }: ServerContext,
  handle: () => Promise<void>,
): Promise<void> {
  const release = streamLimiter.acquire(caller.user);
  try {
    await handle();
  } finally {
    release();
  }
}
