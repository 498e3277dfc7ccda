// Translates a single task signature into a canvas element, merging in the arguments and options that it inherits from
// enclosing composites. Also declares the context types that the entire translation passes around.
import type { JsonPart } from '#core/base/json-part.ts';
import type { TaskElement } from '#core/canvas/element.ts';
import { callFieldsOf, type OptionReading } from './call-fields.ts';
import type { CopyLimit } from './copy-limit.ts';
import { mergedOptions, textOf } from './sent-message.ts';
import { isNonNull, noParts, type Parts, type WireSignature } from './wire-signature.ts';

export interface Reading extends OptionReading {
  readonly copyLimit: CopyLimit;
  /** See `SentRun`. */
  readonly asCelery: boolean;
}

/** What an element inherits from the signatures around it, as when Celery applies them. */
export interface Inherited {
  readonly args: readonly JsonPart[];
  readonly kwargs: Parts;
  readonly options: Parts;
  /** Options for the one task whose result is that of the element, unless it sets its own: its id and its group. */
  readonly ofLast: Parts;
}

/** The position of an element, and what it inherits. */
export interface SignatureScope extends Inherited {
  /** The path for error messages: `canvas.tasks[1].header[0]`. */
  readonly path: string;
  readonly reading: Reading;
}

export const nothingInherited: Inherited = { args: [], kwargs: noParts, options: noParts, ofLast: noParts };

/** The fields of an element without handlers. */
export const bare = { onFailure: 'Fail', link: [], linkError: [] } as const;

/** Translates a task without its handlers. Throws `Untranslatable`. */
export function translateCall(found: WireSignature, scope: SignatureScope): TaskElement {
  const { path, reading } = scope;
  const { task, immutable } = found;
  reading.copyLimit.count(scope, path);
  const args = immutable ? found.args : [...scope.args, ...found.args];
  const kwargs = immutable ? found.kwargs : new Map([...found.kwargs, ...scope.kwargs]);
  const options = new Map(mergedOptions(found.options, scope.options));
  for (const [name, value] of scope.ofLast) if (!isNonNull(options.get(name))) options.set(name, value);
  return {
    kind: 'Task',
    ...{ task, args: args.map(({ text }) => text), kwargs: textOf(kwargs), immutable },
    ...bare,
    ...callFieldsOf(task, options, path, reading),
  };
}
