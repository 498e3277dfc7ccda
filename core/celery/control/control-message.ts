// Encodes and decodes Celery's remote control protocol (pidbox): the requests behind `celery inspect`, `celery control`
// and `revoke`, and the workers' replies.
import { jsonIn, objectOf, stringOf, type Fields } from '../../base/json-fields.ts';
import { parsePythonJson } from '../../base/python-json.ts';
import { ok, type Result } from '../../base/result.ts';
import { matchesGlob } from '#core/queues/routing/glob.ts';
import { decodeBase64 } from '../base64.ts';
import { malformed, type DecodeError } from '../decode-error.ts';
import { arpeggioSoftwareIdent } from './event.ts';
import { encodeFanoutMessage } from './fanout-message.ts';
import { revokeUniqueCommand } from '../headers/running-primary.ts';

/** Celery's fanout exchange for remote control. Its channel in Redis is `/<db>.<exchange>`. */
export const controlExchange = 'celery.pidbox';

/** kombu's exchange for replies. A client that wants replies binds a queue of its own to it. */
export const replyExchange = 'reply.celery.pidbox';

export interface ReplyAddress {
  readonly routingKey: string;
  readonly ticket: string;
  /** The reply goes through the default exchange, so the routing key is the name of a queue. */
  readonly isDirect?: true;
}

/** A remote control request to the workers of a broker. */
export interface ControlRequest {
  readonly method: string;
  readonly arguments: Fields;
  /**
   * Nodenames of the workers that the request addresses. Undefined addresses all workers, as an empty list does in
   * Celery.
   */
  readonly destination: readonly string[] | undefined;
  /** A glob for the nodenames of the addressed workers; undefined matches all. */
  readonly pattern: string | undefined;
  /** Where to send the reply, and the ticket that it must repeat; undefined when the client wants no reply. */
  readonly reply: ReplyAddress | undefined;
  /** The logical time of the client; undefined if it has no clock. */
  readonly clock?: number;
}

/** A request not to run these tasks, and by default to terminate those that run already. */
export function revokeRequest(ids: readonly string[], terminate = true): ControlRequest {
  return {
    method: 'revoke',
    arguments: { task_id: ids, terminate, signal: 'SIGTERM' },
    destination: undefined,
    pattern: undefined,
    reply: undefined,
  };
}

/** Encodes a request as Celery's clients publish it. `deliveryTag` is a new UUID. */
export function encodeControlRequest(request: ControlRequest, deliveryTag: string): string {
  const { method, destination = null, pattern = null, reply } = request;
  const replyFields =
    reply === undefined
      ? {}
      : {
          ticket: reply.ticket,
          reply_to: { exchange: reply.isDirect ? '' : replyExchange, routing_key: reply.routingKey },
        };
  const matcher = pattern === null ? null : 'glob';
  const body = { method, arguments: request.arguments, destination, pattern, matcher, ...replyFields };
  // A clock of 0 does not advance the clock of any worker; `expires` 0 means never.
  const headers = { clock: 0, expires: 0 };
  return encodeFanoutMessage(body, { headers, exchange: controlExchange, routingKey: '', deliveryTag });
}

/** Encodes a worker's reply as kombu publishes it. */
export function encodeControlReply(
  { nodename, answer, clock }: { readonly nodename: string; readonly answer: unknown; readonly clock: number },
  reply: ReplyAddress,
  deliveryTag: string,
): string {
  const { routingKey, ticket } = reply;
  const headers = { ticket, clock };
  return encodeFanoutMessage({ [nodename]: answer }, { headers, exchange: replyExchange, routingKey, deliveryTag });
}

/** Reads a request that a client published. Never throws. */
export function decodeControlRequest(raw: string): Result<ControlRequest, DecodeError> {
  const message = messageOf(raw);
  const body = bodyOf(message);
  const method = body?.['method'];
  if (body === undefined || typeof method !== 'string') {
    return malformed('MalformedBody', 'a remote control message has no method');
  }
  const [first, ...others] = stringsOf(body['destination']) ?? [];
  const destination = first === undefined ? undefined : [first, ...others];
  const pattern = nonEmptyStringOf(body['pattern']);
  if (pattern !== undefined && body['matcher'] === 'pcre') {
    return malformed('MalformedBody', 'workers can be selected only by nodename or glob, not by a regular expression');
  }
  const args = objectOf(body['arguments']) ?? {};
  return ok({ method, arguments: args, destination, pattern, reply: replyOf(body), ...clockOf(message) });
}

/** A worker's reply, as the client finds it in its reply queue. */
export interface ControlReply {
  readonly ticket: string;
  readonly nodename: string;
  readonly answer: unknown;
}

/** Reads a reply. Returns undefined for anything else, and never throws. */
export function decodeControlReply(raw: string): ControlReply | undefined {
  const message = messageOf(raw);
  const ticket = objectOf(message?.['headers'])?.['ticket'];
  const [reply] = Object.entries(bodyOf(message) ?? {});
  if (typeof ticket !== 'string' || reply === undefined) return undefined;
  return { ticket, nodename: reply[0], answer: reply[1] };
}

/**
 * The nodename in a `worker-offline` event of a worker that is still finishing its tasks. Undefined for Arpeggio's own
 * workers, which send the event after their last task, and for anything else. Never throws.
 */
export function drainingNodenameOf(raw: string): string | undefined {
  const event = bodyOf(messageOf(raw));
  return event?.['sw_ident'] === arpeggioSoftwareIdent ? undefined : nonEmptyStringOf(event?.['hostname']);
}

/** The nodename of the worker that sent this event. Undefined for anything else. Never throws. */
export function eventNodenameOf(raw: string): string | undefined {
  return nonEmptyStringOf(bodyOf(messageOf(raw))?.['hostname']);
}

/** Whether the request addresses the worker with this nodename. */
export function isAddressedTo(nodename: string, { destination, pattern }: ControlRequest): boolean {
  if (destination !== undefined) return destination.includes(nodename);
  return pattern === undefined || matchesGlob(pattern, nodename);
}

/** The task ids in the arguments of `revoke`, which hold one id or a list. */
export function revokedIds({ arguments: args }: ControlRequest): readonly string[] {
  const ids = args['task_id'];
  return typeof ids === 'string' ? [ids] : (stringsOf(ids) ?? []);
}

/** The JSON of the stamps that a `revoke_by_stamped_headers` names. Undefined for any other request. */
export function revokedStamps({ method, arguments: args }: ControlRequest): string | undefined {
  return method === 'revoke_by_stamped_headers' ? JSON.stringify(args['headers'] ?? {}) : undefined;
}

/** Whether a request revokes tasks, by their ids, by their stamps, or for all callers of a unique call. */
export function isRevoke({ method }: ControlRequest): boolean {
  return ['revoke', 'terminate', 'revoke_by_stamped_headers', revokeUniqueCommand].includes(method);
}

/** Whether a revoke request also terminates running tasks. */
export function terminates({ method, arguments: args }: ControlRequest): boolean {
  return method === 'terminate' || args['terminate'] === true;
}

/**
 * The task ids in the arguments of `hello`, with which a starting worker shares the revoked tasks that it knows. Celery
 * 5 up to 5.6 sends the times as well, so the ids are then the keys of an object.
 */
export function revokedIdsInHello({ arguments: args }: ControlRequest): readonly string[] {
  const { revoked } = args;
  return stringsOf(revoked) ?? Object.keys(objectOf(revoked) ?? {});
}

function replyOf(body: Fields): ControlRequest['reply'] {
  const { routing_key: to, exchange } = objectOf(body['reply_to']) ?? {};
  const { ticket } = body;
  if (typeof to !== 'string' || typeof ticket !== 'string') return undefined;
  return { routingKey: to, ticket, ...(exchange === '' ? { isDirect: true } : {}) };
}

function clockOf(message: Fields | undefined): Pick<ControlRequest, 'clock'> {
  const clock = objectOf(message?.['headers'])?.['clock'];
  return typeof clock === 'number' && clock > 0 ? { clock } : {};
}

function nonEmptyStringOf(value: unknown): string | undefined {
  return value === '' ? undefined : stringOf(value);
}

function messageOf(raw: string): Fields | undefined {
  return objectOf(jsonIn(raw, parsePythonJson));
}

function bodyOf(message: Fields | undefined): Fields | undefined {
  const body = message?.['body'];
  if (typeof body !== 'string') return undefined;
  const isBase64 = objectOf(message?.['properties'])?.['body_encoding'] === 'base64';
  return objectOf(jsonIn(isBase64 ? decodeBase64(body) : body, parsePythonJson));
}

/** The strings in a list; undefined when the value is not a list. */
function stringsOf(value: unknown): readonly string[] | undefined {
  if (!Array.isArray(value)) return undefined;
  return value.filter((each) => typeof each === 'string');
}
