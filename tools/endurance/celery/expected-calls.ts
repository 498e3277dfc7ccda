// Expands a canvas of the Celery endurance test into the task calls that must happen, each with its prerequisites and
// its delay. The oracle compares them with the journal.
import { prerequisitesOf, type Canvas, type Step } from './canvases.ts';

/** One call that a canvas requires: a step, one of its retries, or a task of its replacement. */
export interface ExpectedCall {
  /** Its key in the journal. */
  readonly key: string;
  readonly queue: string;
  readonly canvas: Canvas;
  /** A retry and a replacement are sent by a worker, even in a Workflow. */
  readonly origin: 'Step' | 'Retry' | 'Replacement';
  /** The keys of the calls that must end first. */
  readonly needs: readonly string[];
  /** How long it waits after that. */
  readonly countdownMs: number;
  /**
   * Whether it belongs to a chord that the workers count. Celery turns a group that replaces a task into such a chord.
   */
  readonly isInChord: boolean;
}

export function expectedCallsOf(canvas: Canvas): readonly ExpectedCall[] {
  return canvas.steps.flatMap((step) => {
    const { key, queue, countdownMs = 0 } = step;
    const needs = prerequisitesOf(canvas, step).flatMap(lastKeysOf);
    const isInChord = canvas.kind === 'chord' && canvas.sender === 'Client';
    const first: ExpectedCall = { key, queue, canvas, origin: 'Step', needs, countdownMs, isInChord };
    return [first, ...retriesOf(step, first), ...replacementOf(step, first)];
  });
}

/** Must match the keys in `tasks/tasks.py` and `tasks/tasks.ts`. */
function keyOfRetry(key: string, retries: number): string {
  return retries === 0 ? key : `${key}~${String(retries)}`;
}

/** The keys of the calls whose end completes the step. */
function lastKeysOf({ key, retryAfterMs = [], replacement }: Step): readonly string[] {
  if (replacement === undefined) return [keyOfRetry(key, retryAfterMs.length)];
  return replacement.steps.slice(replacement.kind === 'chain' ? -1 : 0).map((step) => step.key);
}

function retriesOf({ key, retryAfterMs = [] }: Step, first: ExpectedCall): readonly ExpectedCall[] {
  return retryAfterMs.map((countdownMs, before) => ({
    ...first,
    key: keyOfRetry(key, before + 1),
    needs: [keyOfRetry(key, before)],
    countdownMs,
    origin: 'Retry',
  }));
}

function replacementOf({ replacement }: Step, first: ExpectedCall): readonly ExpectedCall[] {
  if (replacement === undefined) return [];
  const isInChord = first.isInChord || replacement.kind === 'group';
  return replacement.steps.map((step) => {
    const { key, queue, countdownMs = 0 } = step;
    const [before = first] = prerequisitesOf(replacement, step);
    return { ...first, key, queue, origin: 'Replacement', needs: [before.key], countdownMs, isInChord };
  });
}
