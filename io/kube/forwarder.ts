// Proxies the dashboard's requests to the Kubernetes API with the user's own token, so that the user's RBAC rights
// apply.
import { type Dispatcher, request as send } from 'undici';
import { errorText } from '#core/base/error-text.ts';
import type { CredentialSource, Route } from './credentials.ts';
import { KubeError } from './kube-error.ts';
import { ConnectionPools, sameRoute } from './connection-pools.ts';

/** A user's request, to be made with that user's token. */
export interface ForwardedRequest {
  readonly method: string;
  /** Includes the query string. */
  readonly path: string;
  readonly token: string;
  readonly accept: string;
  readonly contentType?: string;
  readonly body?: string;
  /** Whether the response may stream for hours, as a log does. */
  readonly isLong: boolean;
  readonly signal: AbortSignal;
}

/** Never sends this program's own client certificate or token, so nobody can borrow its rights. */
export class Forwarder {
  readonly #credentials: CredentialSource;
  #pools: ConnectionPools | undefined;

  constructor(credentials: CredentialSource) {
    this.#credentials = credentials;
  }

  /** Resolves to any response, whatever its status. Throws `KubeError` if there is none. */
  async send(request: ForwardedRequest): Promise<Dispatcher.ResponseData> {
    const { method, path, token, accept, contentType, body, signal } = request;
    try {
      const { server, tls, proxy } = await this.#credentials.read();
      return await send(`${server}${path}`, {
        method,
        dispatcher: this.#poolsFor({ tls, proxy }).agent(request.isLong ? 'watches' : 'calls'),
        headers: {
          accept,
          authorization: `Bearer ${token}`,
          'user-agent': 'arpeggio-dashboard',
          ...(contentType === undefined ? {} : { 'content-type': contentType }),
        },
        ...(body === undefined ? {} : { body }),
        signal,
      });
    } catch (error) {
      if (signal.aborted) throw error;
      const call = `${method} ${path.split('?')[0] ?? ''}`;
      throw new KubeError('Unreachable', `the API server did not respond: ${errorText(error)}`, { call, cause: error });
    }
  }

  async close(): Promise<void> {
    await this.#pools?.destroy();
  }

  #poolsFor({ tls: { cert: _cert, key: _key, ...tls }, proxy }: Route): ConnectionPools {
    const route = { tls, proxy };
    if (this.#pools !== undefined && sameRoute(this.#pools.route, route)) return this.#pools;
    void this.#pools?.close().catch(() => undefined);
    this.#pools = new ConnectionPools(route);
    return this.#pools;
  }
}
