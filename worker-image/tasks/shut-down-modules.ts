// Runs the clean-up of the task modules in this thread: their shutdown hooks, their handlers of the stop signal, and
// then those of `beforeExit`.
import { createHook } from 'node:async_hooks';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { currentErrorHandler, runWithOrigin } from './context.ts';
import type { BackgroundError } from './errors/background-error.ts';
import { toRaisedError } from './errors/to-celery-exception.ts';
import { takeShutdownHooks } from './on-shutdown.ts';
import { deferredStopHandlers } from './stop-handlers.ts';

/** Less than the 15 s by which a pod's grace period exceeds its `drainTimeout`. */
export const SHUTDOWN_TIMEOUT_MS = 10_000;
const POLL_INTERVAL_MS = 50;

export function shutdownErrorOf(error: unknown): BackgroundError {
  return { request: undefined, isInShutdown: true, ...toRaisedError(error, 'arpeggio') };
}

/** Never rejects. Once the time is over, the remaining hooks and handlers are still called, but not awaited. */
export async function shutDownModules(
  onError: (error: BackgroundError) => void,
  { timeoutMs = SHUTDOWN_TIMEOUT_MS, emitsBeforeExit = true } = {},
): Promise<void> {
  const takeError = (error: unknown): void => onError(shutdownErrorOf(error));
  const deadline = AbortSignal.timeout(timeoutMs);
  const expired = Promise.withResolvers<'Expired'>();
  // Unlike the signal's own timer, this one keeps the process alive while a hook waits for nothing.
  const timer = setTimeout(expired.resolve, timeoutMs, 'Expired');
  const run = async (hook: () => unknown, timeout: Error): Promise<void> => {
    const ended = runWithOrigin({ takeError }, () => callSafely(hook, takeError));
    // A hook that returns at once has not hung, even if an earlier one has used up the time.
    if ((await Promise.race([ended, expired.promise.then(nextTurn)])) === 'Expired') takeError(timeout);
  };
  const runHandlers = async (event: string, handlers: readonly (() => unknown)[]): Promise<void> => {
    if (handlers.length === 0) return;
    // Handlers usually end with an exit. It must not throw, because many of them catch errors and report a failure.
    const exited = Promise.withResolvers<undefined>();
    replaceExit(() => exited.resolve(undefined));
    const ended = () => Promise.race([awaitHandlers(handlers, takeError, deadline), exited.promise]);
    await run(ended, new Error(`a handler of ${event} did not finish in time`));
  };
  const allowExit = replaceExit(() => {
    throw new Error('process.exit was called during the shutdown; remove the call, because the worker exits by itself');
  });
  for (const [hook, timeout] of takeShutdownHooks()) await run(hook, timeout);
  await runHandlers('the stop signal', deferredStopHandlers());
  if (emitsBeforeExit) await runHandlers('beforeExit', takeBeforeExitHandlers());
  clearTimeout(timer);
  allowExit();
}

async function callSafely(hook: () => unknown, takeError: (error: unknown) => void): Promise<void> {
  try {
    await hook();
  } catch (error) {
    takeError(error);
  }
}

function takeBeforeExitHandlers(): readonly (() => unknown)[] {
  const handlers = process.listeners('beforeExit');
  process.removeAllListeners('beforeExit');
  return handlers.map((handler) => () => handler.call(process, 0));
}

/**
 * Node would wait until the event loop is empty, which an open connection prevents. So this waits only for the promises
 * of the handlers, and for the timers, requests and connections that they add.
 */
async function awaitHandlers(
  handlers: readonly (() => unknown)[],
  takeError: (error: unknown) => void,
  deadline: AbortSignal,
): Promise<void> {
  const activeResources = () => Map.groupBy(process.getActiveResourcesInfo(), (type) => type);
  const before = activeResources();
  // Counting would miss a timer of the handlers whenever another timer ends, such as one of the worker's.
  const timers = new Map<number, NodeJS.Timeout>();
  // A function of its own tells these handlers from earlier hooks and handlers.
  const origin = { takeError: (error: unknown): void => takeError(error) };
  const tracking = createHook({
    init: (id, type, _trigger, resource) => {
      if (type === 'Timeout' && currentErrorHandler() === origin.takeError) timers.set(id, resource as NodeJS.Timeout);
    },
    destroy: (id) => void timers.delete(id),
  }).enable();
  await runWithOrigin(origin, () => Promise.all(handlers.map((handler) => callSafely(handler, takeError))));
  const hasAdded = (): boolean =>
    timers.values().some((timer) => timer.hasRef()) ||
    [...activeResources()].some(([type, all]) => all.length > (before.get(type)?.length ?? 0));
  do await sleep(POLL_INTERVAL_MS, undefined, { ref: false });
  while (!deadline.aborted && hasAdded());
  tracking.disable();
}

/**
 * Calls `onExit` in place of the app's exits, which would skip the other hooks, and in the main thread also the worker's
 * own shutdown. Returns the undo, which also ends later replacements.
 */
function replaceExit(onExit: () => void): () => void {
  const exit = process.exit.bind(process);
  process.exit = ((...code) => {
    if (currentErrorHandler() === undefined) exit(...code);
    onExit();
  }) as typeof exit;
  return () => (process.exit = exit);
}
