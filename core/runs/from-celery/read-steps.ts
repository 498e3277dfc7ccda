// Translates a serialized Celery signature into the elements that run, with their handlers and `finally` tasks.
// `translate-canvas.ts` adds the Workflow spec that displays them.
import { JsonPart } from '#core/base/json-part.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { Steps, TaskElement } from '#core/runs/canvas/element.ts';
import { CopyLimit } from './copy-limit.ts';
import type { TranslationWarnings } from './translation-warnings.ts';
import { relocateErrbacks } from './relocate-errbacks.ts';
import { taskQueueName } from './app/task-queue-name.ts';
import { translateElement, translateHandlers, hasNameOrDependsOn } from './translate-element.ts';
import { nothingInherited, type TranslationContext } from './translate-task.ts';
import { Untranslatable } from './untranslatable.ts';
import { noRawFields, signaturesIn } from './wire-signature.ts';

export interface ReadStepsOptions extends Partial<Omit<TranslationContext, 'warnings' | 'copyLimit'>> {
  /** Options of the call that sent the canvas, as the text of an object: `eta`, `link`, `link_error`. */
  readonly options?: JsonText;
  /** The signatures that run after everything else has ended. */
  readonly finally?: JsonPart | undefined;
}

/** Throws `Untranslatable`. */
export function readSteps(canvas: JsonPart, settings: ReadStepsOptions, warnings: TranslationWarnings): Steps {
  const {
    taskQueueOf = taskQueueName,
    declaredOf = () => ({}),
    servesHighestFirst = false,
    asCelery = false,
  } = settings;
  const { checkHeaders = () => undefined } = settings;
  const reading: TranslationContext = {
    checkHeaders,
    warnings,
    copyLimit: new CopyLimit(),
    taskQueueOf,
    declaredOf,
    servesHighestFirst,
    asCelery,
  };
  const all = JsonPart.of(settings.options ?? '{}').fields() ?? noRawFields;
  const options = new Map([...all].filter(([name]) => name !== 'link' && name !== 'link_error'));
  // Nothing can wait for the root, so a canvas with a name can also be sent alone.
  const { name: _, ...root } = translateElement(canvas, { ...nothingInherited, options, path: 'canvas', reading });
  const { link, linkError } = translateHandlers(all, 'send_task', reading);
  const whole = { ...root, link: [...root.link, ...link], linkError: [...root.linkError, ...linkError] };
  return { root: relocateErrbacks(whole, { asCelery }), finally: translateFinally(settings.finally, reading) };
}

/**
 * Translates the keyword argument `finally` of `arpeggio.run`: the tasks that run after a Celery client's canvas has
 * ended, whatever its outcome. Each signature must be a single task without handlers, a name or an id. Throws
 * `Untranslatable`.
 */
function translateFinally(signatures: JsonPart | undefined, reading: TranslationContext): readonly TaskElement[] {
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
