// Patches `process.stdout` and `process.stderr`, so that what a task prints (as with `console.log`) is attributed to
// its call and stored with its log.
import { isUtf8 } from 'node:buffer';
import { logLimits } from '#core/logs/kept-log.ts';
import { printTaker } from '../tasks/context.ts';

type Within = 'Worker' | 'Thread' | 'Process';

/** One more than is stored, so that truncation is detected. */
const maxLength = logLimits.attemptBytes + 1;

/**
 * Passes what a task's code writes in this thread to its call. Node would send the output of a task thread to the main
 * thread in any case, so one message serves both purposes. The worker reads the streams of a task process itself, so
 * there the call gets only what is not written to them.
 */
export function capturePrints(within: Within = 'Worker'): void {
  for (const name of ['stdout', 'stderr'] as const) {
    const write = process[name].write.bind(process[name]) as (...args: readonly unknown[]) => boolean;
    process[name].write = (chunk: unknown, ...rest: readonly unknown[]): boolean => {
      const take = printTaker();
      const [then] = rest;
      const text = take === undefined || rest.length > 1 || typeof then === 'string' ? undefined : sent(chunk, within);
      if (text !== undefined) {
        take?.(text, name);
        if (typeof then === 'function') process.nextTick(then);
        return true;
      }
      if (within !== 'Process') take?.(endOf(chunk));
      return write(chunk, ...rest);
    };
  }
}

/**
 * Returns the text if it is to go to the worker as a message, which keeps it in order with the lines that the task
 * logs.
 */
function sent(chunk: unknown, within: Within): string | undefined {
  if (typeof chunk === 'string') return within === 'Worker' ? undefined : chunk;
  const isText = within === 'Process' && chunk instanceof Uint8Array && isUtf8(chunk);
  return isText ? Buffer.from(chunk).toString() : undefined;
}

function endOf(chunk: unknown): string {
  if (typeof chunk === 'string') return chunk.slice(-maxLength);
  return chunk instanceof Uint8Array ? Buffer.from(chunk.subarray(-maxLength)).toString() : '';
}
