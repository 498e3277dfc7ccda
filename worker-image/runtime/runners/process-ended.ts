// The error that reports the death of a task's child process, with the outcome for the call that it was running.
import { getHeapStatistics } from 'node:v8';
import { formatMemoryLimit, outOfMemoryCause } from '#core/pools/death-cause.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';

type Lost = Extract<Outcome, { kind: 'Lost' }>;

export class ProcessEnded extends Error {
  override readonly name = 'ProcessEnded';
  /** The outcome of the call that it ran. */
  readonly lost: Lost;

  /** `isHeapFull`: Node aborted the process because it reached the limit of its JavaScript heap. */
  constructor(lost: Lost, isHeapFull: boolean) {
    super(`its process ended with ${lost.cause ?? lost.message}`);
    this.lost = isHeapFull ? heapExhaustedOutcome() : lost;
  }
}

/** A task process has the same Node options as this one, and so the same heap limit. */
function heapExhaustedOutcome(): Lost {
  const cause = `${outOfMemoryCause(formatMemoryLimit(getHeapStatistics().heap_size_limit))} in the JavaScript heap`;
  return { kind: 'Lost', message: `Worker exited prematurely: ${cause}`, isOutOfMemory: true, cause };
}
