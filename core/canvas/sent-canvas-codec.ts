// Serializes a canvas that a Celery client sent for storage, and reads it back. The format is versioned, so that an
// older operator rejects a canvas that it cannot run.
import { isParseable } from '#core/base/count-json-values.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { storedCanvasSchema } from '#core/resources/sent-canvases/stored-canvas.ts';
import type { Canvas } from './element.ts';

/** Raise it when an older operator would misread the text, or would display the canvas as a different spec. */
const newestFormat = 3;

/** The stored form of a canvas that a Celery client sent. */
export function encodeSentCanvas({ root, finally: last, sent }: Canvas): string {
  return JSON.stringify({ format: newestFormat, root, finally: last, sent });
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
    // The first version of this text has no `finally`.
    return ok({ finally: [], ...stored });
  } catch {
    return fail('is damaged');
  }
}
