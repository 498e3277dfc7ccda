// Parses and validates a connection Secret, which says where the broker, the result store and the value store are.
// Errors name the invalid key, and never repeat its value.
import { defined } from '#core/base/defined.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { PriorityLists } from '#core/celery/queue-key.ts';
import { checkRedisAddressAllowed } from './allowed-hosts.ts';
import type { AmqpAddress } from './amqp-address.ts';
import { inFlightKeyPrefix, parseAmqpBroker, type AmqpBroker } from './amqp-broker.ts';
import type { HostRules } from './host-search.ts';
import type { ManagementAddress } from './management-address.ts';
import { parseRedisAddress, type RedisAddress } from './redis-address.ts';
import { parseSentinelKeys, sentinelKeys } from './sentinel-keys.ts';
import { parseValueAddress, valueKeys, type ValueAddress } from './value-address.ts';

/** The type of Secret that describes a connection. The operator reads no other type. */
export const connectionSecretType = 'arpeggio.dev/connection';

/** The keys of such a Secret, with their descriptions for users. */
export const connectionKeys = {
  broker: 'URL of the broker that holds the queues: redis://, rediss://, sentinel://, amqp:// or amqps://.',
  results: 'URL of the Redis that holds results and running workflows; may be the same Redis as in the key `broker`.',
  operatorBroker:
    "Optional URL of the broker that only the operator uses, with more privileges than the workers' account.",
  operatorResults: 'Optional URL of the result store that only the operator uses.',
  management:
    "Optional URL of RabbitMQ's management API, which only the operator uses: http:// or https://. If the URL " +
    "has no credentials, the broker's are used.",
  keyPrefix: "Optional prefix of every key in the broker: Celery's broker_transport_options global_keyprefix.",
  resultKeyPrefix:
    "Optional prefix of every key in the result store: Celery's result_backend_transport_options global_keyprefix.",
  prioritySeparator:
    "Optional: Celery's broker_transport_options sep, if your apps set it. It separates a queue's name from a " +
    'priority.',
  prioritySteps:
    "Optional: Celery's broker_transport_options priority_steps, if your apps set it, such as " +
    '0,1,2,3,4,5,6,7,8,9.',
  ...sentinelKeys,
  ...valueKeys,
  'ca.crt':
    'Optional certificate authority (PEM) that signed the certificates of servers. The public authorities are trusted as well.',
} as const;

const steps = /^\[?\s*0(\s*,\s*[1-9])*\s*\]?$/;

/**
 * The content of a connection Secret. Contains passwords: never log it, never put it into a message.
 *
 * With RabbitMQ as the broker, `amqp` is its address, and `broker` and `keyPrefix` locate the in-flight record in the
 * results Redis.
 */
export interface Connection {
  /** The Redis that is the broker, as workers reach it. */
  readonly broker: RedisAddress;
  /** The result store as workers reach it. */
  readonly results: RedisAddress;
  /**
   * The broker as the operator reaches it. The same as `broker`, unless the Secret names an account with more rights.
   */
  readonly operatorBroker: RedisAddress;
  readonly operatorResults: RedisAddress;
  /** The RabbitMQ that carries the messages, as workers reach it. Absent when the broker is a Redis. */
  readonly amqp?: AmqpAddress;
  /** The same RabbitMQ as the operator reaches it. */
  readonly operatorAmqp?: AmqpAddress;
  readonly management?: ManagementAddress;
  /** Empty when the Secret sets none. */
  readonly keyPrefix: string;
  readonly resultKeyPrefix: string;
  /** How Celery applications divide queues by priority; absent when the Secret does not say. */
  readonly priorityLists?: Partial<PriorityLists>;
  /** The value store for large values. Absent if the Secret names none. */
  readonly values?: ValueAddress;
  /** PEM. When absent, the public certificate authorities are trusted. */
  readonly ca?: string;
}

/** The invalid key, and a message that never repeats its value. */
export interface ConnectionError {
  readonly key: string;
  readonly message: string;
}

/**
 * Parses the data of a connection Secret, already decoded from base64. Refuses unknown keys, so that a typo does not go
 * unnoticed.
 */
export function parseConnection(
  data: Readonly<Record<string, string | undefined>>,
  rules: HostRules = {},
): Result<Connection, ConnectionError> {
  const unknown = Object.keys(data).find((key) => !Object.hasOwn(connectionKeys, key));
  if (unknown !== undefined) {
    return refuse(
      unknown,
      `is not a valid key of a connection Secret; the valid keys are ${Object.keys(connectionKeys).join(', ')}`,
    );
  }
  const amqp = parseAmqpBroker(data, rules);
  if (!amqp.ok) return refuse(...amqp.error);
  const values = parseValueAddress(data, rules);
  if (!values.ok) return refuse(...values.error);
  const parsed =
    amqp.value === undefined ? parseRedisConnection(data, rules) : parseAmqpConnection(data, rules, amqp.value);
  return parsed.ok && values.value !== undefined ? ok({ ...parsed.value, values: values.value }) : parsed;
}

function parseRedisConnection(
  data: Readonly<Record<string, string | undefined>>,
  rules: HostRules,
): Result<Connection, ConnectionError> {
  const addresses = parseAddresses(data, rules);
  if (!addresses.ok) return addresses;
  const { broker, results, operatorBroker, operatorResults } = addresses.value;
  if (broker === undefined)
    return refuse('broker', 'is missing; give the URL of the broker, such as redis://host:6379/0');
  if (results === undefined)
    return refuse('results', 'is missing; repeat the URL of broker if results go to the same Redis');
  return parseOptionalKeys(data, {
    broker,
    results,
    operatorBroker: operatorBroker ?? broker,
    operatorResults: operatorResults ?? results,
  });
}

/** RabbitMQ only carries messages. The results Redis records which worker holds which of them. */
function parseAmqpConnection(
  data: Readonly<Record<string, string | undefined>>,
  rules: HostRules,
  amqp: AmqpBroker,
): Result<Connection, ConnectionError> {
  const addresses = parseAddresses({ ...data, broker: undefined, operatorBroker: undefined }, rules);
  if (!addresses.ok) return addresses;
  const { results, operatorResults = results } = addresses.value;
  if (results === undefined || operatorResults === undefined)
    return refuse('results', 'is missing; RabbitMQ cannot store results, so give a Redis URL: redis://host:6379/0');
  const parsed = parseOptionalKeys(data, {
    broker: results,
    results,
    operatorBroker: operatorResults,
    operatorResults,
  });
  if (!parsed.ok) return parsed;
  return ok({ ...parsed.value, ...amqp, keyPrefix: inFlightKeyPrefix(parsed.value.resultKeyPrefix, amqp.amqp) });
}

type AddressKey = 'broker' | 'results' | 'operatorBroker' | 'operatorResults';
const addressKeys: readonly AddressKey[] = ['broker', 'results', 'operatorBroker', 'operatorResults'];

function parseAddresses(
  data: Readonly<Record<string, string | undefined>>,
  rules: HostRules,
): Result<Partial<Record<AddressKey, RedisAddress>>, ConnectionError> {
  const found: Partial<Record<AddressKey, RedisAddress>> = {};
  const sentinels = parseSentinelKeys(data);
  if (!sentinels.ok) return refuse(...sentinels.error);
  for (const key of addressKeys) {
    const text = data[key];
    if (text === undefined) continue;
    const address = parseRedisAddress(text, sentinels.value[/results$/i.test(key) ? 'results' : 'broker']);
    if (!address.ok) return refuse(key, address.error);
    const allowed = checkRedisAddressAllowed(address.value, rules);
    if (!allowed.ok) return refuse(key, allowed.error);
    found[key] = allowed.value;
  }
  return ok(found);
}

function parseOptionalKeys(
  data: Readonly<Record<string, string | undefined>>,
  addresses: Record<AddressKey, RedisAddress>,
): Result<Connection, ConnectionError> {
  const { keyPrefix = '', resultKeyPrefix = '', 'ca.crt': ca } = data;
  for (const [key, prefix] of Object.entries({ keyPrefix, resultKeyPrefix })) {
    // Whitespace is usually a line feed from `echo`; the other characters have a meaning in Redis patterns.
    if (!/^[^\s*?[\]\\^\p{Cc}]{0,128}$/u.test(prefix)) {
      return refuse(
        key,
        'contains whitespace, a line feed, one of * ? [ ] ^ \\, or more than 128 characters; use letters, ' +
          'digits and : _ . -',
      );
    }
  }
  const lists = parsePriorityLists(data);
  if (!lists.ok) return refuse(...lists.error);
  const listSettings = lists.value === undefined ? {} : { priorityLists: lists.value };
  const rest = { ...addresses, keyPrefix, resultKeyPrefix, ...listSettings };
  if (ca === undefined) return ok(rest);
  if (!ca.includes('-----BEGIN CERTIFICATE-----'))
    return refuse('ca.crt', 'is not a PEM certificate; it must begin with -----BEGIN CERTIFICATE-----');
  return ok({ ...rest, ca });
}

function refuse(key: string, message: string): { readonly ok: false; readonly error: ConnectionError } {
  return fail({ key, message: `key ${key} ${message}` });
}

/**
 * Parses the keys `prioritySeparator` and `prioritySteps` of a connection Secret, which say how Celery apps split a
 * Redis queue into one list per priority. Undefined if neither is set. An error names the key and the expected value.
 */
function parsePriorityLists({
  prioritySeparator,
  prioritySteps,
}: Readonly<Record<string, string | undefined>>): Result<
  Partial<PriorityLists> | undefined,
  readonly [key: string, error: string]
> {
  if (prioritySeparator === undefined && prioritySteps === undefined) return ok(undefined);
  if (prioritySeparator !== undefined && !/^[^\r\n]{1,16}$/.test(prioritySeparator))
    return fail([
      'prioritySeparator',
      "is empty, has a line feed or more than 16 characters; give Celery's sep, such as :",
    ]);
  if (prioritySteps === undefined) return ok(defined({ separator: prioritySeparator }));
  const numbers = prioritySteps.match(/\d+/g)?.map(Number) ?? [];
  const isAscending = numbers.every((step, index) => index === 0 || step > (numbers[index - 1] ?? 0));
  if (!steps.test(prioritySteps.trim()) || !isAscending)
    return fail([
      'prioritySteps',
      'must be a list of ascending numbers from 0 to 9 that begins with 0, such as 0,3,6,9',
    ]);
  return ok(defined({ separator: prioritySeparator, steps: numbers }));
}
