// Patches `process.stdout` and `process.stderr`, so that what a task prints (as with `console.log`) is attributed to
// its call and stored with its log.
import { isUtf8 } from 'node:buffer';
import { logLimits } from '#core/tasks/logs/stored-log.ts';
import { currentPrintHandler } from '../tasks/context.ts';

type ExecutionContext = 'Worker' | 'Thread' | 'Process';

/** One more than is stored, so that truncation is detected. */
const maxLength = logLimits.attemptBytes + 1;

/**
 * Passes what a task's code writes in this thread to its call. Node would send the output of a task thread to the main
 * thread in any case, so one message serves both purposes. The worker reads the streams of a task process itself, so
 * there the call gets only what is not written to them.
 */
export function capturePrints(context: ExecutionContext = 'Worker'): void {
  for (const name of ['stdout', 'stderr'] as const) {
    const write = process[name].write.bind(process[name]) as (...args: readonly unknown[]) => boolean;
    process[name].write = (chunk: unknown, ...rest: readonly unknown[]): boolean => {
      const sink = currentPrintHandler();
      const [callback] = rest;
      const text =
        sink === undefined || rest.length > 1 || typeof callback === 'string'
          ? undefined
          : textToForward(chunk, context);
      if (text !== undefined) {
        sink?.(text, name);
        if (typeof callback === 'function') process.nextTick(callback);
        return true;
      }
      if (context !== 'Process') sink?.(tailOf(chunk));
      return write(chunk, ...rest);
    };
  }
}

/**
 * Returns the text if it is to go to the worker as a message, which keeps it in order with the lines that the task
 * logs.
 */
function textToForward(chunk: unknown, context: ExecutionContext): string | undefined {
  if (typeof chunk === 'string') return context === 'Worker' ? undefined : chunk;
  const isText = context === 'Process' && chunk instanceof Uint8Array && isUtf8(chunk);
  return isText ? Buffer.from(chunk).toString() : undefined;
}

function tailOf(chunk: unknown): string {
  if (typeof chunk === 'string') return chunk.slice(-maxLength);
  return chunk instanceof Uint8Array ? Buffer.from(chunk.subarray(-maxLength)).toString() : '';
}
