// The HTTP client for the Kubernetes API, on which all other modules in this folder build. It handles credentials,
// connection pools, a limit on concurrent calls, and watch streams.
import { TextDecoder } from 'node:util';
import { type Dispatcher, request as send } from 'undici';
import { errorText } from '#core/base/error-text.ts';
import { warningsIn } from '#core/base/http-warnings.ts';
import { noTelemetry, type Telemetry } from '#core/telemetry/telemetry.ts';
import { CallLimiter } from './call-turns.ts';
import type { Credentials, CredentialSource, Route } from './credentials.ts';
import { errorOfAnswer, isKubeError, KubeError } from './kube-error.ts';
import { KubeconfigError } from './kubeconfig/kubeconfig-error.ts';
import { type Lane, Lanes, sameRoute, sharedCalls } from './lanes.ts';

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
  readonly lane?: Lane;
}

/**
 * Calls the Kubernetes API over kept-alive connections. Responses are text, because only the caller knows whether the
 * spelling of numbers matters. Every failure is a `KubeError`.
 */
export class KubeClient {
  readonly #credentials: CredentialSource;
  readonly #telemetry: Telemetry;
  readonly #warn: (text: string) => void;
  readonly #limiter = new CallLimiter(sharedCalls);
  #lanes: Lanes | undefined;
  #isClosed = false;

  /** `warn` receives the `Warning` headers of the API server's responses. */
  constructor(
    credentials: CredentialSource,
    telemetry: Telemetry = noTelemetry,
    warn: (text: string) => void = () => undefined,
  ) {
    this.#telemetry = telemetry;
    this.#warn = warn;
    this.#credentials = credentials;
  }

  /** Makes one call and resolves to the body of the response. After a 401 it tries once more with new credentials. */
  async call(request: KubeRequest): Promise<string> {
    const once = (): Promise<string> =>
      request.lane === 'lease' ? this.#callOnce(request) : this.#limiter.run(request.path, () => this.#callOnce(request));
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
    const answer = await this.#sendFresh(call);
    const decoder = new TextDecoder();
    // The line of a large object arrives in many chunks. They are joined only once, when the line is complete.
    let parts: string[] = [];
    try {
      for await (const chunk of answer.body as AsyncIterable<Uint8Array>) {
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
    this.#isClosed = true;
    await this.#lanes?.destroy();
  }

  async #callOnce(request: KubeRequest): Promise<string> {
    const answer = await this.#sendFresh(request);
    try {
      return await answer.body.text();
    } catch (error) {
      throw asKubeError(request, error);
    }
  }

  /** Resolves once the server has responded with success. The caller must still read the body. */
  async #sendFresh(request: KubeRequest): Promise<Dispatcher.ResponseData> {
    let answer: Dispatcher.ResponseData;
    try {
      const credentials = await this.#credentials.read();
      answer = await this.#send(request, credentials);
      if (answer.statusCode === 401) this.#credentials.refused(credentials);
    } catch (error) {
      if (request.signal?.aborted !== true) this.#telemetry.apiAnswered(request.method, undefined);
      throw asKubeError(request, error);
    }
    this.#telemetry.apiAnswered(request.method, answer.statusCode);
    for (const text of warningsIn(answer.headers['warning'])) this.#warn(text);
    if (answer.statusCode < 300) return answer;
    const body = await answer.body.text().catch(() => '');
    const retryAfter = answer.headers['retry-after'];
    throw errorOfAnswer(
      describe(request),
      answer.statusCode,
      body,
      Array.isArray(retryAfter) ? retryAfter[0] : retryAfter,
    );
  }

  #send(request: KubeRequest, { server, headers, ...route }: Credentials): Promise<Dispatcher.ResponseData> {
    const { method, path, query, body, signal } = request;
    return send(`${server}${path}${queryText(query)}`, {
      method,
      dispatcher: this.#lanesFor(route).agent(request.lane ?? 'calls'),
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

  #lanesFor(route: Route): Lanes {
    if (this.#isClosed) throw new Error('the client is closed');
    if (this.#lanes !== undefined && sameRoute(this.#lanes.route, route)) return this.#lanes;
    const replaced = this.#lanes;
    this.#lanes = new Lanes(route);
    // Watches on the replaced connections end by themselves within minutes. Nothing waits for them.
    void replaced?.close().catch(() => undefined);
    return this.#lanes;
  }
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
    return new KubeError('Unreachable', `${describe(request)}: ${error.message}`, { cause: error });
  const code = (error as { code?: unknown } | undefined)?.code;
  const kind = typeof code === 'string' && timeoutCodes.has(code) ? 'TimedOut' : 'Unreachable';
  const said = errorText(error);
  return new KubeError(kind, `${describe(request)}: the API server did not answer: ${said}`, { cause: error });
}
