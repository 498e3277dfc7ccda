import { stringifyJson } from '#core/base/json-text.ts';
import type { Element } from '#core/resources/element.ts';
import type { Signature } from '#core/resources/signature.ts';
import { callFieldsOf, stampsOf, type OptionReading } from './call-fields.ts';
import { checkValue } from './check-value.ts';
import type { CopyLimit } from './copy-limit.ts';
import { Untranslatable } from './untranslatable.ts';
import { readSignature, signaturesIn, type Fields, type WireSignature } from './wire-signature.ts';

export interface Reading extends OptionReading {
  /** The stamps that were found, by name. */
  readonly stamps: Map<string, unknown>;
  readonly copyLimit: CopyLimit;
  /** The options with which a client sends this task if the call says nothing else. `routeNote` is a warning about its queue. */
  readonly declaredOf: (task: string) => Fields;
}

/** What the signatures around an element pass on to it, as Celery does when it applies them. */
export interface Given {
  readonly args: readonly unknown[];
  readonly kwargs: Fields;
  readonly options: Fields;
}

/** Where an element is, and what it gets. */
export interface Place extends Given {
  /** How the author finds it: `canvas.tasks[1].header[0]`. */
  readonly path: string;
  readonly depth: number;
  /** Whether the result of a step before comes in. */
  readonly hasInput: boolean;
  readonly reading: Reading;
}

export const nothingGiven: Given = { args: [], kwargs: {}, options: {} };

const composites: ReadonlyMap<string, string> = new Map([
  ['celery.chain', 'chain'],
  ['celery.group', 'group'],
  ['celery.chord', 'chord'],
  ['celery.chunks', 'call of chunks()'],
]);

/** A single task without its handlers. Throws `Untranslatable`. */
export function translateCall(
  found: WireSignature,
  place: string,
  call: Given & { readonly reading: Reading },
): Signature {
  const { reading } = call;
  const { task, immutable } = found;
  reading.copyLimit.count(call.args.length + Object.keys(call.kwargs).length, place);
  const args = immutable ? found.args : [...call.args, ...found.args];
  const kwargs = immutable ? found.kwargs : { ...found.kwargs, ...call.kwargs };
  checkValue(args, `${place}.args`, reading.notes);
  checkValue(kwargs, `${place}.kwargs`, reading.notes);
  const { routeNote, ...declared } = reading.declaredOf(task);
  const own = given({ ...found.options, ...call.options });
  if (typeof routeNote === 'string' && !('queue' in own)) reading.notes.add(`route ${task}`, routeNote);
  const options = { ...declared, ...own };
  for (const [name, value] of Object.entries(stampsOf(options))) reading.stamps.set(name, value);
  return {
    task,
    ...(args.length === 0 ? {} : { args: [...args] }),
    ...(Object.keys(kwargs).length === 0 ? {} : { kwargs }),
    ...(immutable ? { immutable } : {}),
    ...callFieldsOf(options, place, reading),
  };
}

/** An option that is null counts as none, in Celery too. */
function given(options: Fields): Fields {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== null));
}

export type Handlers = Pick<Element, 'link' | 'linkError'>;

/** `link` and `link_error` of a signature, which are lists, or one signature alone. Throws `Untranslatable`. */
export function translateHandlers(options: Fields, place: string, reading: Reading): Handlers {
  const link = handlersIn(options['link'], `${place}.link`, reading);
  const linkError = handlersIn(options['link_error'], `${place}.link_error`, reading);
  return { ...(link.length === 0 ? {} : { link }), ...(linkError.length === 0 ? {} : { linkError }) };
}

/** The same handler may be linked several times, by a group and its chord for example; Celery calls it once. */
function handlersIn(value: unknown, place: string, reading: Reading): readonly Signature[] {
  const found = signaturesIn(value).flatMap((each, at) => handlerOf(each, `${place}[${at}]`, reading));
  return [...new Map(found.map((handler) => [stringifyJson(handler), handler])).values()];
}

function handlerOf(value: unknown, place: string, reading: Reading): readonly Signature[] {
  const found = readSignature(value, place);
  if (found.task === 'celery.group')
    return signaturesIn(found.kwargs['tasks']).flatMap((each, at) => handlerOf(each, `${place}.tasks[${at}]`, reading));
  const composite = composites.get(found.task);
  if (composite !== undefined)
    throw new Untranslatable(
      place,
      `is a ${composite}, and a Workflow calls only single tasks there; ${wayOut(place, composite)}`,
    );
  for (const name of ['link', 'link_error'])
    if (signaturesIn(found.options[name]).length > 0)
      throw new Untranslatable(
        place,
        `has a ${name} of its own, which a callback of a Workflow cannot have; ${wayOut(place, 'callback')}`,
      );
  return [translateCall(found, place, { ...nothingGiven, reading })];
}

/** A next step runs after a success, so it can replace a `link`, and never a `link_error`. */
function wayOut(place: string, what: string): string {
  if (!place.includes('.link_error[')) return `make it the next step instead: task | ${what}`;
  return `give link_error one task that starts this ${what}, so that it still runs after a failure`;
}
