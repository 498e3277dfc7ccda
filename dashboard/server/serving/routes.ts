// Routes the requests of the dashboard's server: static files, `/api/session`, `/api/changes`, and the Kubernetes proxy
// below `/k8s`. Everything except the static files requires a valid token.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ApiFailure } from '#io/kube/api-failure.ts';
import type { Forwarder } from '#io/kube/forwarder.ts';
import type { Rights } from '../callers/rights.ts';
import type { SignedIn, SignIn } from '../callers/sign-in.ts';
import { type SendingChanges, sendChanges } from '../changes/send-changes.ts';
import { passOn } from '../kube/pass-on.ts';
import { type PageFiles, sendPageFile } from './page-files.ts';
import { sendJson } from './send-json.ts';
import { type SessionSources, sessionOf } from './session.ts';
import type { StreamLimiter } from './stream-places.ts';

/** The dependencies of all handlers. */
export interface ServerParts extends Omit<SendingChanges, 'signal'>, SessionSources {
  readonly files: PageFiles;
  readonly signIn: SignIn;
  readonly rights: Rights;
  readonly rows: SendingChanges['rows'];
  readonly streamLimiter: StreamLimiter;
  readonly forwarder: Pick<Forwarder, 'send'>;
}

interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly url: URL;
  readonly known: SignedIn;
  /** Aborted when the client disconnects. */
  readonly signal: AbortSignal;
}

type Route = (exchange: Exchange, parts: ServerParts) => Promise<void>;

const routes: Readonly<Record<string, Route>> = {
  'GET /api/session': async ({ response, known }, parts) => {
    sendJson(response, 200, await sessionOf(known.caller, parts));
  },
  'GET /api/changes': ({ response, url, known, signal }, parts) =>
    withStreamPermit(known, parts, () => sendChanges(response, url.searchParams, known, { ...parts, signal })),
};

const toKubernetes: Route = ({ request, response, url, known: { caller, token }, signal }, parts) =>
  withStreamPermit({ caller, token }, parts, () =>
    passOn(request, response, url, { forwarder: parts.forwarder, token, signal }),
  );

/** Finds the handler for a request, authenticates the user, and calls the handler. */
export async function route(
  request: IncomingMessage,
  response: ServerResponse,
  parts: ServerParts,
  signal: AbortSignal,
): Promise<void> {
  const { method = '', headers, socket } = request;
  const url = URL.parse(`http://dashboard${request.url ?? '/'}`);
  if (url === null) throw new ApiFailure('BadRequest', 'the address of the request is none');
  const isRead = method === 'GET' || method === 'HEAD';
  if (isRead && sendPageFile(parts.files, url.pathname, request, response)) return;
  const found = url.pathname.startsWith('/k8s/') ? toKubernetes : routes[`${method} ${url.pathname}`];
  if (found === undefined) throw new ApiFailure('NotFound', 'the dashboard has nothing here');
  const known = await parts.signIn.signIn(authorizationOf(headers), socket.remoteAddress ?? '');
  await found({ request, response, url, known, signal }, parts);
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
async function withStreamPermit({ caller }: SignedIn, { streamLimiter: places }: ServerParts, answer: () => Promise<void>): Promise<void> {
  const leave = places.take(caller.user);
  try {
    await answer();
  } finally {
    leave();
  }
}
