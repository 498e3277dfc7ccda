// The claim protocol of worker-driven runs (small canvases whose workers send each next step): after a step, a worker
// must win a claim in Redis, the sole right to publish what follows. The operator takes a run over by refusing all
// further claims, so each step is sent either by a worker or by the engine, never by both.
import { elements } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { parsePythonJson } from '#core/base/python-json.ts';
import { decodeString } from '#core/celery/signature.ts';

/** Marks a message as a step of a worker-driven run. Its value is a `CanvasHeader`. */
export const canvasHeader = 'arpeggio_canvas';

/**
 * Marks a signature whose options are final. The launcher sends it unchanged, because the sender has already applied
 * the app's router and hooks, or belongs to another app.
 */
export const preparedOption = 'arpeggio_prepared';

/** Header of an `arpeggio.run` message: the ids of the tasks for which the sender's app stores no result. */
export const ignoredResultsHeader = 'arpeggio_ignored_results';

export interface CanvasHeader {
  /** The UID of the run. */
  readonly uid: string;
  /** The id under which the sender reads the outcome of the whole canvas. Absent if it reads those of the steps. */
  readonly resultId?: string;
  /** Present on the step whose result is that of the canvas: the ids of all its tasks. */
  readonly children?: readonly string[];
  /**
   * If this step fails, its worker does not store the failure under `resultId`. The engine does, after it has called
   * the errbacks and they have ended.
   */
  readonly defersFailure?: true;
}

/**
 * How a step ended, and so what its worker requests.
 * - `Succeeded`: send the next step and the callbacks, and report to the chord.
 * - `Failed`: store the failure for the later steps, call the errbacks, and report to the chord.
 * - `Stopped`: nothing, because only the engine knows what follows a revoked, ignored or lost task.
 */
export type StepOutcome = 'Succeeded' | 'Failed' | 'Stopped';

/**
 * The reply to a claim.
 * - `Granted`: the worker continues the canvas.
 * - `Unrecorded`: it also continues, as Celery would, because Redis has no record of the run.
 * - `Duplicate`: another execution of the step has already continued it.
 * - `TakenOver`: the engine continues it.
 */
export type ClaimVerdict = 'Granted' | 'Unrecorded' | 'Duplicate' | 'TakenOver';

export interface StepClaim {
  readonly uid: string;
  /** The encoded id of the step, which contains its index. */
  readonly stepId: string;
  readonly outcome: StepOutcome;
  /** A chord counts each member once, so a member may always report again. */
  readonly isChordMember: boolean;
}

export function ignoredResultsIn(headers: ReadonlyMap<string, JsonText>): readonly string[] {
  return (elements(headers.get(ignoredResultsHeader) ?? '') ?? []).flatMap((text) => decodeString(text) ?? []);
}

export function encodeCanvasHeader(header: CanvasHeader): JsonText {
  return stringifyJson({ ...header });
}

/** Undefined for a value that no Arpeggio sender has written. */
export function decodeCanvasHeader(text: JsonText | undefined): CanvasHeader | undefined {
  if (text?.startsWith('{') !== true) return undefined;
  const header = parsePythonJson(text) as Readonly<Record<keyof CanvasHeader, unknown>>;
  const { uid, resultId = '', children = [] } = header;
  const isValid = typeof uid === 'string' && typeof resultId === 'string' && Array.isArray(children);
  return isValid ? (header as CanvasHeader) : undefined;
}
