// The HTTP client for the Kubernetes API, on which all other modules in this folder build. It handles credentials,
// connection pools, a limit on concurrent calls, and watch streams.
import { TextDecoder } from 'node:util';
import { type Dispatcher, request as send } from 'undici';
import { errorText } from '#core/base/error-text.ts';
import { parseWarningHeader } from '#core/base/http-warnings.ts';
import { noTelemetry, type Telemetry } from '#core/reports/telemetry/telemetry.ts';
import { abortableSleep, processTimers } from '../process-timers.ts';
import { CallLimiter } from './call-limiter.ts';
import type { Credentials, CredentialSource, Route } from './credentials.ts';
import { errorOfResponse, isKubeError, KubeError } from './kube-error.ts';
import { KubeconfigError } from './kubeconfig/kubeconfig-error.ts';
import { type PoolName, ConnectionPools, sameRoute, sharedCallLimit } from './connection-pools.ts';
import { splitItems } from './split-items.ts';

export interface KubeRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly path: string;
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>>;
  /** JSON text. */
  readonly body?: string;
  /** Default `application/json`. */
  readonly contentType?: string;
  /** The accepted type of the response. Default: `application/json`, the whole object. */
  readonly accept?: string;
  readonly signal?: AbortSignal;
  readonly lane?: PoolName;
  /** For a list: receives the JSON text of each item as it arrives. The response then lacks these items. */
  readonly onItem?: (text: string) => void;
}

/** Limits the retries of one throttled request: their number, and the sum of the waits before them. */
const throttledRetries = { count: 5, totalMs: 30_000 };
const errorBodyTimeoutMs = 10_000;
/** The `Date` of a slower response may be outdated when it is read. */
const promptResponseMs = 500;

/**
 * Calls the Kubernetes API over kept-alive connections. Responses are text, because only the caller knows whether the
 * spelling of numbers matters. Every failure is a `KubeError`.
 */
export class KubeClient {
  readonly #credentials: CredentialSource;
  readonly #telemetry: Telemetry;
  readonly #warn: (text: string, isFromDataApi: boolean) => void;
  readonly #limiter = new CallLimiter(sharedCallLimit, processTimers);
  #pools: ConnectionPools | undefined;
  readonly #closed = new AbortController();
  #lastDate: string | undefined;
  /** The server's time minus the monotonic clock. */
  #serverOriginMs = Number.NaN;

  /** `warn` receives the `Warning` headers of the API server's responses. */
  constructor(
    credentials: CredentialSource,
    telemetry: Telemetry = noTelemetry,
    warn: (text: string, isFromDataApi: boolean) => void = () => undefined,
  ) {
    this.#telemetry = telemetry;
    this.#warn = warn;
    this.#credentials = credentials;
  }

  /**
   * The server's time at its latest response, rounded up because the `Date` header has whole seconds. Undefined if that
   * response had none.
   */
  get lastResponseAtMs(): number | undefined {
    const atMs = Date.parse(this.#lastDate ?? '');
    return Number.isNaN(atMs) ? undefined : atMs + 1_000;
  }

  /** The server's time now, to within a second. Undefined until a response has had a `Date` header. */
  get serverNowMs(): number | undefined {
    return Math.floor(this.#serverOriginMs + performance.now()) || undefined;
  }

  /**
   * Makes one call and resolves to the body of the response. After a 401 it tries once more with new credentials. A
   * throttled call is retried, except one for the Lease, whose next renewal is due sooner.
   */
  async call(request: KubeRequest): Promise<string> {
    const once = (): Promise<string> =>
      request.lane === 'lease'
        ? this.#callOnce(request)
        : this.#retryThrottled(request, () =>
            this.#limiter.run(request.path, () => this.#callOnce(request), request.signal),
          );
    try {
      return await once();
    } catch (error) {
      if (!isKubeError(error, 'Unauthorized')) throw error;
      return await once();
    }
  }

  /** Opens a watch and yields its lines until the server ends it. Throws `KubeError` when the watch breaks. */
  async *watch(request: Omit<KubeRequest, 'method' | 'lane'>): AsyncGenerator<string, void, undefined> {
    const call: KubeRequest = { ...request, method: 'GET', lane: 'watches' };
    const response = await this.#retryThrottled(call, () => this.#sendAuthenticated(call));
    const decoder = new TextDecoder();
    // The line of a large object arrives in many chunks. They are joined only once, when the line is complete.
    let parts: string[] = [];
    try {
      for await (const chunk of response.body as AsyncIterable<Uint8Array>) {
        const [end = '', ...lines] = decoder.decode(chunk, { stream: true }).split('\n');
        parts.push(end);
        const partialLine = lines.pop();
        if (partialLine === undefined) continue;
        yield parts.join('');
        yield* lines;
        parts = [partialLine];
      }
    } catch (error) {
      throw asKubeError(call, error);
    }
  }

  /** Aborts every watch and call. */
  async close(): Promise<void> {
    this.#closed.abort();
    await this.#pools?.destroy();
  }

  /** Throws the server's last refusal when the retries are used up, or the client is closed. */
  async #retryThrottled<T>({ signal }: KubeRequest, attempt: () => Promise<T>): Promise<T> {
    let leftMs = throttledRetries.totalMs;
    for (let retries = 0; ; retries += 1) {
      try {
        return await attempt();
      } catch (error) {
        const waitMs = throttledForMs(error);
        if (waitMs === undefined || waitMs > leftMs || retries === throttledRetries.count) throw error;
        leftMs -= waitMs;
        const ends = AbortSignal.any([this.#closed.signal, ...(signal === undefined ? [] : [signal])]);
        await abortableSleep(processTimers, waitMs, ends).catch(() => undefined);
        signal?.throwIfAborted();
        if (ends.aborted) throw error;
      }
    }
  }

  async #callOnce(request: KubeRequest): Promise<string> {
    const response = await this.#sendAuthenticated(request);
    try {
      return await (request.onItem === undefined ? response.body.text() : splitItems(response.body, request.onItem));
    } catch (error) {
      throw asKubeError(request, error);
    }
  }

  /** Resolves once the server has responded with success. The caller must still read the body. */
  async #sendAuthenticated(request: KubeRequest): Promise<Dispatcher.ResponseData> {
    let response: Dispatcher.ResponseData;
    const sentAtMs = performance.now();
    try {
      const credentials = await this.#credentials.read();
      response = await this.#send(request, credentials);
      if (response.statusCode === 401) this.#credentials.refused(credentials);
    } catch (error) {
      if (request.signal?.aborted !== true) this.#telemetry.apiResponded(request.method, undefined);
      throw asKubeError(request, error);
    }
    this.#telemetry.apiResponded(request.method, response.statusCode);
    this.#recordDate(response, sentAtMs);
    for (const { text, isFromDataApi } of parseWarningHeader(response.headers['warning']))
      this.#warn(text, isFromDataApi);
    if (response.statusCode < 300) return response;
    // The connections of watches have no timeout for a body.
    const stop = processTimers.after(errorBodyTimeoutMs, () => response.body.destroy());
    const body = await response.body.text().catch(() => '');
    stop();
    const retryAfter = response.headers['retry-after'];
    throw errorOfResponse(
      describe(request),
      response.statusCode,
      body,
      Array.isArray(retryAfter) ? retryAfter[0] : retryAfter,
    );
  }

  #recordDate({ headers }: Dispatcher.ResponseData, sentAtMs: number): void {
    this.#lastDate = headers['date']?.toString();
    const nowMs = performance.now();
    // The header is truncated to seconds, so the middle of its second is the best guess.
    const originMs = Date.parse(this.#lastDate ?? '') + 500 - nowMs;
    // A late response is still better than none: it can only make the server's clock seem behind.
    const isUsable = nowMs - sentAtMs <= promptResponseMs || !(originMs <= this.#serverOriginMs);
    if (isUsable && !Number.isNaN(originMs)) this.#serverOriginMs = originMs;
  }

  #send(request: KubeRequest, { server, headers, ...route }: Credentials): Promise<Dispatcher.ResponseData> {
    const { method, path, query, body, signal } = request;
    return send(`${server}${path}${queryText(query)}`, {
      method,
      dispatcher: this.#poolsFor(route).agent(request.lane ?? 'calls'),
      headers: {
        accept: request.accept ?? 'application/json',
        'user-agent': 'arpeggio-operator',
        ...headers,
        ...(body === undefined ? {} : { 'content-type': request.contentType ?? 'application/json' }),
      },
      ...(body === undefined ? {} : { body }),
      ...(signal === undefined ? {} : { signal }),
    });
  }

  #poolsFor(route: Route): ConnectionPools {
    if (this.#closed.signal.aborted) throw new Error('the client is closed');
    if (this.#pools !== undefined && sameRoute(this.#pools.route, route)) return this.#pools;
    const replaced = this.#pools;
    this.#pools = new ConnectionPools(route);
    // Watches on the replaced connections end by themselves within minutes. Nothing waits for them.
    void replaced?.close().catch(() => undefined);
    return this.#pools;
  }
}

/**
 * How long to wait before repeating a request that the server has turned away unprocessed. A server that is starting or
 * stopping sends 503 with `Retry-After`. After other failures a write may have taken effect.
 */
function throttledForMs(error: unknown): number | undefined {
  if (!isKubeError(error)) return undefined;
  if (error.status === 429) return error.retryAfterMs ?? 1_000;
  return error.status === 503 ? error.retryAfterMs : undefined;
}

function queryText(query: KubeRequest['query'] = {}): string {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)] as [string, string]],
  );
  return pairs.length === 0 ? '' : `?${new URLSearchParams(pairs).toString()}`;
}

function describe({ method, path }: KubeRequest): string {
  return `${method} ${path}`;
}

const timeoutCodes = new Set([
  'UND_ERR_HEADERS_TIMEOUT',
  'UND_ERR_BODY_TIMEOUT',
  'UND_ERR_CONNECT_TIMEOUT',
  'ETIMEDOUT',
]);

function asKubeError(request: KubeRequest, error: unknown): unknown {
  // When the caller aborted the call, its own reason is passed on unchanged.
  if (error instanceof KubeError || request.signal?.aborted === true) return error;
  if (error instanceof KubeconfigError)
    return new KubeError('Unreachable', error.message, { call: describe(request), cause: error });
  const code = (error as { code?: unknown } | undefined)?.code;
  const kind = typeof code === 'string' && timeoutCodes.has(code) ? 'TimedOut' : 'Unreachable';
  const reason = errorText(error);
  return new KubeError(kind, `the API server did not respond: ${reason}`, { call: describe(request), cause: error });
}
