// Turns a batch of messages from a canvas queue (a TaskQueue to which Celery clients send whole canvases) into runs.
// Each canvas is stored as a Workflow object or only in Redis (a CanvasRun), or is rejected with a result for its
// client. A message is removed only after its run is stored, and a message that is read again finds that run, so a crash
// neither loses nor duplicates a canvas.
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { truncateText } from '#core/base/truncate.ts';
import { limits } from '#core/base/limits.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { DecodeError } from '#core/celery/decode-error.ts';
import { encodeException, exceptionRepr } from '#core/celery/results/exception.ts';
import { resultTtlSeconds, type ResultExpiry } from '#core/celery/results/result-expiry.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { encodeSendId } from '#core/runs/from-celery/reused-id.ts';
import { signalTask } from '#core/runs/from-celery/signal-call.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { hasLimit } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WaitingMessage } from '#io/brokers/canvas-broker.ts';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { maxReasonLength, warnOfRefusal } from './canvas-warnings.ts';
import { largeBytesOf } from './canvas-workflow.ts';
import { failClientIdsOfMessage } from './fail-client-ids.ts';
import { canvasFailure, resultExpiryIn, textHeaderIn, type CanvasRejection, type ParsedCanvas } from './read-canvas.ts';
import { readWithRoutes } from './read-with-routes.ts';
import { selectUsedIds } from './reused-ids.ts';
import { storeCanvas, type StoreContext, type StoreState } from './store-canvas.ts';
import { logRefusedSignal, takeSignal } from './take-signal.ts';

/**
 * What happened to a message:
 * - `Stored`: its run is stored, as a Workflow or as a CanvasRun.
 * - `Rejected`: it does not run, and its client has a result that says why.
 * - `Deferred`: it stays in its queue until more workers have reported their task options, or until the next call.
 * - `EngineFull`: it stays in its queue until the engine has capacity.
 */
export type TakeOutcome = 'Stored' | 'Rejected' | 'Deferred' | 'EngineFull';

export interface IntakeContext extends CanvasPorts, StoreState {
  /**
   * The messages that are still in the queue because the broker failed, although their runs are stored. Those are not
   * created again, even if somebody has deleted them since.
   */
  readonly storedNames: Set<string>;
  /** The messages for which an earlier pass has failed, perhaps after it had stored the run. */
  readonly storeAttempts: Set<string>;
  /** Whether this leader has taken all messages that an earlier one may have read. */
  readonly isCaughtUp: boolean;
}

/** A message longer than this may be slow to parse, so the event loop gets to run other work first. */
const yieldAboveLength = 16 * 1024;

/** Takes the given messages of a canvas queue, and returns what happened to each. */
export async function takeCanvases(
  queue: TaskQueue,
  waiting: readonly WaitingMessage[],
  intake: IntakeContext,
): Promise<readonly TakeOutcome[]> {
  const { deps } = intake;
  const readings = await readBatch(waiting, { queue, deps, ports: intake }, intake.remaining.isEngineFull);
  const usedIds = await selectUsedIds(
    intake.results,
    readings.flatMap((reading) => (reading?.is === 'Workflow' && reading.send !== undefined ? reading.id : [])),
  );
  // Messages with the same id are taken in their order, so that the last one gets the newest run.
  const lastOfId = new Map<string, Promise<TakeOutcome>>();
  const take = (reading: ParsedWithoutSignal | undefined, message: WaitingMessage, after?: Promise<unknown>) => {
    if (reading === undefined) return Promise.resolve('Deferred' as const);
    if (reading.is === 'Unreadable') return refuseUnreadable(intake, { waiting: message, error: reading.error });
    const run = () => takeOne(reading, message, { queue, usedIds }, intake);
    const earlier = lastOfId.get(reading.id);
    const taken = (earlier ?? after) === undefined ? run() : Promise.all([earlier, after]).then(run);
    lastOfId.set(reading.id, taken);
    return taken;
  };
  // Runs get the permits of a limit in the order in which their Workflows were created.
  let lastLimited: Promise<unknown> = Promise.resolve();
  const taking: Promise<TakeOutcome>[] = [];
  const begin = (reading: ParsedCanvas | undefined, message: WaitingMessage): Promise<TakeOutcome> => {
    if (reading?.is === 'Signal')
      return afterEarlier(taking, () => takeSignal(reading, { message, ports: intake, deps }));
    if (!mayHaveLimit(reading, queue, deps)) return take(reading, message);
    const taken = take(reading, message, lastLimited);
    lastLimited = taken;
    return taken;
  };
  for (const [at, message] of waiting.entries()) taking.push(begin(readings[at], message));
  // After a failure the next pass reads the same messages, so this pass must have finished completely.
  await Promise.allSettled(taking);
  return Promise.all(taking);
}

async function takeOne(
  reading: ParsedWithId,
  message: WaitingMessage,
  { queue, usedIds }: { readonly queue: TaskQueue; readonly usedIds: ReadonlySet<string> },
  intake: IntakeContext,
): Promise<TakeOutcome> {
  const { id, send } = reading;
  const { storedNames, storeAttempts, isCaughtUp } = intake;
  const key = `${queue.metadata.namespace}/${workflowNameOf(id)} ${send === undefined ? '' : encodeSendId(send)}`;
  const mayBeRedelivered = storeAttempts.has(key) || (message.isRedelivered ?? !isCaughtUp);
  const onFailure = (): void => void storeAttempts.add(key);
  const context = { queue, intake, text: message.text, mayBeRedelivered, isIdUsed: usedIds.has(id), onFailure };
  const end =
    reading.is === 'End' ? reading.end : storedNames.has(key) ? undefined : await storeCanvas(reading, context);
  if (end === 'EngineFull') return end;
  if (end === undefined) storedNames.add(key);
  else await reportRejection(reading, end, context);
  await message.remove();
  for (const keys of [storedNames, storeAttempts]) keys.delete(key);
  return end === undefined ? 'Stored' : 'Rejected';
}

function mayHaveLimit(reading: ParsedCanvas | undefined, { metadata }: TaskQueue, deps: ControllerDeps): boolean {
  if (reading?.is !== 'Workflow') return false;
  const { wanted, call } = reading;
  const template = call && deps.reflectors.workflowTemplates.get(`${metadata.namespace}/${call.template.name}`);
  if (template !== undefined && hasLimit(template)) return true;
  return [(wanted as Workflow).spec, call].some((spec) => Object.hasOwn(spec ?? {}, 'limit'));
}

type ParsedWithId = Extract<ParsedCanvas, { is: 'Workflow' | 'End' }>;
type ParsedWithoutSignal = Exclude<ParsedCanvas, { is: 'Signal' }>;

/** A signal waits for the messages before it, which may start its run or be an earlier signal for the same step. */
async function afterEarlier(
  earlier: readonly Promise<TakeOutcome>[],
  take: () => Promise<TakeOutcome>,
): Promise<TakeOutcome> {
  const outcomes = await Promise.all(earlier);
  return outcomes.includes('Deferred') || outcomes.includes('EngineFull') ? 'Deferred' : take();
}

async function reportRejection({ id, send }: ParsedWithId, end: CanvasRejection, context: StoreContext): Promise<void> {
  const { queue, text, intake: ports } = context;
  const { deps, recordedWarnings } = ports;
  const isSignal = textHeaderIn(text, 'task') === signalTask;
  // The success of an earlier run would hide the rejection. But a redelivered message may have expired after its own.
  const mayHaveRun = context.mayBeRedelivered && end.status === 'REVOKED';
  if (send !== undefined && !mayHaveRun) await ports.results.forget([id], { onlyEnded: true });
  if (!isSignal) await failClientIdsOfMessage(text, end, { ports, deps });
  await storeRejection(id, end, ports, resultExpiryIn(text));
  if (end.status !== 'FAILURE') return;
  const why = truncateText(plainLine(exceptionRepr(end.exception)), maxReasonLength);
  if (isSignal) logRefusedSignal(id, why, { ports, deps });
  else warnOfRefusal(id, why, { queue, deps, recordedWarnings });
}

/** Parses the first messages, as many as fit in one batch. */
async function readBatch(
  waiting: readonly WaitingMessage[],
  context: Parameters<typeof readWithRoutes>[1],
  isEngineFull: boolean,
): Promise<readonly (ParsedCanvas | undefined)[]> {
  const readings: (ParsedCanvas | undefined)[] = [];
  let largeBytes = 0;
  for (const message of waiting) {
    if (message.text.length > yieldAboveLength) await yieldToEventLoop();
    const reading = await readWithRoutes(message, context);
    readings.push(reading);
    if (reading?.is !== 'Workflow') continue;
    // Capacity is computed only before each call, and short messages may decompress to large canvases.
    largeBytes += largeBytesOf(reading.wanted);
    if (largeBytes >= limits.sentCanvasBytes || (isEngineFull && reading.small === undefined)) break;
  }
  return readings;
}

interface Unreadable {
  readonly waiting: WaitingMessage;
  readonly error: DecodeError;
}

/** Dead-letters a message that cannot be decoded. Its client gets a failure if the message at least has an id. */
async function refuseUnreadable(ports: CanvasPorts, { waiting, error }: Unreadable): Promise<TakeOutcome> {
  const id = idIn(waiting.text);
  if (id !== undefined) await storeRejection(id, canvasFailure(error.message), ports);
  await waiting.deadLetter({ reason: error.code, message: error.message });
  return 'Rejected';
}

function idIn(text: string): string | undefined {
  try {
    const { headers } = JSON.parse(text) as { headers?: { id?: unknown } };
    return typeof headers?.id === 'string' && headers.id !== '' ? headers.id : undefined;
  } catch {
    return undefined;
  }
}

async function storeRejection(
  id: string,
  { status, exception }: CanvasRejection,
  { results }: CanvasPorts,
  expiry?: ResultExpiry,
): Promise<void> {
  const resultText = encodeException(exception);
  const dateDone = new Date().toISOString().replace('Z', '+00:00');
  const text = encodeResultMeta({ id, status, resultText, dateDone });
  await results.store([{ id, text, isForWorkers: true, expiresSeconds: resultTtlSeconds(text, expiry) }]);
}
