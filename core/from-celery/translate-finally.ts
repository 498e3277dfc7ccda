// Translates the keyword argument `finally` of `arpeggio.run`: the tasks that run after a Celery client's canvas has
// ended, whatever its outcome.
import type { JsonPart } from '#core/base/json-part.ts';
import type { TaskElement } from '#core/canvas/element.ts';
import { hasNameOrDependsOn, translateElement } from './translate-element.ts';
import { nothingInherited, type TranslationContext } from './translate-task.ts';
import { Untranslatable } from './untranslatable.ts';
import { signaturesIn } from './wire-signature.ts';

/** Each signature must be a single task without handlers, a name or an id. Throws `Untranslatable`. */
export function translateFinally(
  signatures: JsonPart | undefined,
  reading: TranslationContext,
): readonly TaskElement[] {
  return signaturesIn(signatures).map((each, at) => {
    const path = `finally[${at}]`;
    const task = translateElement(each, { ...nothingInherited, path, reading });
    if (task.kind !== 'Task' || task.link.length + task.linkError.length > 0 || hasNameOrDependsOn(task))
      throw new Untranslatable(path, 'must be a single task without callbacks and without a name');
    if (task.sent?.id !== undefined)
      throw new Untranslatable(path, 'has a task id, but is called again each time the run is retried; remove the id');
    return task;
  });
}
