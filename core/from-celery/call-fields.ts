import { stringifyJson } from '#core/base/json-text.ts';
import type { Element } from '#core/resources/element.ts';
import { queueNameIn } from './app-queues.ts';
import { momentOf, numberOf, spanOf } from './celery-time.ts';
import type { Notes } from './notes.ts';
import { Untranslatable } from './untranslatable.ts';
import { named, type Fields } from './wire-signature.ts';

export type CallFields = Pick<
  Element,
  'queue' | 'priority' | 'countdown' | 'eta' | 'expires' | 'timeLimit' | 'softTimeLimit'
>;

export interface OptionReading {
  readonly notes: Notes;
  /** The name of the TaskQueue for a queue of Celery's; undefined when there can be none. */
  readonly taskQueueOf: (queue: string) => string | undefined;
}

/** Options about the message itself, which the operator writes, and about the canvas that a task is part of. */
const withoutMeaning: ReadonlySet<string> = new Set(
  `task_id root_id parent_id group_id group_index reply_to chord chain chord_size correlation_id origin delivery_mode
   retry retry_policy serializer compression add_to_parent ignore_result immutable retries replaced_task_nesting
   route_name link link_error stamped_headers exchange routing_key exchange_type`.split(/\s+/),
);
const translated = 'queue priority countdown eta expires time_limit soft_time_limit'.split(' ');
const leastUrgent = 9;

/** How a task is sent, from the options of its signature. Throws `Untranslatable`. */
export function callFieldsOf(options: Fields, place: string, reading: OptionReading): CallFields {
  noteOthers(options, place, reading.notes);
  const queue = queueOf(options, place, reading);
  const priority = numberIn(options, 'priority', place);
  return {
    ...(queue === undefined ? {} : { queue }),
    // On Redis, Celery serves 0 first.
    ...(priority === undefined
      ? {}
      : { priority: leastUrgent - Math.min(Math.max(Math.trunc(priority), 0), leastUrgent) }),
    ...startOf(options, place, reading.notes),
    ...limitsOf(options, place),
  };
}

function queueOf(options: Fields, place: string, { taskQueueOf }: OptionReading): string | undefined {
  const { exchange, routing_key: routingKey } = options;
  const queue = givenQueue(options['queue'], place);
  if (typeof exchange === 'string' && exchange !== '' && typeof queue !== 'string')
    throw new Untranslatable(
      place,
      `goes to the exchange ${named(exchange)}; a Workflow sends tasks to queues, so write .set(queue=…)`,
    );
  const name = typeof queue === 'string' ? queue : typeof routingKey === 'string' ? routingKey : undefined;
  if (name === undefined || name === '') return undefined;
  const taskQueue = taskQueueOf(name);
  if (taskQueue !== undefined) return taskQueue;
  throw new Untranslatable(
    place,
    `goes to the queue ${named(name)}, which no TaskQueue can have; give it another name`,
  );
}

function givenQueue(value: unknown, place: string): string | undefined {
  const name = queueNameIn(value);
  if (name !== undefined || !isGiven(value)) return name;
  throw new Untranslatable(`${place}.options.queue`, `is no name of a queue: ${named(stringifyJson(value))}`);
}

/** As in Celery, `countdown` counts before `eta`. */
function startOf(options: Fields, place: string, notes: Notes): CallFields {
  const { eta, expires } = options;
  const countdown = numberIn(options, 'countdown', place);
  const after = numberOf(expires);
  return {
    ...(countdown !== undefined && countdown > 0 ? { countdown: spanOf(countdown) } : {}),
    ...(countdown === undefined && isGiven(eta)
      ? { eta: momentOf(eta, { place: `${place}.options.eta`, notes }) }
      : {}),
    ...(after !== undefined ? { expires: spanOf(after) } : {}),
    ...(after === undefined && isGiven(expires)
      ? { expires: momentOf(expires, { place: `${place}.options.expires`, notes }) }
      : {}),
  };
}

/** A soft limit that is not below the hard one never acts in Celery. */
function limitsOf(options: Fields, place: string): CallFields {
  const hard = numberIn(options, 'time_limit', place) ?? 0;
  const soft = numberIn(options, 'soft_time_limit', place) ?? 0;
  return {
    ...(hard > 0 ? { timeLimit: spanOf(hard) } : {}),
    ...(soft > 0 && (hard <= 0 || soft < hard) ? { softTimeLimit: spanOf(soft) } : {}),
  };
}

function numberIn(options: Fields, name: string, place: string): number | undefined {
  const value = options[name];
  const number = numberOf(value);
  if (number !== undefined || !isGiven(value)) return number;
  throw new Untranslatable(
    `${place}.options.${name}`,
    `is no number: ${named(stringifyJson(value))}; give one such as 5`,
  );
}

function isGiven(value: unknown): boolean {
  return value !== undefined && value !== null;
}

function noteOthers(options: Fields, place: string, notes: Notes): void {
  const stamps = stampsOf(options);
  if (isGiven(options['task_id']))
    notes.add('task_id', `${place} has a task_id; a Workflow gives its tasks ids of their own, which its status shows`);
  for (const [name, value] of Object.entries(options)) {
    if (!isGiven(value) || withoutMeaning.has(name) || translated.includes(name) || Object.hasOwn(stamps, name))
      continue;
    notes.add(`option ${name}`, `${place} has the option ${named(name)}, which a Workflow leaves out`);
  }
}

/** What `stamp()` put into the options, by name. */
export function stampsOf(options: Fields): Fields {
  const names = options['stamped_headers'];
  if (!Array.isArray(names)) return {};
  const known = names.filter((name): name is string => typeof name === 'string' && Object.hasOwn(options, name));
  return Object.fromEntries(known.map((name) => [name, options[name]]));
}
