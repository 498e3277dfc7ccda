// The types that say how to reach and authenticate to a Kubernetes API server: address, TLS settings, proxy and
// headers.

/** The TLS settings for a connection to the API server. Certificates are text, so that settings can be compared. */
export interface TlsSettings {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly servername?: string;
  readonly rejectUnauthorized?: boolean;
}

/** How a connection to the API server is made. */
export interface Route {
  readonly tls: TlsSettings;
  /** The URL of an HTTP, HTTPS or SOCKS5 proxy. */
  readonly proxy?: string | undefined;
}

export interface Credentials extends Route {
  /** The server's URL, without a trailing slash. It may have a path. */
  readonly server: string;
  readonly headers: Readonly<Record<string, string | string[]>>;
}

/** Where a client gets its credentials. They can change at any time, so a client reads them for every call. */
export interface CredentialSource {
  read(): Promise<Credentials>;
  /** Reports that the server rejected these credentials with 401. The next `read` gets new ones. */
  refused(credentials: Credentials): void;
}

/** Credentials that never change, for a server that requires no client certificate. */
export function fixedCredentials(server: string, headers: Credentials['headers'] = {}): CredentialSource {
  return { read: () => Promise.resolve({ server, headers, tls: {} }), refused: () => undefined };
}
