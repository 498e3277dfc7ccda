// The Kubernetes client of a simulated operator. It has the interface of the product's client, but calls the fake API
// server over simulated links, and injects errors, throttling and conflicts.
import type { KubeClient, KubeRequest } from '#io/kube/client.ts';
import { errorOfResponse, KubeError } from '#io/kube/kube-error.ts';
import type { PoolName } from '#io/kube/connection-pools.ts';
import type { FaultKind } from '../kernel/faults.ts';
import { Link, type LinkOptions } from '../kernel/link.ts';
import { errorResponse, type ApiResponse } from './api-response.ts';
import type { FakeApiServer } from './fake-api-server.ts';
import { WatchStream } from './watch-stream.ts';

export interface LinkedKubeClientOptions extends Omit<LinkOptions, 'failure'> {
  readonly api: FakeApiServer;
  /** The typical delay from a change until a watch reports it. */
  readonly lagMs: number;
}

/** The same timeout as the product's client has for Lease calls. */
const leaseTimeoutMs = 3_000;

export function linkedKubeClient(options: LinkedKubeClientOptions): KubeClient {
  return new LinkedKubeClient(options) as unknown as KubeClient;
}

class LinkedKubeClient {
  readonly #options: LinkedKubeClientOptions;
  readonly #linkOptions: LinkOptions;

  constructor(options: LinkedKubeClientOptions) {
    this.#options = options;
    this.#linkOptions = { ...options, failure: (why) => new KubeError('Unreachable', why) };
  }

  async call(request: KubeRequest): Promise<string> {
    const { lane = 'calls' } = request;
    const what = `${request.method} ${request.path.replace(/.*\/namespaces\//, '')}`;
    const { api } = this.#options;
    const calling = this.#callWithTimeout(what, lane, () => this.#injectFault(request) ?? api.handle(request));
    const response = await unlessAborted(calling, request.signal);
    if (response.status < 300) return response.body;
    throw errorOfResponse(what, response.status, response.body, response.retryAfter);
  }

  async *watch(request: Omit<KubeRequest, 'method' | 'lane'>): AsyncGenerator<string, void, undefined> {
    const stream = new WatchStream(this.#options, request);
    const opening = this.#link().call('watch', () => {
      const response = this.#injectFault({ ...request, method: 'GET' });
      if (response === undefined && request.signal?.aborted !== true) stream.begin();
      return response;
    });
    const refused = await unlessAborted(opening, request.signal);
    if (refused !== undefined) throw errorOfResponse('watch', refused.status, refused.body, refused.retryAfter);
    yield* stream.lines();
  }

  /** Only calls about the Lease time out here. Other calls may take as long as they need. */
  async #callWithTimeout<T>(what: string, lane: PoolName, perform: () => T): Promise<T> {
    if (lane !== 'lease') return this.#link().call(what, perform);
    const { timeline, client } = this.#options;
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const late = (): void => reject(new KubeError('TimedOut', `${what}: no answer within ${leaseTimeoutMs} ms`));
    const stop = timeline.timer(leaseTimeoutMs, client, `${what} times out`, late);
    this.#link().call(what, perform).then(resolve, reject);
    try {
      return await promise;
    } finally {
      stop();
    }
  }

  /** Each call has its own link, as the real client has many connections. So any call may overtake another. */
  #link(): Link {
    return new Link(this.#linkOptions);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  /** May answer the request with an error, or make a conflicting write first. */
  #injectFault({ method, path, body, contentType = '' }: KubeRequest): ApiResponse | undefined {
    const { api, faults, client, timeline } = this.#options;
    const site = client.name;
    if (faults.maybeInject('ApiFails', site) !== undefined) return errorResponse(500, 'InternalError', 'etcd is away');
    const throttled = faults.maybeInject('ApiThrottles', site);
    if (throttled !== undefined) {
      const seconds = faults.size(throttled, 1, 8);
      faults.lasts(throttled, seconds * 1_000);
      return errorResponse(429, 'TooManyRequests', 'too many requests', String(seconds));
    }
    if (method !== 'PATCH') return undefined;
    if (faults.maybeInject('ApiConflict', site) !== undefined) touch(api, path, timeline.nowMs);
    return this.#refuseWrite(path, { body, contentType });
  }

  /** May reject a write, as a policy or quota of the cluster would. */
  #refuseWrite(path: string, { body = '', contentType }: { body?: string | undefined; contentType: string }) {
    const { faults, client } = this.#options;
    const isInjected = (kind: FaultKind): boolean => faults.maybeInject(kind, client.name) !== undefined;
    if (body.includes('/status/result"') && isInjected('ApiRefuses')) return errorResponse(422, 'Invalid', 'not this');
    const isDeployment = contentType.startsWith('application/apply-patch') && path.includes('/deployments/');
    return isDeployment && isInjected('DeploymentRefused')
      ? errorResponse(403, 'Forbidden', 'exceeded quota')
      : undefined;
  }
}

/** Rejects with the signal's reason as soon as it aborts. */
function unlessAborted<T>(call: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return call;
  return new Promise((resolve, reject) => {
    const end = (): void => reject(signal.reason as Error);
    if (signal.aborted) end();
    signal.addEventListener('abort', end, { once: true });
    void call.then(resolve, reject).finally(() => signal.removeEventListener('abort', end));
  });
}

/** Changes a label, as another client would. */
function touch(api: FakeApiServer, path: string, nowMs: number): void {
  const body = JSON.stringify({ metadata: { labels: { touched: `at-${Math.floor(nowMs)}` } } });
  const at = path.replace(/\/status$/, '');
  api.handle({ method: 'PATCH', path: at, body, contentType: 'application/merge-patch+json' });
}
