// Protects the operator from a Celery client's small canvas that expands to a huge one. A group copies its arguments
// and options to each member, so nested groups can multiply a message of a few kilobytes without limit.
import type { JsonPart } from '#core/base/json-part.ts';
import { limits } from '#core/base/limits.ts';
import { Untranslatable } from './untranslatable.ts';
import type { RawFields } from './wire-signature.ts';

/** A million copies take about half a second. */
const maxCopies = 1_000_000;

interface Copied {
  readonly args: readonly JsonPart[];
  readonly kwargs: RawFields;
  readonly options: RawFields;
}

/** Counts the arguments and options that the groups of one canvas copy to their members. */
export class CopyLimit {
  #copies = 0;
  #length = 0;

  /** Throws `Untranslatable` once the canvas exceeds the limit. */
  count({ args, kwargs, options }: Copied, path: string): void {
    this.#copies += args.length + kwargs.size + options.size;
    for (const { text } of [...args, ...kwargs.values(), ...options.values()]) this.#length += text.length;
    if (this.#copies <= maxCopies && this.#length <= limits.sentCanvasBytes) return;
    const exceeded = this.#copies > maxCopies ? maxCopies : `${limits.sentCanvasBytes / 2 ** 20} MiB`;
    throw new Untranslatable(
      path,
      `inherits arguments from its enclosing groups, whose copies exceed the total limit of ${exceeded}; pass ` +
        'a list as one argument, or a reference to the data',
    );
  }
}
