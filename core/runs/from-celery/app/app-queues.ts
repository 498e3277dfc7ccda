// Reads the queues that a Celery app declares, with their bindings and RabbitMQ arguments, from `task_queues` and the
// `task_default_*` settings. Used to derive TaskQueues and routes from an existing app.
import { stringifyJson } from '#core/base/json-text.ts';
import { settingOf, textSettingOf } from './celery-settings.ts';
import type { TranslationWarnings } from '../translation-warnings.ts';
import { celeryDefaultQueue } from './task-queue-name.ts';
import { isFields, excerpt, type Fields } from '../wire-signature.ts';

/** Messages sent to this exchange with a matching routing key reach the queue. */
export interface Binding {
  readonly exchange: string;
  readonly type: string;
  readonly key: string;
}

/** A queue as an app declares it. */
export interface AppQueue {
  readonly name: string;
  /** RabbitMQ queue arguments, such as `x-max-priority`. */
  readonly arguments: Fields;
  readonly bindings: readonly Binding[];
}

export interface AppQueues {
  readonly defaultQueue: string;
  readonly listed: readonly AppQueue[];
  /** The queue with this name, even if the app creates it only when a task is sent there. */
  named(name: string): AppQueue;
}

/** How Python prints a `kombu.Queue`. */
const printedQueue = /<(?:unbound )?Queue (\S+) -> (?:<(?:unbound )?Exchange (?:''|(\S*))\((\w+)\)> -> ([^>\s]*))?/g;

/** The name of a queue that is given as a string, or as a `kombu.Queue` in JSON or in its `repr`. */
export function queueNameIn(value: unknown): string | undefined {
  const name = isFields(value) ? value['name'] : value;
  return typeof name === 'string' ? ([...name.matchAll(printedQueue)][0]?.[1] ?? name) : undefined;
}

/** Reads `task_queues`, and the settings that apply to queues which it does not list. */
export function readAppQueues(settings: Fields, warnings: TranslationWarnings): AppQueues {
  const defaultQueue = textSettingOf(settings, 'task_default_queue') ?? celeryDefaultQueue;
  const defaultBinding: Binding = {
    exchange: textSettingOf(settings, 'task_default_exchange') ?? defaultQueue,
    type: textSettingOf(settings, 'task_default_exchange_type') ?? 'direct',
    key: textSettingOf(settings, 'task_default_routing_key') ?? defaultQueue,
  };
  const maxPriority = settingOf(settings, 'task_queue_max_priority');
  const commonArguments = maxPriority === undefined ? {} : { 'x-max-priority': maxPriority };
  const ofType = (setting: string): Fields =>
    settingOf(settings, setting) === 'quorum' ? { 'x-queue-type': 'quorum' } : {};
  const declared = entriesIn(settingOf(settings, 'task_queues'), warnings).map((entry) =>
    queueOf(entry, defaultBinding, warnings),
  );
  const implicitQueue = {
    name: defaultQueue,
    arguments: ofType('task_default_queue_type'),
    bindings: [defaultBinding],
  };
  const listed = (declared.length > 0 ? declared : [implicitQueue]).map((queue) => ({
    ...queue,
    arguments: { ...commonArguments, ...queue.arguments },
  }));
  const missing = (name: string): AppQueue => ({
    name,
    arguments: { ...commonArguments, ...ofType('task_create_missing_queue_type') },
    bindings: [{ exchange: name, type: 'direct', key: name }],
  });
  return { defaultQueue, listed, named: (name) => listed.find((queue) => queue.name === name) ?? missing(name) };
}

type Entry = Fields & { readonly name: string };

function entriesIn(value: unknown, warnings: TranslationWarnings): readonly Entry[] {
  if (isFields(value))
    return Object.entries(value).flatMap(([name, options]) =>
      isFields(options) ? [{ routing_key: name, ...options, name }] : entryIn(options, warnings),
    );
  return (Array.isArray(value) ? value : [value ?? []].flat()).flatMap((each: unknown) => entryIn(each, warnings));
}

function entryIn(value: unknown, warnings: TranslationWarnings): readonly Entry[] {
  if (isFields(value) && typeof value['name'] === 'string') {
    if (!value['name'].startsWith('bcast.')) return [{ ...value, name: value['name'] }];
  } else if (typeof value === 'string') {
    const printed = [...value.matchAll(printedQueue)];
    if (printed.length > 0) {
      warnings.add(
        'printed queues',
        'task_queues is given as text, which lacks queue_arguments; use celery inspect conf --json, or kubectl arpeggio init',
      );
      return printed.map(([, name = '', exchange, type, key]) => ({
        name,
        exchange,
        exchange_type: type,
        routing_key: key,
      }));
    }
  }
  const text = excerpt(queueNameIn(value) ?? stringifyJson(value));
  warnings.add(
    `entry ${text}`,
    `task_queues contains ${text}, which is not a queue that a pool can serve, and is skipped`,
  );
  return [];
}

function queueOf(entry: Entry, defaultBinding: Binding, warnings: TranslationWarnings): AppQueue {
  const { name, queue_arguments: declared, bindings } = entry;
  if (entry['durable'] === false || entry['auto_delete'] === true || entry['exclusive'] === true)
    warnings.add(
      `transient ${name}`,
      `the queue ${excerpt(name)} is declared as transient (durable=False, auto_delete or exclusive), but a TaskQueue is always durable`,
    );
  const bound = Array.isArray(bindings) ? bindings.filter(isFields) : [];
  return {
    name,
    arguments: { ...shorthandsOf(entry), ...(isFields(declared) ? declared : {}) },
    bindings: (bound.length > 0 ? bound : [entry]).map((each) => bindingOf(each, defaultBinding)),
  };
}

/**
 * Options of `kombu.Queue` that are shorthands for queue arguments, each with the factor from its unit to RabbitMQ's.
 */
const shorthands = [
  ['max_priority', 1],
  ['max_length', 1],
  ['max_length_bytes', 1],
  ['message_ttl', 1_000],
  ['expires', 1_000],
] as const;

function shorthandsOf(entry: Fields): Fields {
  return Object.fromEntries(
    shorthands.flatMap(([name, factor]) => {
      const value = entry[name] ?? undefined;
      if (value === undefined) return [];
      return [[`x-${name.replaceAll('_', '-')}`, Math.trunc(Number(stringifyJson(value)) * factor)]];
    }),
  );
}

function bindingOf(entry: Fields, defaultBinding: Binding): Binding {
  const declared = entry['exchange'];
  const { name, type } = isFields(declared) ? declared : { name: declared, type: entry['exchange_type'] };
  const key = [entry['binding_key'], entry['routing_key']].find((each) => typeof each === 'string' && each !== '');
  const hasExchange = typeof name === 'string' && name !== '';
  return {
    ...(hasExchange ? { exchange: name, type: typeof type === 'string' ? type : 'direct' } : defaultBinding),
    key: typeof key === 'string' ? key : defaultBinding.key,
  };
}
