// Translates network, DNS and TLS errors into a condition reason and a message that tells the user what to fix. The
// clients for Redis, RabbitMQ and S3 share these rules.
import { errorText } from '#core/base/error-text.ts';

/** What is wrong with a server. `reason` is used in a status condition. */
export interface ServerFailure {
  readonly reason:
    | 'HostNotAllowed'
    | 'Unreachable'
    | 'AuthenticationFailed'
    | 'NotPermitted'
    | 'UnsupportedServer'
    | 'WritesRefused';
  /** For users, with advice. Names the server, but never a secret. */
  readonly message: string;
}

/** Maps the errors that match a pattern to a reason and a message for users. */
export interface FailureRow<Address> {
  readonly fits: RegExp;
  readonly reason: ServerFailure['reason'];
  /** The second argument is the error text of the server or the system. */
  readonly says: (address: Address, said: string) => string;
}

/** The rules that apply to every kind of server. `at` names the server in a sentence. */
export function connectFailures<Address extends { readonly host: string }>(
  at: (address: Address) => string,
): readonly FailureRow<Address>[] {
  return [
    {
      fits: /ECONNREFUSED/,
      reason: 'Unreachable',
      says: (address) => `${at(address)} refuses connections: is the server running, and is the port right?`,
    },
    {
      fits: /EADDRNOTALLOWED/,
      reason: 'HostNotAllowed',
      says: (_address, said) =>
        `the host name ${said}, which is no place for a connection: an administrator may name the host in connections.allowedHosts of the Helm chart`,
    },
    {
      fits: /ENOTFOUND|EAI_AGAIN/,
      reason: 'Unreachable',
      says: ({ host }) => `the host name ${host} is not known: check its spelling, and that the Service exists`,
    },
    {
      fits: /ALTNAME|does not match certificate's altnames/,
      reason: 'Unreachable',
      says: (address, said) =>
        `the certificate of ${at(address)} is for another host (${said.replace(/^.*?altnames: /, '')}): use a name of the certificate, in the connection and in what Sentinels announce, or give the server a certificate for that host`,
    },
    {
      fits: /CERT|SELF_SIGNED|certificate/,
      reason: 'Unreachable',
      says: (address, said) =>
        // Removes Node's advice to use one of its options, which cannot be set here.
        `the certificate of ${at(address)} is not trusted (${said.replace(/; if .*/, '')}): put its authority into the key ca.crt`,
    },
  ];
}

/** Says why a server did not answer, for a client that knows no errors besides `connectFailures`. */
export function describeConnectFailure<Address extends { readonly host: string }>(
  address: Address,
  error: unknown,
  at: (address: Address) => string,
): string {
  const said = firstErrorText(error);
  const { code = '', name = '' } = error as { readonly code?: string; readonly name?: string };
  const row = connectFailures(at).find(({ fits }) => fits.test(`${code} ${name} ${said}`));
  return row?.says(address, said) ?? `${at(address)} does not answer: ${said}`;
}

/** The text of an error. If a name has several addresses, Node joins the errors of all attempts into one without a message. */
export function firstErrorText(error: unknown): string {
  return error instanceof AggregateError ? firstErrorText(error.errors[0]) : errorText(error);
}
