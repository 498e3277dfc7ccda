// Finds the queue from which a Celery worker claimed a message, so that it can be counted and requeued. kombu records
// only the exchange and routing key. The routing key is the queue, unless the sender used its own exchange.
import type { Redis } from 'ioredis';
import { fieldsOf, jsonIn } from '#core/base/json-fields.ts';
import { splitBinding } from '#core/celery/queue-key.ts';
import type { BrokerKeys } from '../../broker-keys.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { QueueLists } from '../queue-lists.ts';

/** The exchange and routing key with which a message was sent, as kombu records them. */
export interface MessageRouting {
  readonly exchange: string;
  readonly routingKey: string;
}

/** Some senders write null instead of an exchange or a routing key. */
const atEnd = /,\s*(null|"(?:[^"\\]|\\.)*"),\s*(null|"(?:[^"\\]|\\.)*")\s*\]\s*$/;

/** Reads the routing from an entry of kombu's key `unacked`, or from the tail of one. */
export function routingIn(entry: string): MessageRouting | undefined {
  const [, exchange, routingKey] = atEnd.exec(entry.slice(-1_200)) ?? [];
  if (exchange === undefined || routingKey === undefined) return undefined;
  return { exchange: textIn(exchange), routingKey: textIn(routingKey) };
}

function textIn(json: string): string {
  return (JSON.parse(json) as string | null) ?? '';
}

/** Resolves a routing to a queue, using the worker's queues and kombu's bindings. */
export class CeleryQueueResolver {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #lists: QueueLists;
  /** The queues that each worker serves, by the name of its unacked set. */
  readonly #served = new Map<string, readonly string[]>();

  constructor(client: Redis, keys: BrokerKeys) {
    this.#client = client;
    this.#keys = keys;
    this.#lists = new QueueLists({ client, prefix: keys.list('') });
  }

  /** Undefined if the worker serves no queue that gets such messages. Throws `BrokerUnavailable`. */
  async queueOf(setName: string, { exchange, routingKey }: MessageRouting): Promise<string | undefined> {
    if (exchange === '' && routingKey !== '') return routingKey;
    const served = await this.#servedBy(setName);
    if (served.length === 1) return served[0];
    await this.#lists.learnFormats();
    const stored = await withBrokerErrors(this.#client.smembers(this.#keys.binding(exchange)));
    const bindings = stored.map((binding) => splitBinding(binding, this.#lists.separators([])));
    const bound = served.filter((queue) => bindings.some((binding) => isBound(binding, { queue, routingKey })));
    return bound[0] ?? served[0];
  }

  async #servedBy(setName: string): Promise<readonly string[]> {
    const known = this.#served.get(setName);
    if (known !== undefined) return known;
    const queues = queuesIn((await withBrokerErrors(this.#client.hget(this.#keys.unackedSets, setName))) ?? '{}');
    // Clearing the whole cache is enough, since an unacked set seldom outlives the others by much.
    if (this.#served.size > 20_000) this.#served.clear();
    this.#served.set(setName, queues);
    return queues;
  }
}

function queuesIn(about: string): readonly string[] {
  const { queues } = fieldsOf(jsonIn(about));
  return Array.isArray(queues) ? queues.filter((queue) => typeof queue === 'string') : [];
}

/** Whether an exchange passes messages with this routing key to the queue, by a binding as kombu stores it. */
function isBound(
  [key = '', , bound]: readonly string[],
  { queue, routingKey }: { readonly queue: string; readonly routingKey: string },
): boolean {
  if (bound !== queue) return false;
  if (key === routingKey) return true;
  const words = key.split('.').map((word) => wildcards[word] ?? word.replaceAll(/\W/g, '\\$&'));
  return new RegExp(`^${words.join('\\.')}$`).test(routingKey);
}

/** The wildcards of topic exchanges, as regular expressions. */
const wildcards: Readonly<Record<string, string>> = { '*': '[^.]+', '#': '.*' };
