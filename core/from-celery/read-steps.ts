// Translates a serialized Celery signature into the elements that run, with their handlers and `finally` tasks.
// `translate-canvas.ts` adds the Workflow spec that displays them.
import { JsonPart } from '#core/base/json-part.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { Steps } from '#core/canvas/element.ts';
import { CopyLimit } from './copy-limit.ts';
import type { TranslationWarnings } from './translation-warnings.ts';
import { relocateErrbacks } from './relocate-errbacks.ts';
import { taskQueueName } from './app/task-queue-name.ts';
import { translateElement, translateHandlers } from './translate-element.ts';
import { translateFinally } from './translate-finally.ts';
import { nothingInherited, type TranslationContext } from './translate-task.ts';
import { noRawFields } from './wire-signature.ts';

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
