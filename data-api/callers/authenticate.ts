// Authentication for the data API, which is an aggregated Kubernetes API. It accepts only requests that the API server
// proxies, verified by its client certificate, and takes the user's identity from their headers.
import type { IncomingMessage } from 'node:http';
import { TLSSocket } from 'node:tls';
import type { Caller } from '#io/kube/caller.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { callerFromHeaders } from './caller.ts';
import type { FrontProxy } from './front-proxy.ts';

/**
 * Returns the caller. Throws `Unauthorized` unless the API server itself has proxied the request and names the user.
 */
export function authenticate({ socket, headersDistinct }: IncomingMessage, proxy: FrontProxy | undefined): Caller {
  const isFromProxy = proxy !== undefined && socket instanceof TLSSocket && hasProxyCertificate(socket, proxy);
  const caller = isFromProxy ? callerFromHeaders(headersDistinct, proxy.headers) : undefined;
  if (caller !== undefined) return caller;
  throw new ApiFailure(
    'Unauthorized',
    "the data API only accepts requests that the cluster's API server proxies: use kubectl, or send the request " +
      'to the API server',
  );
}

/** Whether the peer has presented the client certificate of the front proxy. */
function hasProxyCertificate(socket: TLSSocket, { allowedNames }: FrontProxy): boolean {
  if (!socket.authorized) return false;
  const { CN: name } = socket.getPeerCertificate().subject;
  return allowedNames.length === 0 || allowedNames.includes(String(name));
}
