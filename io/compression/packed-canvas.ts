import { createHash, randomUUID } from 'node:crypto';
import { inflateRawSync } from 'node:zlib';
import { isParseable } from '#core/base/count-values.ts';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { Canvas } from '#core/canvas/element.ts';
import { normalise } from '#core/canvas/normalise.ts';
import { decodeSentCanvas, encodeSentCanvas } from '#core/canvas/sent-text.ts';
import { canvasShownBy } from '#core/from-celery/canvas-of-spec.ts';
import type { WorkflowSpec } from '#core/resources/workflow.ts';
import { deflate } from './deflate.ts';

const apartPrefix = 'sha256:';
/** Stands after a reference before its outline, and after a packed canvas before its salt. Base64 has none. */
const separator = ' ';

/** A sent canvas as `spec.celeryCanvas` holds it, and its size unpacked. Undefined if it is too long to be read again. */
export function packCanvas(canvas: Canvas): { readonly packed: string; readonly bytes: number } | undefined {
  const text = encodeSentCanvas(canvas);
  const bytes = Buffer.byteLength(text);
  if (bytes > limits.storedCanvasBytes || !isParseable(text)) return undefined;
  return { packed: deflate(text).toString('base64'), bytes };
}

/**
 * What `spec.celeryCanvas` holds in place of a packed canvas that is kept apart from its Workflow. `outline` is the same
 * canvas, packed without its hidden arguments.
 */
export function referenceTo(packed: string, outline?: string): string {
  const reference = apartPrefix + createHash('sha256').update(packed).digest('hex');
  return outline === undefined ? reference : reference + separator + outline;
}

/** A packed canvas whose reference does not let a viewer check guesses of a hidden password. */
export function salted(packed: string): string {
  return packed + separator + randomUUID();
}

/**
 * The spec with its outline as its canvas, if it has one. That has all steps and ids, and needs no Redis. It is for
 * looking at a run, and must never run.
 */
export function outlinedSpec(spec: unknown): unknown {
  const { celeryCanvas = '' } = (spec ?? {}) as WorkflowSpec;
  const [, outline] = isReference(celeryCanvas) ? celeryCanvas.split(separator) : [];
  return outline === undefined ? spec : { ...(spec as WorkflowSpec), celeryCanvas: outline };
}

export function isReference(celeryCanvas: unknown): boolean {
  return typeof celeryCanvas === 'string' && celeryCanvas.startsWith(apartPrefix);
}

/** What a Workflow runs: the canvas that its client sent, or else its spec. The error is about `spec.celeryCanvas`. */
export function canvasOfSpec(spec: WorkflowSpec, apart?: string): Result<Canvas, string> {
  const { celeryCanvas } = spec;
  if (celeryCanvas === undefined) return ok(normalise(spec));
  const packed = isReference(celeryCanvas) ? apart : celeryCanvas;
  if (packed === undefined || (packed === apart && !celeryCanvas.startsWith(referenceTo(packed))))
    return fail(
      'names a canvas that was too large for a Workflow or hides arguments, and is not in Redis for this one; send the canvas again',
    );
  const found = canvasShownBy(spec, unpacked(packed));
  if (found.ok) return found;
  return fail(`${found.error}; remove this field to run what the spec shows, without the headers that the client sent`);
}

/** The canvas of a run that the operator has stored itself. Throws for a damaged text. */
export function sentCanvasIn(packed: string): Canvas {
  const decoded = decodeSentCanvas(unpacked(packed));
  if (!decoded.ok) throw new Error(`the canvas ${decoded.error}`);
  return decoded.value;
}

/** Empty for a damaged text. */
function unpacked(text: string): string {
  const [packed = ''] = text.split(separator, 1);
  try {
    return inflateRawSync(Buffer.from(packed, 'base64'), { maxOutputLength: limits.storedCanvasBytes }).toString();
  } catch {
    return '';
  }
}
