// The HTTP connection pools of a Kubernetes client: one each for ordinary calls, watches and Lease renewals, so that
// none of them waits behind another.
import type { Agent, Dispatcher } from 'undici';
import { sparePermits } from '#core/base/namespace-fair-queue.ts';
import { dispatcherFor } from './connector.ts';
import type { Route } from './credentials.ts';

/**
 * Selects a connection pool. Watches stay open for minutes, thousands of calls may queue, and a Lease must be renewed
 * within a second whatever else happens.
 */
export type PoolName = 'calls' | 'watches' | 'lease';

/**
 * Maximum number of concurrent calls; further ones queue. The API server gives one client a fair share of about this
 * size.
 */
const callConnections = 32;

/** The remaining connections are reserved for namespaces that have no call in progress. */
export const sharedCallLimit = callConnections - sparePermits;

/** The kept-alive connections of one client. Each opens when it is first needed, with one TLS handshake. */
export class ConnectionPools {
  readonly route: Route;
  readonly #agents: Readonly<Record<PoolName, Dispatcher>>;

  constructor(route: Route) {
    this.route = route;
    // HTTP/1.1, because on a shared HTTP/2 connection one slow or stuck stream can delay all others.
    const keepAlivePool = (limits: Agent.Options): Dispatcher =>
      dispatcherFor(route, { allowH2: false, keepAliveTimeout: 45_000, ...limits });
    this.#agents = {
      calls: keepAlivePool({ connections: callConnections, headersTimeout: 30_000, bodyTimeout: 30_000 }),
      watches: keepAlivePool({ headersTimeout: 30_000, bodyTimeout: 0 }),
      // Two for renewals, and one for reading and changing the partitions.
      lease: keepAlivePool({ connections: 3, headersTimeout: 3_000, bodyTimeout: 3_000 }),
    };
  }

  agent(lane: PoolName): Dispatcher {
    return this.#agents[lane];
  }

  /** Closes the connections after their running calls have ended. `destroy` interrupts the calls. */
  async close(): Promise<void> {
    await Promise.all(Object.values(this.#agents).map((agent) => agent.close()));
  }

  async destroy(): Promise<void> {
    await Promise.all(Object.values(this.#agents).map((agent) => agent.destroy()));
  }
}

export function sameRoute(one: Route, other: Route): boolean {
  const settings = ['ca', 'cert', 'key', 'servername', 'rejectUnauthorized'] as const;
  return one.proxy === other.proxy && settings.every((key) => one.tls[key] === other.tls[key]);
}
