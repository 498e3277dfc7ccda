// Packs a canvas that a Celery client sent into `spec.celeryCanvas` of its Workflow (deflate, then base64), and unpacks
// it. A canvas that is too large or has hidden arguments is offloaded to Redis, and the field then holds its SHA-256 as
// a reference.
import { createHash, randomUUID } from 'node:crypto';
import { inflateRawSync } from 'node:zlib';
import { isParseable } from '#core/base/count-json-values.ts';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { Canvas } from '#core/runs/canvas/element.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { decodeSentCanvas, encodeSentCanvas } from '#core/runs/canvas/sent-canvas-codec.ts';
import { decodeCanvasMatchingSpec } from '#core/runs/from-celery/spec/canvas-of-spec.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { fieldsOf } from '#core/base/json-fields.ts';
import { withoutValues } from '#core/runs/from-celery/spec/hidden-arguments.ts';
import { isSealed, sealedFieldOf } from '#core/resources/sealing/sealed-run.ts';
import { deflate } from './deflate.ts';

const referencePrefix = 'sha256:';
/** Separates a reference from its outline, and a packed canvas from its salt. It does not occur in base64. */
const separator = ' ';

/**
 * Packs a canvas for `spec.celeryCanvas`, and returns its unpacked size too. Undefined if it is too large to be read
 * back.
 */
export function packCanvas(canvas: Canvas): { readonly packed: string; readonly bytes: number } | undefined {
  const text = encodeSentCanvas(canvas);
  const bytes = Buffer.byteLength(text);
  if (bytes > limits.storedCanvasBytes || !isParseable(text)) return undefined;
  return { packed: deflate(text).toString('base64'), bytes };
}

/**
 * Returns what `spec.celeryCanvas` holds in place of an offloaded canvas. `outline` is the same canvas, packed without
 * its hidden arguments.
 */
export function referenceTo(packed: string, outline?: string): string {
  const reference = referencePrefix + createHash('sha256').update(packed).digest('hex');
  return outline === undefined ? reference : reference + separator + outline;
}

/**
 * Salts a packed canvas, so that a reader of the Workflow cannot test guesses of a hidden password against the hash.
 */
export function salted(packed: string): string {
  return packed + separator + randomUUID();
}

/**
 * Returns the spec with its outline, if any, in place of the reference. An outline has all steps and ids, and needs no
 * Redis. It is only for displaying a run, and must never be executed.
 */
export function outlinedSpec(spec: unknown): unknown {
  const { celeryCanvas = '' } = (spec ?? {}) as WorkflowSpec;
  const [, outline] = isReference(celeryCanvas) ? celeryCanvas.split(separator) : [];
  return outline === undefined ? spec : { ...(spec as WorkflowSpec), celeryCanvas: outline };
}

/** Packs the canvas of a spec without its arguments and headers. Undefined if the spec does not contain its canvas. */
export function packOutline(spec: unknown): string | undefined {
  const { celeryCanvas } = fieldsOf(outlinedSpec(spec));
  const decoded = typeof celeryCanvas === 'string' ? decodeSentCanvas(unpacked(celeryCanvas)) : undefined;
  return decoded?.ok === true ? packCanvas(withoutValues(decoded.value))?.packed : undefined;
}

/** The steps and client ids of a sealed spec, which need no key. The canvas must never be executed. */
export function sealedOutlineOf(spec: unknown): Canvas | undefined {
  const decoded = decodeSentCanvas(unpacked(sealedFieldOf(spec)?.outline ?? ''));
  return decoded.ok ? decoded.value : undefined;
}

export function isReference(celeryCanvas: unknown): boolean {
  return typeof celeryCanvas === 'string' && celeryCanvas.startsWith(referencePrefix);
}

/**
 * Returns the canvas that a Workflow runs: the one that its client sent, or else its spec. The error is about
 * `spec.celeryCanvas`.
 */
export function canvasOfSpec(spec: WorkflowSpec, offloaded?: string): Result<Canvas, string> {
  const { celeryCanvas } = spec;
  if (celeryCanvas === undefined) return ok(normalise(spec));
  if (isSealed(spec)) return fail('is sealed; kubectl arpeggio resubmit repeats the run, and pull saves it');
  const packed = isReference(celeryCanvas) ? offloaded : celeryCanvas;
  if (packed === undefined || (packed === offloaded && !celeryCanvas.startsWith(referenceTo(packed))))
    return fail(
      'refers to a canvas that is stored in Redis (because it is too large for a Workflow or hides arguments), ' +
        'but Redis has no such canvas for this Workflow; send the canvas again',
    );
  const found = decodeCanvasMatchingSpec(spec, unpacked(packed));
  if (found.ok) return found;
  return fail(`${found.error}; remove this field to run what the spec shows, without the headers that the client sent`);
}

/** Unpacks a canvas that the operator has stored itself. Throws if the text is corrupt. */
export function unpackSentCanvas(packed: string): Canvas {
  const decoded = decodeSentCanvas(unpacked(packed));
  if (!decoded.ok) throw new Error(`the canvas ${decoded.error}`);
  return decoded.value;
}

/** Returns '' if the text is corrupt. */
function unpacked(text: string): string {
  const [packed = ''] = text.split(separator, 1);
  try {
    return inflateRawSync(Buffer.from(packed, 'base64'), { maxOutputLength: limits.storedCanvasBytes }).toString();
  } catch {
    return '';
  }
}
