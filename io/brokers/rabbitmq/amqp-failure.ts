// Classifies errors from RabbitMQ and amqplib, and turns them into messages that tell the user what to fix.
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { connectionFailureRules, firstErrorText, type FailureRule, type ServerFailure } from '../../server-failure.ts';
import { BrokerUnavailable } from '../broker.ts';

export type AmqpFailure = ServerFailure;

/** The server is low on memory or disk, and blocks publishers until it has recovered. */
export class ConnectionBlocked extends Error {
  override readonly name = 'ConnectionBlocked';
}

/**
 * The first rule that matches the error's code, name and message gives the text for users. It gets the message of the
 * server or the system, without the text that amqplib adds.
 */
const failureRules: readonly FailureRule<AmqpAddress>[] = [
  {
    pattern: /Login was refused/,
    reason: 'AuthenticationFailed',
    formatMessage: (address) =>
      `${describeServer(address)} refuses the user name or the password: correct them in the connection Secret`,
  },
  {
    // Instead of opening the virtual host, the server closes the connection without a reason.
    pattern: /Expected ConnectionOpenOk/,
    reason: 'NotPermitted',
    formatMessage: (address) =>
      `${describeServer(address)} has no virtual host ${address.vhost}, or it is closed to this account: add it there (rabbitmqctl add_vhost, set_permissions), or name another one behind the port in the URL`,
  },
  {
    pattern: /ConnectionBlocked.*disk/,
    reason: 'WritesRefused',
    formatMessage: (address) =>
      `${describeServer(address)} takes no messages, for its disk is almost full: make room there, or lower disk_free_limit`,
  },
  {
    pattern: /ConnectionBlocked/,
    reason: 'WritesRefused',
    formatMessage: (address, said) =>
      `${describeServer(address)} takes no messages until its workers have made room (it says: ${said}): raise vm_memory_high_watermark there, or add workers`,
  },
  {
    pattern: /home node '.*' of durable queue '.*' .*is down/,
    reason: 'Unreachable',
    formatMessage: (address, said) =>
      `its node ${/'(.*?)'/.exec(said)?.[1]} is down, as ${describeServer(address)} says: start that node again. In a cluster, queueType: quorum makes queues that outlast a node`,
  },
  {
    pattern: /^403 /,
    reason: 'NotPermitted',
    formatMessage: (address, said) => `${describeServer(address)} does not let this account do what is needed: ${said}`,
  },
  ...connectionFailureRules(describeServer),
  {
    pattern: /EPROTO|wrong version number|ERR_SSL/,
    reason: 'Unreachable',
    formatMessage: (address) => `${describeServer(address)} does not speak TLS: write amqp:// or another port`,
  },
  {
    pattern: /Frame size|Invalid frame|Unknown frame type|Server frameMax|during handshake/,
    reason: 'UnsupportedServer',
    formatMessage: (address) =>
      `${describeServer(address)} does not speak AMQP 0-9-1: is another program listening there?`,
  },
  {
    pattern: /ECONNRESET|EPIPE|closed abruptly|Unexpected close/,
    reason: 'Unreachable',
    formatMessage: (address) =>
      `${describeServer(address)} has closed the connection${address.tls ? '' : '; where it speaks TLS, write amqps://'}`,
  },
  {
    pattern: /ETIMEDOUT|timeout|EHOSTUNREACH|ENETUNREACH/i,
    reason: 'Unreachable',
    formatMessage: (address) =>
      `${describeServer(address)} does not answer${address.tls ? ', or does not speak TLS (then write amqp://)' : ''}: restart it if it hangs (its log may say why), or check host, port and network policies`,
  },
  {
    pattern: /CONNECTION.FORCED/,
    reason: 'Unreachable',
    formatMessage: (address, said) => `${describeServer(address)} has ended the connection (it says: ${said})`,
  },
];

/** Explains a failed connection or request to the user. */
export function describeAmqpFailure(address: AmqpAddress, error: unknown): AmqpFailure {
  const message = firstErrorText(error);
  const said = /with message "(?:[A-Z_]+ - )?(.*)"$/s.exec(message)?.[1] ?? message;
  const row = failureRules.find(({ pattern: fits }) => fits.test(`${codeAndNameOf(error)} ${message}`));
  if (row !== undefined) return { reason: row.reason, message: row.formatMessage(address, said) };
  return { reason: 'Unreachable', message: `${describeServer(address)} cannot be used: ${said}` };
}

/** Wraps an error in `BrokerUnavailable`, which all methods of a broker throw. */
export function unavailable(address: AmqpAddress, error: unknown): BrokerUnavailable {
  if (error instanceof BrokerUnavailable) return error;
  const code = (error as { readonly code?: unknown } | undefined)?.code;
  return new BrokerUnavailable(describeAmqpFailure(address, error).message, {
    cause: error,
    isForbidden: code === 403,
    isRefusal: code === 404 || code === 406,
  });
}

/** The code and the name of an error. AMQP's codes are numbers. */
function codeAndNameOf(error: unknown): string {
  const { code, name } = (error ?? {}) as { readonly code?: string | number; readonly name?: string };
  return `${code ?? ''} ${name ?? ''}`;
}

/** Whether the server closed a channel because there is no such queue or exchange. */
export function isMissing(error: unknown): boolean {
  return (error as { readonly code?: unknown } | undefined)?.code === 404;
}

/** Whether the server refused a request because the account lacks a permission. */
export function isForbidden(error: unknown): boolean {
  return (error as { readonly code?: unknown } | undefined)?.code === 403;
}

/** Whether another connection has exclusive access to a queue. */
export function isLocked(error: unknown): boolean {
  return (error as { readonly code?: unknown } | undefined)?.code === 405;
}

/** Whether a quorum queue has refused `basic.get`, because it has `x-single-active-consumer`. */
export function isSingleActiveRefusal(error: unknown): boolean {
  return isLocked(error) && firstErrorText(error).includes('single active consumer');
}

function describeServer({ host, port }: AmqpAddress): string {
  return `the RabbitMQ at ${host}:${port}`;
}
