// Decides which message headers a Celery client may set on the tasks of its canvas, and merges them into the messages
// that are published for those tasks.
import { defined } from '../../base/defined.ts';
import { entries, objectOf } from '../../base/json-span.ts';
import { stringifyJson, type JsonText } from '../../base/json-text.ts';
import type { TaskMessageDraft } from '../task-message.ts';

type Headers = Readonly<Record<string, JsonText>>;

/**
 * Headers that a client may not set: Celery's own, which control what runs, when and how, and RabbitMQ's routing
 * headers.
 */
export const reservedHeaders: ReadonlySet<string> = new Set(
  `lang task id eta expires retries timelimit root_id parent_id argsrepr kwargsrepr origin ignore_result
   replaced_task_nesting compression redelivered CC BCC __proto__`.split(/\s+/),
);

/** Whether a Celery client may give the tasks of its canvas a header of this name. */
export function isClientHeader(name: string): boolean {
  return !reservedHeaders.has(name) && !name.startsWith('arpeggio_');
}

/** Headers that replace the arguments of a task in logs and events. Clients set them to hide secrets. */
export const reprHeaders = ['argsrepr', 'kwargsrepr'] as const;

export type ReprHeader = (typeof reprHeaders)[number];

/** Whether a single signature may have a header of this name. */
export function isTaskHeader(name: string): boolean {
  return isClientHeader(name) || reprHeaders.some((each) => each === name);
}

const none: Headers = {};

/** Merges the headers of a canvas with those of one task, which take precedence. The stamps of both are kept. */
export function mergeClientHeaders(ofCanvas: Headers = none, ofTask: Headers = none): ReadonlyMap<string, JsonText> {
  if (ofCanvas === none && ofTask === none) return new Map();
  const headers = new Map(Object.entries({ ...ofCanvas, ...ofTask }).filter(([name]) => isTaskHeader(name)));
  if (ofCanvas['stamps'] === undefined || ofTask['stamps'] === undefined) return headers;
  const stamps = new Map([ofCanvas['stamps'], ofTask['stamps']].flatMap((text) => [...(entries(text) ?? [])]));
  return headers.set('stamps', objectOf(stamps)).set('stamped_headers', stringifyJson([...stamps.keys()]));
}

export type HeaderFields = Pick<
  TaskMessageDraft,
  'shadow' | 'group' | 'groupIndex' | 'stampedHeaders' | 'stamps' | 'headers' | ReprHeader
>;

const fieldHeaders = ['shadow', 'group', 'group_index', 'stamped_headers', 'stamps', ...reprHeaders];

/**
 * Converts a client's headers to the fields of a message. `arpeggioHeaders` take precedence, and come first for readers
 * that search the raw text.
 */
export function headerFields(
  clientHeaders: ReadonlyMap<string, JsonText>,
  arpeggioHeaders: ReadonlyMap<string, JsonText>,
): HeaderFields {
  if (clientHeaders.size === 0) return { headers: arpeggioHeaders };
  const headers = new Map(arpeggioHeaders);
  for (const [name, text] of clientHeaders) if (!arpeggioHeaders.has(name)) headers.set(name, text);
  if (!fieldHeaders.some((name) => headers.has(name))) return { headers };
  const take = (name: string, form: RegExp, fallback: string): JsonText => {
    const text = headers.get(name);
    headers.delete(name);
    return text !== undefined && form.test(text) ? text : (fallback as JsonText);
  };
  const [argsrepr, kwargsrepr] = reprHeaders.map((name) => headers.get(name));
  for (const name of reprHeaders) headers.delete(name);
  return {
    ...defined({ argsrepr, kwargsrepr }),
    shadow: JSON.parse(take('shadow', /^"/, 'null')) as string | null,
    group: JSON.parse(take('group', /^"/, 'null')) as string | null,
    groupIndex: JSON.parse(take('group_index', /^\d{1,15}$/, 'null')) as number | null,
    stampedHeaders: take('stamped_headers', /^\[/, 'null'),
    stamps: take('stamps', /^\{/, '{}'),
    headers,
  };
}
