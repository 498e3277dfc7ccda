// Resolves the queue, exchange and routing key of a Celery route to the one queue that its messages reach, by emulating
// direct, topic and fanout exchanges.
import { fail, ok, type Result } from '#core/base/result.ts';
import { queueNameIn, type AppQueues, type Binding } from './app-queues.ts';
import { hiddenValue } from './celery-settings.ts';
import { excerpt, type Fields } from '../wire-signature.ts';

/**
 * The error is a clause that says why no single queue is known. Follows Celery's `send_task_message` and then the
 * bindings, as the launcher's `app_routes.py` does.
 */
export function destinationOf(options: Fields, queues: AppQueues): Result<string, string> {
  const address = { exchange: withWorkflowNames(options['exchange']), key: withWorkflowNames(options['routing_key']) };
  const queue = withWorkflowNames(options['queue']);
  if (queue === hiddenValue) return fail('celery inspect conf hides its queue');
  if (queue === undefined && address.exchange !== undefined) return boundTo(address, queues);
  const name = queue ?? queues.defaultQueue;
  const exchange = usedExchange(options, queues.named(name).bindings[0]);
  if (exchange === undefined || address.key === undefined) return ok(name);
  const found = boundTo({ exchange, key: address.key }, queues);
  // If a route names both a queue and a routing key, and the key resolves to no single queue, the named queue is meant.
  return found.ok || queue === undefined ? found : ok(name);
}

/** Undefined if Celery sends straight to the queue, as it does when the queue's own exchange is direct. */
function usedExchange(options: Fields, queueBinding: Binding | undefined): string | undefined {
  const isDirect = (withWorkflowNames(options['exchange_type']) ?? queueBinding?.type) === 'direct';
  return withWorkflowNames(options['exchange']) ?? (isDirect ? undefined : queueBinding?.exchange);
}

function withWorkflowNames(value: unknown): string | undefined {
  const name = queueNameIn(value);
  // Python prints an exchange as `Exchange jobs(topic)`.
  return name === '' ? undefined : name?.replace(/^(?:<(?:unbound )?)?Exchange (\S+)\(\w+\)>?$/, '$1');
}

interface Address {
  readonly exchange: string | undefined;
  readonly key: string | undefined;
}

function boundTo({ exchange = '', key = '' }: Address, { listed }: AppQueues): Result<string, string> {
  const candidates = listed.map(({ name, bindings }) => ({
    name,
    bindings: bindings.filter((binding) => binding.exchange === exchange),
  }));
  if (key === hiddenValue) return fail('celery inspect conf hides its routing key');
  const names = candidates
    .filter(({ bindings }) => bindings.some((each) => matchesBinding(each, key)))
    .map(({ name }) => name);
  const [name, other] = names;
  if (name !== undefined && other === undefined) return ok(name);
  const reached = names.join(' and ') || 'no queue in task_queues';
  return fail(`the exchange ${excerpt(exchange)} sends the routing key ${excerpt(key)} to ${excerpt(reached)}`);
}

function matchesBinding({ type, key: pattern }: Binding, key: string): boolean {
  if (type === 'topic') return matchesTopic(pattern.split('.'), key.split('.'));
  return type === 'fanout' || pattern === key;
}

/** In a binding, `*` stands for one word and `#` for any number of words. */
function matchesTopic(pattern: readonly string[], words: readonly string[]): boolean {
  // The numbers of words that the pattern can have matched so far, in ascending order.
  let counts = [0];
  for (const part of pattern) {
    const [min = Infinity] = counts;
    counts =
      part === '#'
        ? Array.from({ length: words.length + 1 }, (_, count) => count).filter((count) => count >= min)
        : counts.filter((at) => at < words.length && (part === '*' || part === words[at])).map((at) => at + 1);
  }
  return counts.includes(words.length);
}
