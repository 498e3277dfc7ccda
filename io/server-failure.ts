// Translates network, DNS and TLS errors into a condition reason and a message that tells the user what to fix. The
// clients for Redis, RabbitMQ and S3 share these rules.
import { errorText } from '#core/base/error-text.ts';
import { withoutCredentials } from '#core/connection/credentials.ts';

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
export interface FailureRule<Address> {
  readonly pattern: RegExp;
  readonly reason: ServerFailure['reason'];
  /** The second argument is the error text of the server or the system. */
  readonly formatMessage: (address: Address, errorMessage: string) => string;
}

/**
 * The rules that apply to every kind of server. `describeServer` names the server in a sentence. `portAdvice` says what
 * to do if the server wants a client certificate.
 */
export function connectionFailureRules<Address extends { readonly host: string }>(
  describeServer: (address: Address) => string,
  portAdvice = 'use a TLS port that needs none',
): readonly FailureRule<Address>[] {
  return [
    {
      pattern: /ECONNREFUSED/,
      reason: 'Unreachable',
      formatMessage: (address) =>
        `${describeServer(address)} refuses connections: is the server running, and is the port right?`,
    },
    {
      pattern: /EADDRNOTALLOWED/,
      reason: 'HostNotAllowed',
      formatMessage: (_address, errorMessage) =>
        `the host name ${errorMessage}, which the operator is not allowed to connect to: an administrator may ` +
        'add the host to connections.allowedHosts of the Helm chart',
    },
    {
      pattern: /EAI_AGAIN/,
      reason: 'Unreachable',
      formatMessage: ({ host }) =>
        `the host name ${host} cannot be resolved, because DNS fails or does not answer: check the DNS servers of ` +
        'its zone and of the cluster',
    },
    {
      pattern: /ENOTFOUND/,
      reason: 'Unreachable',
      formatMessage: ({ host }) =>
        `the host name ${host} cannot be resolved: check its spelling, and that the Service exists`,
    },
    ...tlsFailureRules(describeServer, portAdvice),
  ];
}

function tlsFailureRules<Address>(
  describeServer: (address: Address) => string,
  portAdvice: string,
): readonly FailureRule<Address>[] {
  return [
    {
      pattern: /ALTNAME|does not match certificate's altnames/,
      reason: 'Unreachable',
      formatMessage: (address, errorMessage) =>
        `the certificate of ${describeServer(address)} is for another host ` +
        `(${errorMessage.replace(/^.*?altnames: /, '')}): use one of the certificate's host names, both in the ` +
        'connection Secret and in the addresses that Sentinels announce, or give the server a certificate for ' +
        'that host',
    },
    {
      // These alerts come from the server. TLS 1.2 has none of its own for a missing certificate.
      pattern: /alert.(certificate.required|bad.certificate|handshake.failure)/i,
      reason: 'Unreachable',
      formatMessage: (address, errorMessage) =>
        `${describeServer(address)} ${/required/i.test(errorMessage) ? 'wants' : 'refuses the TLS handshake, and may want'} ` +
        `a client certificate, which Arpeggio cannot present: ${portAdvice}`,
    },
    {
      pattern: /CERT_HAS_EXPIRED|CERT_NOT_YET_VALID|certificate (has expired|is not yet valid)/,
      reason: 'Unreachable',
      formatMessage: (address, errorMessage) =>
        `the certificate of ${describeServer(address)} or of its CA is not valid at this time (${errorMessage}): ` +
        'renew it, or correct the clock',
    },
    {
      pattern: /CERT|SELF_SIGNED|certificate/,
      reason: 'Unreachable',
      formatMessage: (address, errorMessage) =>
        // Removes Node's advice to use one of its options, which cannot be set here.
        `the certificate of ${describeServer(address)} is not trusted ` +
        `(${errorMessage.replace(/; if .*/, '')}): put its CA certificate in the key ca.crt of the connection ` +
        'Secret',
    },
  ];
}

/** Says why a server did not answer, for a client that knows no errors besides `connectionFailureRules`. */
export function describeConnectFailure<Address extends { readonly host: string }>(
  address: Address,
  error: unknown,
  describeServer: (address: Address) => string,
): string {
  const errorMessage = firstErrorText(error);
  const { code = '', name = '' } = error as { readonly code?: string; readonly name?: string };
  const row = connectionFailureRules(describeServer).find(({ pattern }) =>
    pattern.test(`${code} ${name} ${errorMessage}`),
  );
  return (
    row?.formatMessage(address, errorMessage) ?? `the request to ${describeServer(address)} failed: ${errorMessage}`
  );
}

/** The text of an error. If a name has several addresses, Node joins the errors of all attempts into one without a message. */
export function firstErrorText(error: unknown): string {
  return error instanceof AggregateError ? firstErrorText(error.errors[0]) : withoutCredentials(errorText(error));
}
