// Turns the selected kubeconfig user and cluster into TLS settings and request headers for `KubeClient`, and refreshes
// them as tokens rotate or logins expire.
import { getCACertificates } from 'node:tls';
import type { Credentials, CredentialSource, TlsSettings } from '../credentials.ts';
import type { ClusterEntry, UserEntry } from './kubeconfig-file.ts';
import type { Login } from './login.ts';
import { readReferencedFile, pemOf } from './pem.ts';

/**
 * How long credentials are cached before their files are read again. ServiceAccount tokens are rotated well before they
 * expire, so this is often enough.
 */
const cacheTtlMs = 10_000;

export interface UserCredentialsOptions extends Pick<Credentials, 'server' | 'proxy'> {
  readonly cluster: ClusterEntry;
  readonly user: UserEntry;
  /** Undefined if the kubeconfig contains the credentials itself. */
  readonly logIn: (() => Promise<Login>) | undefined;
}

/**
 * The current credentials of a kubeconfig user. A login may prompt the user, so it is repeated only when it has expired
 * or the server has rejected it, and concurrent calls share one login.
 */
export class UserCredentials implements CredentialSource {
  readonly #options: UserCredentialsOptions;
  readonly #loginOf = new WeakMap<Credentials, Login | undefined>();
  #login: Login | undefined;
  #current: Promise<Credentials> | undefined;
  #staleAtMs = 0;

  constructor(options: UserCredentialsOptions) {
    this.#options = options;
  }

  read(): Promise<Credentials> {
    if (this.#current !== undefined && Date.now() < this.#staleAtMs) return this.#current;
    this.#staleAtMs = Infinity;
    this.#current = this.#reload().then(
      (credentials) => {
        this.#staleAtMs = Math.min(Date.now() + cacheTtlMs, this.#login?.expiresAtMs ?? Infinity);
        return credentials;
      },
      (error: unknown) => {
        this.#staleAtMs = 0;
        throw error;
      },
    );
    return this.#current;
  }

  refused(credentials: Credentials): void {
    // Many calls are rejected at the same time. Only the first of them invalidates the login.
    if (this.#staleAtMs === Infinity || this.#loginOf.get(credentials) !== this.#login) return;
    this.#login = undefined;
    this.#staleAtMs = 0;
  }

  /** The user's bearer token, if there is one. */
  async token(): Promise<string | undefined> {
    await this.read();
    return tokenOf(this.#options.user, this.#login);
  }

  async #reload(): Promise<Credentials> {
    const { server, proxy, cluster, user, logIn } = this.#options;
    const headers = impersonationHeaders(user);
    // kubectl sends no credentials without TLS.
    if (server.startsWith('http:')) return { server, proxy, headers, tls: {} };
    if (this.#login === undefined || this.#login.expiresAtMs <= Date.now()) this.#login = await logIn?.();
    const tls = { ...(await serverTrustOf(cluster)), ...(this.#login?.certificate ?? (await certificateOf(user))) };
    const credentials = { server, proxy, tls, headers: { ...headers, ...(await authorization(user, this.#login)) } };
    this.#loginOf.set(credentials, this.#login);
    return credentials;
  }
}

async function serverTrustOf(cluster: ClusterEntry): Promise<TlsSettings> {
  const servername = cluster['tls-server-name'];
  const named = servername === undefined ? {} : { servername };
  if (cluster['insecure-skip-tls-verify'] === true) return { ...named, rejectUnauthorized: false };
  // Without a CA, kubectl trusts the system's certificates. By default Node would trust only its bundled ones.
  const ca =
    (await pemOf(cluster, 'certificate-authority')) ??
    [...new Set([...getCACertificates('system'), ...getCACertificates('default')])].join('\n');
  return { ...named, ca };
}

async function certificateOf(user: UserEntry): Promise<TlsSettings> {
  const cert = await pemOf(user, 'client-certificate');
  return cert === undefined ? {} : { cert, key: (await pemOf(user, 'client-key')) ?? '' };
}

async function authorization(user: UserEntry, login: Login | undefined): Promise<Record<string, string>> {
  const token = await tokenOf(user, login);
  if (token) return { authorization: `Bearer ${token}` };
  if (user.username === undefined) return {};
  return { authorization: `Basic ${Buffer.from(`${user.username}:${user.password ?? ''}`).toString('base64')}` };
}

/** `tokenFile` takes precedence. `token` is the fallback while the file cannot be read. */
async function tokenOf({ token, tokenFile }: UserEntry, login: Login | undefined): Promise<string | undefined> {
  if (tokenFile === undefined) return token ?? login?.token;
  try {
    return (await readReferencedFile('tokenFile', tokenFile)).trim() || token;
  } catch (error) {
    if (token === undefined) throw error;
    return token;
  }
}

function impersonationHeaders(user: UserEntry): Credentials['headers'] {
  if (user.as === undefined) return {};
  const extras = Object.entries(user['as-user-extra'] ?? {});
  const headers: (readonly [string, readonly string[]])[] = [
    ['user', [user.as]],
    ['uid', user['as-uid'] === undefined ? [] : [user['as-uid']]],
    ['group', user['as-groups'] ?? []],
    ...extras.map(([key, values]) => [`extra-${headerName(key)}`, values] as const),
  ];
  // A header is sent as Latin-1, and the server reads it as UTF-8.
  const bytes = (value: string): string => Buffer.from(value).toString('latin1');
  return Object.fromEntries(headers.map(([name, values]) => [`impersonate-${name}`, values.map(bytes)]));
}

/** Percent-encodes the characters that a header name cannot contain. */
function headerName(key: string): string {
  return key.replaceAll(/[^\w!#$&'*+.^`|~-]/gu, (character) =>
    Buffer.from(character).toString('hex').toUpperCase().replaceAll(/../g, '%$&'),
  );
}
