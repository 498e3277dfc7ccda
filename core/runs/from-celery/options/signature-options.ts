// Translates the options of a Celery signature (queue, priority, countdown, eta, expires, time limits) into the options
// of a canvas task. It warns about options that a Workflow does not support.
import { defined } from '#core/base/defined.ts';
import { parseLosslessJson } from '#core/base/json-part.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import type { Expiry, TaskOptions } from '#core/runs/canvas/element.ts';
import type { SentMessage } from '#core/runs/canvas/sent-options.ts';
import { reprHeaders } from '#core/celery/headers/client-headers.ts';
import { queueNameIn } from '../app/app-queues.ts';
import { parseKombuDatetime, secondsToMs, numberOf } from './celery-time.ts';
import type { TranslationWarnings } from '../translation-warnings.ts';
import { messageOptions, readMessageOptions, stampsIn, type MessageOptionsContext } from './message-options.ts';
import { Untranslatable } from '../untranslatable.ts';
import { excerpt, type Fields, type RawFields } from '../wire-signature.ts';
import { readRetry, retryOption } from './retry-option.ts';
import { cacheOption, cachePolicyOf } from './cache-option.ts';

export interface OptionContext extends MessageOptionsContext {
  /** The name of the TaskQueue for a Celery queue. Undefined if there can be none. */
  readonly taskQueueOf: (queue: string) => string | undefined;
  /**
   * The options with which a client sends this task unless the call overrides them. `routeNote` is a warning about its
   * queue.
   */
  readonly declaredOf: (task: string) => Fields;
  /** Whether the client's broker serves the highest priority first, as RabbitMQ does. Redis serves 0 first. */
  readonly servesHighestFirst: boolean;
}

/**
 * Options that are ignored without a warning: they concern the message itself, which the operator writes, or the canvas
 * around the task.
 */
const ignoredOptions: ReadonlySet<string> = new Set(
  `reply_to chord chain chord_size correlation_id origin delivery_mode
   retry retry_policy serializer compression add_to_parent ignore_result immutable retries replaced_task_nesting
   route_name link link_error exchange_type`.split(/\s+/),
);
const translatedOptions = [
  ...'queue exchange routing_key priority countdown eta expires time_limit soft_time_limit'.split(' '),
  cacheOption,
  retryOption,
];
const highestPriority = 9;
const maxAmqpPriority = 255;

/** Throws `Untranslatable` for an invalid option. */
export function translateSignatureOptions(
  task: string,
  given: RawFields,
  path: string,
  context: OptionContext,
): TaskOptions {
  warnAboutUnsupported(given, path, context.warnings);
  const { routeNote, ...declared } = context.declaredOf(task);
  const explicit = explicitOptions(given);
  if (typeof routeNote === 'string' && !('queue' in explicit)) context.warnings.add(`route ${task}`, routeNote);
  const options = { ...declared, ...explicit };
  const { priority, above } = priorityOf(numberIn(options, 'priority', path), context);
  const sent = { ...readMessageOptions(given, path, context), ...defined({ priority: above }) };
  return defined({
    queue: queueOf(options, path, context),
    priority,
    ...startOf(options, path, context.warnings),
    expires: expiryOf(options['expires'], path, context.warnings),
    ...limitsOf(options, path),
    retry: retryIn(options, path, context),
    cache: cacheOf(options, sent, path, context.warnings),
    sent: Object.keys(sent).length === 0 ? undefined : sent,
  });
}

/** Like `queue`, `escalateTo` is the broker's name of a queue. */
function retryIn(options: Fields, path: string, context: OptionContext): TaskOptions['retry'] {
  if (options[retryOption] === undefined) return undefined;
  const read = readRetry(options[retryOption]);
  if (!read.ok)
    throw new Untranslatable(`${path}.options.${retryOption}`, `is not a valid retry policy: ${read.error}`);
  return { ...read.value, ...defined({ escalateTo: queueOf({ queue: read.value.escalateTo }, path, context) }) };
}

/**
 * Turns the cache off for a task that hides its arguments. Viewers see the key of each cache entry, which is a digest
 * of the arguments, and could use it to verify a guess.
 */
function cacheOf(
  options: Fields,
  { headers = {} }: SentMessage,
  path: string,
  warnings: TranslationWarnings,
): TaskOptions['cache'] {
  const policy = cachePolicyOf(options[cacheOption], path);
  const reprHeader = policy && reprHeaders.find((name) => headers[name] !== undefined);
  if (reprHeader === undefined) return policy;
  warnings.add(
    'hidden cache',
    `${path} runs without caching, because the cache key would let viewers guess the arguments that ` +
      `${reprHeader} hides; remove ${reprHeader} or ${cacheOption}`,
  );
  return undefined;
}

function explicitOptions(given: RawFields): Fields {
  const known = [...given].filter(([name, value]) => translatedOptions.includes(name) && !value.isNull);
  return Object.fromEntries(known.map(([name, value]) => [name, parseLosslessJson(value.text)]));
}

/** `above` is set for a RabbitMQ priority that is higher than any priority of a Workflow. */
function priorityOf(given: number | undefined, context: OptionContext): { priority?: number; above?: number } {
  if (given === undefined) return {};
  const number = Math.min(Math.max(Math.trunc(given), 0), maxAmqpPriority);
  const within = Math.min(number, highestPriority);
  if (!context.servesHighestFirst) return { priority: highestPriority - within };
  return number > within ? { priority: within, above: number } : { priority: within };
}

function queueOf(options: Fields, path: string, { taskQueueOf }: OptionContext): string | undefined {
  const { exchange, routing_key: routingKey } = options;
  const queue = explicitQueue(options['queue'], path);
  if (typeof exchange === 'string' && exchange !== '' && typeof queue !== 'string')
    throw new Untranslatable(
      path,
      `is routed to the exchange ${excerpt(exchange)}; a Workflow sends tasks to queues, so write .set(queue=…)`,
    );
  const name = typeof queue === 'string' ? queue : typeof routingKey === 'string' ? routingKey : undefined;
  if (name === undefined || name === '') return undefined;
  const taskQueue = taskQueueOf(name);
  if (taskQueue !== undefined) return taskQueue;
  throw new Untranslatable(
    path,
    `is routed to the queue ${excerpt(name)}, whose name is not valid for a TaskQueue; rename the queue`,
  );
}

function explicitQueue(value: unknown, path: string): string | undefined {
  const name = queueNameIn(value);
  if (name !== undefined || !isPresent(value)) return name;
  throw new Untranslatable(`${path}.options.queue`, `is not a queue name: ${excerpt(stringifyJson(value))}`);
}

/** As in Celery, `countdown` takes precedence over `eta`. */
function startOf(options: Fields, path: string, warnings: TranslationWarnings): TaskOptions {
  const { eta } = options;
  const countdown = numberIn(options, 'countdown', path) ?? 0;
  if (countdown > 0) return { countdownMs: secondsToMs(countdown) };
  return countdown === 0 && isPresent(eta)
    ? { etaMs: parseKombuDatetime(eta, { path: `${path}.options.eta`, warnings }) }
    : {};
}

function expiryOf(expires: unknown, path: string, warnings: TranslationWarnings): Expiry | undefined {
  const after = numberOf(expires);
  // A zero or negative duration, as `deadline - now` may give, expires the task. A spec cannot express such a duration.
  if (after !== undefined) return secondsToMs(after) > 0 ? { afterMs: secondsToMs(after) } : { atMs: 0 };
  return isPresent(expires)
    ? { atMs: parseKombuDatetime(expires, { path: `${path}.options.expires`, warnings }) }
    : undefined;
}

/** A soft limit that is not below the hard limit has no effect in Celery, so it is dropped. */
function limitsOf(options: Fields, path: string): TaskOptions {
  const hard = numberIn(options, 'time_limit', path) ?? 0;
  const soft = numberIn(options, 'soft_time_limit', path) ?? 0;
  return {
    ...(hard > 0 ? { timeLimitMs: secondsToMs(hard) } : {}),
    ...(soft > 0 && (hard <= 0 || soft < hard) ? { softTimeLimitMs: secondsToMs(soft) } : {}),
  };
}

function numberIn(options: Fields, name: string, path: string): number | undefined {
  const value = options[name];
  const number = numberOf(value);
  if (number !== undefined || !isPresent(value)) return number;
  throw new Untranslatable(
    `${path}.options.${name}`,
    `is not a number: ${excerpt(stringifyJson(value))}; give one such as 5`,
  );
}

function isPresent(value: unknown): boolean {
  return value !== undefined && value !== null;
}

function warnAboutUnsupported(options: RawFields, path: string, warnings: TranslationWarnings): void {
  const stamps = stampsIn(options);
  for (const [name, value] of options) {
    const isRead = translatedOptions.includes(name) || messageOptions.includes(name) || stamps.has(name);
    if (value.isNull || isRead || ignoredOptions.has(name)) continue;
    warnings.add(`option ${name}`, `${path} has the option ${excerpt(name)}, which a Workflow ignores`);
  }
}
