// Translates a single task signature into a canvas element, merging in the arguments and options that it inherits from
// enclosing composites. Also declares the context types that the entire translation passes around.
import type { JsonPart } from '#core/base/json-part.ts';
import type { TaskElement } from '#core/runs/canvas/element.ts';
import { translateSignatureOptions, type OptionContext } from './options/signature-options.ts';
import type { CopyLimit } from './copy-limit.ts';
import { mergedOptions, partsToJson } from './options/message-options.ts';
import { isNonNull, noRawFields, type RawFields, type WireSignature } from './wire-signature.ts';

export interface TranslationContext extends OptionContext {
  readonly copyLimit: CopyLimit;
  /** See `SentRun`. */
  readonly asCelery: boolean;
}

/** What an element inherits from the signatures around it, as when Celery applies them. */
export interface Inherited {
  readonly args: readonly JsonPart[];
  readonly kwargs: RawFields;
  readonly options: RawFields;
  /** Options for the one task whose result is that of the element, unless it sets its own: its id and its group. */
  readonly ofLast: RawFields;
}

/** The position of an element, and what it inherits. */
export interface SignatureScope extends Inherited {
  /** The path for error messages: `canvas.tasks[1].header[0]`. */
  readonly path: string;
  readonly reading: TranslationContext;
}

export const nothingInherited: Inherited = { args: [], kwargs: noRawFields, options: noRawFields, ofLast: noRawFields };

/** The fields of an element without handlers. */
export const noHandlers = { onFailure: 'Fail', link: [], linkError: [] } as const;

/** Translates a task without its handlers. Throws `Untranslatable`. */
export function translateTaskSignature(sig: WireSignature, scope: SignatureScope): TaskElement {
  const { path, reading } = scope;
  const { task, immutable } = sig;
  reading.copyLimit.count(scope, path);
  const args = immutable ? sig.args : [...scope.args, ...sig.args];
  const kwargs = immutable ? sig.kwargs : new Map([...sig.kwargs, ...scope.kwargs]);
  const options = new Map(mergedOptions(sig.options, scope.options));
  for (const [name, value] of scope.ofLast) if (!isNonNull(options.get(name))) options.set(name, value);
  return {
    kind: 'Task',
    task,
    args: args.map(({ text }) => text),
    kwargs: partsToJson(kwargs),
    immutable,
    ...noHandlers,
    ...translateSignatureOptions(task, options, path, reading),
  };
}
