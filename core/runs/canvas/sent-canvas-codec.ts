// Serializes a canvas that a Celery client sent for storage, and reads it back. The format is versioned, so that an
// older operator rejects a canvas that it cannot run.
import { isParseable } from '#core/base/count-json-values.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { countsItems } from '#core/resources/workflow/max-failures.ts';
import { storedCanvasSchema } from '#core/resources/sent-canvases/stored-canvas.ts';
import type { Canvas, Element } from './element.ts';
import { elementsIn } from './traverse-elements.ts';

/** Raise it when an older operator would misread the text, or would display the canvas as a different spec. */
const newestFormat = 3;

/** The stored form of a canvas that a Celery client sent. */
export function encodeSentCanvas({ root, finally: last, sent }: Canvas): string {
  // A canvas keeps its text from release to release. The spec of a worker-driven run is derived from its stored message
  // at each read, and must not change while the run exists.
  const elements = elementsIn(root);
  if (last.length === 0 && !elements.some(needsSecondFormat)) return JSON.stringify({ format: 1, root, sent });
  return JSON.stringify({ format: elements.some(needsThirdFormat) ? 3 : 2, root, finally: last, sent });
}

function needsThirdFormat(element: Element): boolean {
  return element.kind === 'Task' && element.cache?.sameImage === false;
}

function needsSecondFormat(element: Element): boolean {
  if (element.kind === 'Map') return countsItems(element.maxFailures);
  return element.kind === 'Task' && (element.retry !== undefined || element.cache?.sameImage !== undefined);
}

/**
 * Inverse of `encodeSentCanvas`. Never throws. The error is a clause such as "is damaged", for the caller to add a
 * subject to.
 */
export function decodeSentCanvas(text: string): Result<Canvas, string> {
  if (!isParseable(text)) return fail('is damaged');
  try {
    const stored = JSON.parse(text) as Omit<Canvas, 'finally'> & Partial<Canvas> & { readonly format: unknown };
    if (typeof stored.format === 'number' && stored.format > newestFormat)
      return fail('was written by a newer version of Arpeggio');
    if (!storedCanvasSchema.safeParse(stored).success) return fail('is damaged');
    return ok({ finally: [], ...stored });
  } catch {
    return fail('is damaged');
  }
}
