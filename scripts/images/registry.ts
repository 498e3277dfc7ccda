// A minimal HTTP client for OCI registries, with token authentication and retries. The image build uses it to pull base
// images and to push.
import { setTimeout as sleep } from 'node:timers/promises';
import { Agent, EnvHttpProxyAgent, fetch, type Dispatcher, type Response } from 'undici';
import { errorText } from '#core/base/error-text.ts';
import { DOCKER_HUB, isLocalHost, type ImageName } from './image-name.ts';
import { loginFor, type Login } from './registry-login.ts';

export type RegistryOptions = {
  /** Use HTTP, for a remote registry without TLS. */
  readonly plainHttp?: boolean;
};

export type Call = {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Buffer | URLSearchParams;
};

/** Google's Artifact Registry can respond with 21 KB of headers, and Node's default limit is 16 KiB. */
const maxHeaderSize = 128 * 1024;
const direct = new Agent({ maxHeaderSize });
const proxied = new EnvHttpProxyAgent({ maxHeaderSize });
const dispatcherOf = (url: URL): Dispatcher => (isLocalHost(url.host) ? direct : proxied);
const RETRY_DELAYS_MS = [1_000, 4_000];

/**
 * One repository of a registry, accessed by the OCI distribution protocol. It authenticates when the registry demands
 * that.
 */
export class Repository {
  readonly name: ImageName;
  readonly #access: 'pull' | 'pull,push';
  readonly #root: URL;
  #authorization: string | undefined;

  constructor(name: ImageName, access: 'pull' | 'pull,push', { plainHttp }: RegistryOptions) {
    this.name = name;
    this.#access = access;
    const scheme = plainHttp === true || isLocalHost(name.host) ? 'http' : 'https';
    const host = name.host === DOCKER_HUB ? 'registry-1.docker.io' : name.host;
    this.#root = new URL(`${scheme}://${host}/v2/${name.repository}/`);
  }

  /**
   * Sends a request, and resolves with the response whatever its status. `path` is relative to the repository, or a
   * full URL.
   */
  async request(path: string, call: Call = {}): Promise<Response> {
    const url = new URL(path, this.#root);
    // A registry may redirect to another server, which must neither receive the credentials nor decide who receives
    // them.
    const isSameOrigin = (href: string): boolean => new URL(href).origin === this.#root.origin;
    const attempt = (): Promise<Response> => {
      const authorization = isSameOrigin(url.href) ? this.#authorization : undefined;
      return send(url, {
        ...call,
        headers: { ...call.headers, ...(authorization !== undefined && { authorization }) },
      });
    };
    const response = await attempt();
    const challenge = response.headers.get('www-authenticate');
    if (response.status !== 401 || challenge === null || !isSameOrigin(response.url)) return response;
    await response.body?.cancel();
    this.#authorization = await this.#authorize(challenge);
    return attempt();
  }

  /** Like `request`, but rejects unless the response is successful. */
  async requestOk(path: string, call: Call = {}): Promise<Response> {
    const response = await this.request(path, call);
    if (!response.ok) throw await this.#errorOf(response);
    return response;
  }

  async #authorize(challenge: string): Promise<string | undefined> {
    try {
      return await this.#logIn(challenge, loginFor(this.name));
    } catch (error) {
      if (this.#access !== 'pull') throw error;
      // An expired login must not prevent pulling a public image.
      return this.#logIn(challenge, undefined).catch(() => {
        throw error;
      });
    }
  }

  async #logIn(challenge: string, login: Login | undefined): Promise<string | undefined> {
    if (!/^bearer /i.test(challenge)) return basicOf(login).authorization;
    const field = (name: string): string => new RegExp(`${name}="([^"]*)"`, 'i').exec(challenge)?.[1] ?? '';
    const realm = new URL(field('realm'));
    if (realm.protocol !== 'https:' && this.#root.protocol === 'https:')
      throw new Error(`${this.name.host} asks for a login at ${realm.href}, which has no TLS`);
    const tokenParams = { service: field('service'), scope: `repository:${this.name.repository}:${this.#access}` };
    const response = await requestToken(realm, tokenParams, login);
    if (!response.ok) throw await this.#errorOf(response);
    const { token, access_token } = (await response.json()) as { token?: string; access_token?: string };
    return `Bearer ${token ?? access_token ?? ''}`;
  }

  async #errorOf(response: Response): Promise<Error> {
    const { host, repository } = this.name;
    const body = (await response.text()).replaceAll(/\s+/g, ' ').trim().slice(0, 300);
    const verb = this.#access === 'pull' ? 'read' : 'write to';
    const isMissing = this.#access !== 'pull' && body.includes('NAME_UNKNOWN');
    const login = [401, 403].includes(response.status) ? `. Run "docker login ${host}" with an account that may` : '';
    const advice = isMissing ? `. Create the repository ${repository} in the registry first` : login;
    return new Error(`cannot ${verb} ${host}/${repository}: the registry answers ${response.status} ${body}${advice}`);
  }
}

function basicOf(login: Login | undefined): { readonly authorization?: string } {
  if (login === undefined || 'refreshToken' in login) return {};
  return { authorization: `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}` };
}

function requestToken(
  realm: URL,
  tokenParams: Readonly<Record<string, string>>,
  login: Login | undefined,
): Promise<Response> {
  if (login !== undefined && 'refreshToken' in login) {
    const grant = { grant_type: 'refresh_token', refresh_token: login.refreshToken, client_id: 'arpeggio' };
    return send(realm, { method: 'POST', body: new URLSearchParams({ ...tokenParams, ...grant }) });
  }
  const url = new URL(realm);
  for (const [name, value] of Object.entries(tokenParams)) url.searchParams.set(name, value);
  return send(url, { headers: basicOf(login) });
}

/**
 * Retries while the registry is overloaded or drops the connection. `fetch` drops the credentials on a redirect to
 * another origin.
 */
async function send(url: URL, call: Call, retryDelaysMs: readonly number[] = RETRY_DELAYS_MS): Promise<Response> {
  const [delayMs, ...later] = retryDelaysMs;
  try {
    const response = await fetch(url, { ...call, dispatcher: dispatcherOf(url) });
    if (delayMs === undefined || ![429, 500, 502, 503, 504].includes(response.status)) return response;
    await response.body?.cancel();
  } catch (error) {
    const cause = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    if (delayMs === undefined || !['ECONNRESET', 'EPIPE', 'UND_ERR_SOCKET'].includes(cause.code ?? ''))
      throw unreachable(url, cause);
  }
  await sleep(delayMs);
  return send(url, call, later);
}

function unreachable(url: URL, cause: NodeJS.ErrnoException): Error {
  const code = cause.code ?? '';
  const adviceByCode: readonly (readonly [RegExp, string])[] = [
    [/WRONG_VERSION_NUMBER|PACKET_LENGTH/, 'If the registry has no TLS, add --plain-http'],
    [/CERT|VERIFY/, 'If your own authority has signed its certificate, name its file in NODE_EXTRA_CA_CERTS'],
  ];
  const advice = adviceByCode.find(([pattern]) => pattern.test(code))?.[1] ?? 'Check the name and your network';
  return new Error(`cannot reach ${url.origin} (${code || errorText(cause)}). ${advice}`);
}
