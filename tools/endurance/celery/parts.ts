import { neededBy, type Canvas, type Step } from './canvases.ts';

/** One call that a canvas needs: a step, one of its retries, or a task of its replacement. */
export interface Part {
  /** Its key in the journal. */
  readonly key: string;
  readonly queue: string;
  readonly canvas: Canvas;
  /** A retry and a replacement are sent by a worker, also in a Workflow. */
  readonly origin: 'Step' | 'Retry' | 'Replacement';
  /** The keys of the parts whose end it waits for. */
  readonly needs: readonly string[];
  /** How long it waits after that. */
  readonly countdownMs: number;
  /** Whether it belongs to a chord that workers count. Celery makes one of a group that replaces a task. */
  readonly isInChord: boolean;
}

export function partsOf(canvas: Canvas): readonly Part[] {
  return canvas.steps.flatMap((step) => {
    const { key, queue, countdownMs = 0 } = step;
    const needs = neededBy(canvas, step).flatMap(lastKeysOf);
    const isInChord = canvas.kind === 'chord' && canvas.sender === 'Client';
    const first: Part = { key, queue, canvas, origin: 'Step', needs, countdownMs, isInChord };
    return [first, ...retriesOf(step, first), ...replacementOf(step, first)];
  });
}

/** As in `tasks/tasks.py` and `tasks/tasks.ts`. */
function keyOfRetry(key: string, retries: number): string {
  return retries === 0 ? key : `${key}~${String(retries)}`;
}

/** The parts with whose end the step ends. */
function lastKeysOf({ key, retryAfterMs = [], replacement }: Step): readonly string[] {
  if (replacement === undefined) return [keyOfRetry(key, retryAfterMs.length)];
  return replacement.steps.slice(replacement.kind === 'chain' ? -1 : 0).map((step) => step.key);
}

function retriesOf({ key, retryAfterMs = [] }: Step, first: Part): readonly Part[] {
  return retryAfterMs.map((countdownMs, before) => ({
    ...{ ...first, key: keyOfRetry(key, before + 1), needs: [keyOfRetry(key, before)], countdownMs },
    origin: 'Retry',
  }));
}

function replacementOf({ replacement }: Step, first: Part): readonly Part[] {
  if (replacement === undefined) return [];
  const isInChord = first.isInChord || replacement.kind === 'group';
  return replacement.steps.map((step) => {
    const { key, queue, countdownMs = 0 } = step;
    const [before = first] = neededBy(replacement, step);
    return { ...first, key, queue, origin: 'Replacement', needs: [before.key], countdownMs, isInChord };
  });
}
