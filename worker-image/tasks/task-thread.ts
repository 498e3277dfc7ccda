// The script of a task thread or task process. It loads the user's task modules, then runs the batches of calls that
// the worker sends, one call at a time, and reports their outcomes.
import { parentPort } from 'node:worker_threads';
import { errorText } from '#core/base/error-text.ts';
import { capturePrints } from '../logs/capture-prints.ts';
import { isBatchOutcome, type CallOutcome, type TaskCall } from './calls/call.ts';
import type { BackgroundError } from './errors/background-error.ts';
import { toRaisedError } from './errors/to-celery-exception.ts';
import { guardExit } from './guard-exit.ts';
import { loadTasks } from './load-tasks.ts';
import { unpackCalls, type PackedCalls } from './threads/packed-call.ts';
import { withParameters, type Registry } from './registry.ts';
import { runCall } from './calls/run-call.ts';
import { shutDownModules, shutdownErrorOf } from './shut-down-modules.ts';
import { openThreadHost, type ThreadHost } from './threads/thread-host.ts';
import type { FromTaskThread, ToTaskThread } from './threads/thread-message.ts';
import { traceContextFor } from './calls/trace-context.ts';
import { routeUncaughtErrors } from './uncaught.ts';
import { openThreadLink } from './threads/worker-link.ts';

const worker = parentPort === null ? (await import('./process-link.ts')).openProcessLink() : openThreadLink(parentPort);
const { tasksPath, reportsMemory, reportsParameters, send, gate, results } = worker;
const withinTrace = traceContextFor(tasksPath);

let current: { readonly n: number; readonly link: ThreadHost } | undefined;
/** The call that an exit would lose. After a `Knock` the worker relies on this process before the call has arrived. */
let exposedCall: TaskCall | 'Coming' | undefined;
let wantsExit = false;
let phase: 'Loading' | 'Serving' | 'ShuttingDown' = 'Loading';

const reportError = (error: BackgroundError): void => send({ kind: 'Left', error });

async function runBatch(registry: Registry, first: number, packed: PackedCalls): Promise<void> {
  const calls = unpackCalls(packed);
  for (const [at, call] of calls.entries()) {
    const n = first + at;
    const beganMs = performance.now();
    const link = openThreadHost(n, send);
    current = { n, link };
    exposedCall = call;
    const outcome = await withinTrace(call.request, () => runCall(registry, call, link.host));
    link.end();
    exposedCall = undefined;
    const goesOn = link.isAbandoned() || wantsExit;
    const tookMs = performance.now() - beganMs;
    const wantsNext = !goesOn && at + 1 < calls.length;
    const isShared = wantsNext && shareResult(link, { n, outcome, tookMs });
    // The claim comes first: when the main thread learns of this end, it knows whether the next call has started.
    const hasNext = wantsNext && gate?.claim(n + 1) === true;
    if (isShared && hasNext) continue;
    // During the shutdown, a call may fail only because a hook has closed its client.
    sendWhileServing({ kind: 'Ended', n, outcome, goesOn, kibibytes: kibibytesInUse(), tookMs });
    if (!hasNext) return;
  }
}

function sendWhileServing(message: FromTaskThread): void {
  if (phase === 'Serving') send(message);
}

function kibibytesInUse(): number {
  return reportsMemory ? Math.round(worker.bytesInUse() / 1_024) : 0;
}

/** Writes a plain result to shared memory. Returns false if the outcome needs a message. */
function shareResult(
  link: ThreadHost,
  { n, outcome, tookMs }: { n: number; outcome: CallOutcome; tookMs: number },
): boolean {
  if (link.hasSentMessage() || outcome.kind !== 'Succeeded' || outcome.binary !== undefined) return false;
  if (isBatchOutcome(outcome)) return false;
  return results?.write(n, outcome.resultText, tookMs) === true;
}

/**
 * Code that an earlier call left running may have blocked the thread so long that the batch has gone to another one.
 */
function claimBatch(registry: Registry, n: number, calls: PackedCalls): void {
  const isClaimed = n === 1 || gate === undefined;
  const mayRun = isClaimed || gate.claim(n);
  if (!isClaimed) send(mayRun ? { kind: 'Began', n } : { kind: 'Free' });
  if (!mayRun) return;
  results?.clear();
  runBatch(registry, n, calls).catch((error: unknown) => {
    // The worker would wait for the outcome for ever.
    exposedCall = 'Coming';
    throw error;
  });
}

async function shutDown(timeoutMs: number): Promise<void> {
  phase = 'ShuttingDown';
  await shutDownModules(reportError, { timeoutMs });
  try {
    process.exit(0);
  } catch (error) {
    // A handler of `exit` has thrown. Node calls the handlers only once.
    reportError(shutdownErrorOf(error));
    process.exit(0);
  }
}

/** An error of unknown origin may be that of the running call, which would then never end. So it ends the thread. */
function takeUnownedError(error: unknown): boolean {
  if (phase === 'Loading' || exposedCall !== undefined) return false;
  reportError({ request: undefined, ...toRaisedError(error, 'arpeggio') });
  return true;
}

function handleMessage(registry: Registry, message: ToTaskThread): void {
  if (message.kind === 'Line') claimBatch(registry, message.n, message.calls);
  else if (message.kind === 'Shutdown') void shutDown(message.timeoutMs);
  else if (message.kind === 'Knock') {
    exposedCall = 'Coming';
    send({ kind: 'Here' });
  } else if (current?.n !== message.n) return;
  else if (message.kind === 'Abort') current.link.abort(message.reason);
  else if (message.kind === 'Answer') current.link.onReply(message.question, message.answer);
  else current.link.onStateStored(message.state);
}

routeUncaughtErrors(takeUnownedError);
capturePrints(parentPort === null ? 'Process' : 'Thread');
guardExit((caller) => {
  const losesAnother = exposedCall === 'Coming' || (exposedCall !== undefined && exposedCall.request.id !== caller.id);
  wantsExit ||= losesAnother;
  return losesAnother;
});
try {
  const registry = await loadTasks(tasksPath, reportError);
  phase = 'Serving';
  worker.listen((message) => handleMessage(registry, message));
  const tasks = [...registry.values()].map((task) => (reportsParameters === true ? withParameters(task) : task.info));
  send({ kind: 'Ready', tasks, timeZone: process.env['TZ'] });
} catch (error) {
  send({ kind: 'Unusable', message: errorText(error) });
}
