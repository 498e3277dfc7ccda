// Extracts the task id, custom headers and stamps from the options of a Celery signature, so that the engine can
// publish the task with the same ones as Celery would.
import { defined } from '#core/base/defined.ts';
import { JsonPart } from '#core/base/json-part.ts';
import { objectOf } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { utf8Length } from '#core/base/utf8-length.ts';
import type { SentMessage } from '#core/runs/canvas/sent-options.ts';
import { isTaskHeader } from '#core/celery/headers/client-headers.ts';
import type { TranslationWarnings } from '../translation-warnings.ts';
import { Untranslatable } from '../untranslatable.ts';
import { isNonNull, excerpt, noRawFields, readRawFields, type RawFields } from '../wire-signature.ts';

/** Options that Celery sends as a header, with the name of the header. */
const asHeaders = [
  ['shadow', 'shadow'],
  ['group_id', 'group'],
  ['group_index', 'group_index'],
  ['argsrepr', 'argsrepr'],
  ['kwargsrepr', 'kwargsrepr'],
] as const;

/** The options that `readMessageOptions` reads, in addition to the stamps. */
export const messageOptions: readonly string[] = [
  ...['task_id', 'root_id', 'parent_id', 'headers', 'stamped_headers'],
  ...asHeaders.map(([option]) => option),
];

export interface MessageOptionsContext {
  readonly warnings: TranslationWarnings;
  /** Throws `Untranslatable` if no message can carry these headers of a task. */
  readonly checkHeaders: (headers: ReadonlyMap<string, JsonText>, path: string) => void;
}

const maxHeaderNameBytes = 255;

/** Builds the check that a task's headers, together with those of the entire canvas, fit into `maxBytes`. */
export function headerSizeCheck(
  maxBytes: number,
  ofCanvas: SentMessage['headers'] = {},
): MessageOptionsContext['checkHeaders'] {
  const sizeOf = (headers: Iterable<readonly [string, string]>): number =>
    [...headers].reduce((sum, [name, text]) => sum + name.length + text.length, 0);
  const remainingBytes = maxBytes - sizeOf(Object.entries(ofCanvas));
  return (headers, path) => {
    const long = [...headers.keys()].find((name) => utf8Length(name) > maxHeaderNameBytes);
    if (long !== undefined)
      throw new Untranslatable(path, `has the header ${excerpt(long)}; give it a name of at most 255 bytes`);
    if (sizeOf(headers) > remainingBytes)
      throw new Untranslatable(path, `has more than ${maxBytes} bytes of headers and stamps; pass them as arguments`);
  };
}

/** The id and the headers that Celery would derive from these options. Throws `Untranslatable`. */
export function readMessageOptions(
  options: RawFields,
  path: string,
  { warnings, checkHeaders }: MessageOptionsContext,
): SentMessage {
  const headers = new Map<string, JsonText>();
  for (const [option, header] of asHeaders) {
    const value = options.get(option);
    if (isNonNull(value)) headers.set(header, value.text);
  }
  const stamps = stampsIn(options);
  if (stamps.size > 0)
    headers.set('stamped_headers', stringifyJson([...stamps.keys()])).set('stamps', partsToJson(stamps));
  for (const [name, value] of readRawFields(options.get('headers'), `${path}.options.headers`)) {
    if (isTaskHeader(name)) headers.set(name, value.text);
    else warnings.add(`header ${name}`, `${path} has the header ${excerpt(name)}, which only Arpeggio sets; rename it`);
  }
  checkHeaders(headers, path);
  const id = idIn(options, 'task_id', path);
  if (id !== undefined && decodeTaskId(id) !== undefined)
    warnings.add(
      'foreign id',
      `${path} has a task_id that belongs to a task of a Workflow, so it runs with a different id; give it a new ` +
        'task_id',
    );
  return defined({
    id,
    rootId: idIn(options, 'root_id', path),
    parentId: idIn(options, 'parent_id', path),
    headers: headers.size === 0 ? undefined : Object.fromEntries(headers),
  });
}

function idIn(options: RawFields, name: string, path: string): string | undefined {
  const value = options.get(name);
  if (!isNonNull(value)) return undefined;
  // kombu writes a `UUID` as an object with its hex digits.
  const digits = value.fields()?.get('__value__')?.fields()?.get('hex')?.string;
  const id = value.string ?? digits?.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  if (id === undefined)
    throw new Untranslatable(`${path}.options.${name}`, `is not a string: ${excerpt(value.text)}; wrap it in str(…)`);
  return id === '' ? undefined : id;
}

/** What `stamp()` put into the options, by name. */
export function stampsIn(options: RawFields): RawFields {
  const names = options.get('stamped_headers')?.items();
  if (names === undefined) return noRawFields;
  return new Map(
    names.flatMap(({ string: name = '' }) => {
      const value = options.get(name);
      return value === undefined ? [] : [[name, value] as const];
    }),
  );
}

/**
 * Merges the options of a signature with those that it inherits. As in Celery, the inherited ones take precedence,
 * except for the group and the stamps. Headers and stamps of both are kept.
 */
export function mergedOptions(own: RawFields, inherited: RawFields): RawFields {
  if (inherited.size === 0) return own;
  const merged = new Map([...own, ...inherited, ...stampsIn(own)]);
  const group = own.get('group_id');
  if (isNonNull(group)) merged.set('group_id', group);
  const stamped = new Set([...stampsIn(own).keys(), ...stampsIn(inherited).keys()]);
  if (stamped.size > 0) merged.set('stamped_headers', JsonPart.of(stringifyJson([...stamped])));
  const headers = [own, inherited].flatMap((options) => [...(options.get('headers')?.fields() ?? [])]);
  if (headers.length > 0) merged.set('headers', JsonPart.of(partsToJson(new Map(headers))));
  return merged;
}

/** The text of an object with these fields. */
export function partsToJson(fields: RawFields): JsonText {
  return objectOf(new Map([...fields].map(([name, { text }]) => [name, text])));
}
