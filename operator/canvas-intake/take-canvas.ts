// Turns a batch of messages from a canvas queue (a TaskQueue to which Celery clients send whole canvases) into runs.
// Each canvas is stored as a Workflow object or only in Redis (a CanvasRun), or is rejected with a result for its
// client. A message is removed only after its run is stored, and the run's name derives from the message id, so a crash
// neither loses nor duplicates a canvas.
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { truncateText } from '#core/base/truncate.ts';
import { limits } from '#core/base/limits.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { DecodeError } from '#core/celery/decode-error.ts';
import { encodeException, exceptionRepr } from '#core/celery/results/exception.ts';
import { resultTtlSeconds, type ResultExpiry } from '#core/celery/results/result-expiry.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { signalTask } from '#core/from-celery/signal-call.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { resolveSpec, type TemplateCall } from '#core/resources/templates/resolve-template.ts';
import { hasLimit } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { chooseStorage, usesWorkflowQuota } from '#core/from-celery/choose-storage.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { limitOf } from '#core/workflow/admission/limit-queue.ts';
import type { WaitingMessage } from '#io/brokers/canvas-broker.ts';
import { isKubeError, type KubeError } from '#io/kube/kube-error.ts';
import { keyOf, type KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { createObject, readObject } from '#io/kube/verbs.ts';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { recordCanvasWarnings } from '../canvas-runs/promotion-steps.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { readTemplates } from '../controllers/workflow-template/read-template.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { asChildCanvas, largeBytesOf, sentCanvasOf } from './canvas-workflow.ts';
import { failClientIdsOfMessage } from './fail-client-ids.ts';
import {
  canvasFailure,
  resultExpiryIn,
  objectTooLargeFailure,
  textHeaderIn,
  type CanvasRejection,
  type ParsedCanvas,
} from './read-canvas.ts';
import { readWithRoutes } from './read-with-routes.ts';
import { parentRunsOf } from './parent-runs.ts';
import { logRefusedSignal, takeSignal } from './take-signal.ts';

/**
 * What happened to a message:
 * - `Stored`: its run is stored, as a Workflow or as a CanvasRun.
 * - `Rejected`: it does not run, and its client has a result that says why.
 * - `Deferred`: it stays in its queue until more workers have reported their task options, or until the next call.
 * - `EngineFull`: it stays in its queue until the engine has capacity.
 */
export type TakeOutcome = 'Stored' | 'Rejected' | 'Deferred' | 'EngineFull';

export interface IntakeContext extends CanvasPorts {
  readonly deps: ControllerDeps;
  /**
   * Names of stored runs whose message is still in the queue because the broker failed. They are not created again,
   * even if somebody has deleted them since.
   */
  readonly storedNames: Set<string>;
  /**
   * Names of Workflows whose create request may have succeeded without a response. Their canvases must not start as
   * CanvasRuns instead.
   */
  readonly createAttempts: Set<string>;
  /** The warnings that have already been recorded as Events of TaskQueues, for canvases without a Workflow. */
  readonly recordedWarnings: Set<string>;
  /**
   * The remaining capacity. `workflows` is the queue's quota of Workflows, and is decremented. At zero, a run that is
   * promised a Workflow starts as a CanvasRun. While the engine is full, only small canvases are taken.
   */
  readonly remaining: { workflows: number; readonly isEngineFull: boolean };
}

/** A message longer than this may be slow to parse, so the event loop gets to run other work first. */
const yieldAboveLength = 16 * 1024;
/**
 * Maximum number of distinct warnings of one kind for a queue. They may differ for each canvas, and each costs a write.
 */
const maxWarningsPerKind = 20;
const maxReasonLength = 900;

/** Takes the given messages of a canvas queue, and returns what happened to each. */
export async function takeCanvases(
  queue: TaskQueue,
  waiting: readonly WaitingMessage[],
  { deps, storedNames, createAttempts, recordedWarnings, remaining, ...ports }: IntakeContext,
): Promise<readonly TakeOutcome[]> {
  const readings = await readBatch(waiting, { queue, deps, ports }, remaining.isEngineFull);
  const take = async (reading: ParsedWithoutSignal | undefined, message: WaitingMessage): Promise<TakeOutcome> => {
    if (reading === undefined) return 'Deferred';
    if (reading.is === 'Unreadable') return refuseUnreadable(ports, { waiting: message, error: reading.error });
    const name = `${queue.metadata.namespace}/${workflowNameOf(reading.id)}`;
    const context = { queue, deps, createAttempts, recordedWarnings, remaining, text: message.text };
    const end =
      reading.is === 'End' ? reading.end : storedNames.has(name) ? undefined : await storeIfNew(reading, context);
    if (end === 'EngineFull') return end;
    if (end === undefined) storedNames.add(name);
    else await reportRejection(reading.id, end, context, ports);
    await message.remove();
    for (const names of [storedNames, createAttempts]) names.delete(name);
    return end === undefined ? 'Stored' : 'Rejected';
  };
  // Runs get the permits of a limit in the order in which their Workflows were created.
  let lastLimited: Promise<unknown> = Promise.resolve();
  const taking: Promise<TakeOutcome>[] = [];
  const begin = (reading: ParsedCanvas | undefined, message: WaitingMessage): Promise<TakeOutcome> => {
    if (reading?.is === 'Signal') return afterEarlier(taking, () => takeSignal(reading, { message, ports, deps }));
    if (!mayHaveLimit(reading, queue, deps)) return take(reading, message);
    const taken = lastLimited.then(() => take(reading, message));
    lastLimited = taken;
    return taken;
  };
  for (const [at, message] of waiting.entries()) taking.push(begin(readings[at], message));
  // After a failure the next pass reads the same messages, so this pass must have finished completely.
  await Promise.allSettled(taking);
  return Promise.all(taking);
}

function mayHaveLimit(reading: ParsedCanvas | undefined, { metadata }: TaskQueue, deps: ControllerDeps): boolean {
  if (reading?.is !== 'Workflow') return false;
  const { wanted, call } = reading;
  const template = call && deps.reflectors.workflowTemplates.get(`${metadata.namespace}/${call.template.name}`);
  if (template !== undefined && hasLimit(template)) return true;
  return [(wanted as Workflow).spec, call].some((spec) => Object.hasOwn(spec ?? {}, 'limit'));
}

type ParsedWithoutSignal = Exclude<ParsedCanvas, { is: 'Signal' }>;

/** A signal waits for the messages before it, which may start its run or be an earlier signal for the same step. */
async function afterEarlier(
  earlier: readonly Promise<TakeOutcome>[],
  take: () => Promise<TakeOutcome>,
): Promise<TakeOutcome> {
  const outcomes = await Promise.all(earlier);
  return outcomes.includes('Deferred') || outcomes.includes('EngineFull') ? 'Deferred' : take();
}

async function reportRejection(
  id: string,
  end: CanvasRejection,
  context: StoreContext,
  ports: CanvasPorts,
): Promise<void> {
  const { text, deps } = context;
  const isSignal = textHeaderIn(text, 'task') === signalTask;
  if (!isSignal) await failClientIdsOfMessage(text, end, { ports, deps });
  await storeRejection(id, end, ports, resultExpiryIn(text));
  if (end.status !== 'FAILURE') return;
  const why = truncateText(plainLine(exceptionRepr(end.exception)), maxReasonLength);
  if (isSignal) logRefusedSignal(id, why, { ports, deps });
  else warnOfRefusal(id, why, context);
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

type Accepted = Extract<ParsedCanvas, { is: 'Workflow' }>;

interface QueueContext {
  readonly queue: TaskQueue;
  readonly deps: ControllerDeps;
}

type StoreContext = QueueContext &
  Pick<IntakeContext, 'createAttempts' | 'recordedWarnings' | 'remaining'> & { readonly text: string };

/** Undefined if the run is stored. Otherwise the rejection of the canvas, or `EngineFull` if the engine is full. */
type StoreResult = CanvasRejection | 'EngineFull' | undefined;

async function storeIfNew(reading: Accepted, context: StoreContext): Promise<StoreResult> {
  if (context.deps.canvasRuns.has(keyOf(reading.wanted))) return undefined;
  return reading.call === undefined ? storeRun(reading, context) : storeFromTemplate(reading, reading.call, context);
}

/** Stores the run where `chooseStorage` says. */
async function storeRun(parsed: Accepted, context: StoreContext): Promise<StoreResult> {
  const { queue, deps, remaining, createAttempts, text } = context;
  const storage = chooseStorage({
    // A full engine then leaves the canvas in its queue, like any other that is not small.
    hasLimit: limitOf(parsed.wanted as Workflow) !== undefined && !remaining.isEngineFull,
    workflowAfter: queue.spec.canvases?.workflowAfter,
    isTooLarge: parsed.isTooLarge === true,
    isOffloaded: parsed.offloadedCanvas !== undefined,
    usesTemplate: parsed.call !== undefined,
    hasWorkflowQuota: remaining.workflows > 0 || createAttempts.has(keyOf(parsed.wanted)),
  });
  const hasWorkflowAtStart = usesWorkflowQuota(storage);
  if (hasWorkflowAtStart) remaining.workflows -= 1;
  const reading = markIfChildCanvas(parsed, hasWorkflowAtStart, context);
  const { wanted, warnings, offloadedCanvas, small } = reading;
  // A message may be read again after its run has already started and ended as a CanvasRun.
  if (storage === 'Workflow')
    return (await deps.canvasRuns.hasRunNamed(queue, wanted.metadata.name))
      ? undefined
      : createWorkflow(reading, context);
  if (hasWorkflow(keyOf(wanted), deps)) return checkExistingWorkflow(reading.id, context);
  const isAdded = await deps.canvasRuns.add(queue, {
    wanted,
    warnings,
    offloadedCanvas,
    bytes: text.length,
    small,
    isWanted: storage === 'PromotedAtStart',
    isOwed: storage === 'AwaitingQuota',
    isEngineFull: remaining.isEngineFull,
  });
  if (!isAdded) return 'EngineFull';
  if (!hasWorkflowAtStart) warnOnce(warnings, context);
  return undefined;
}

function hasWorkflow(key: string, { reflectors: { workflows } }: ControllerDeps): boolean {
  return workflows.get(key) !== undefined || workflows.expected.list().some((each) => keyOf(each) === key);
}

/**
 * Marks a canvas that a task of a live run has sent. Small canvases never wait in their queue, so their parents are not
 * looked up.
 */
function markIfChildCanvas(
  reading: Accepted,
  hasWorkflowAtStart: boolean,
  { queue, deps, text }: StoreContext,
): Accepted {
  const isPlain = reading.small !== undefined && !hasWorkflowAtStart;
  if (isPlain || parentRunsOf(text, queue.metadata.namespace, deps).length === 0) return reading;
  return { ...reading, wanted: asChildCanvas(reading.wanted) };
}

/** If the template fails, an earlier pass may still have created the Workflow, before the template changed. */
async function storeFromTemplate(reading: Accepted, call: TemplateCall, context: StoreContext): Promise<StoreResult> {
  const { queue, deps } = context;
  const workflow = await withTemplate(reading.wanted, call, deps);
  if ('metadata' in workflow) return storeRun({ ...reading, wanted: workflow }, context);
  const name = { namespace: queue.metadata.namespace, name: workflowNameOf(reading.id) };
  const earlier = await readObject<Workflow>(deps.client, resources.workflows, name);
  return earlier === undefined ? workflow : checkExistingWorkflow(reading.id, context);
}

function warnOnce(
  warnings: readonly string[],
  { queue, deps, recordedWarnings }: QueueContext & Pick<IntakeContext, 'recordedWarnings'>,
): void {
  if (warnings.length === 0) return;
  const newWarnings = warnings.filter((note) => recordIfNew(recordedWarnings, `${keyOf(queue)} note `, note));
  recordCanvasWarnings({ resource: resources.taskQueues, regarding: queue }, newWarnings, deps);
}

/**
 * Logs a rejected canvas and records an Event. Many clients never read a result, and there is no Workflow that would
 * show it.
 */
function warnOfRefusal(
  id: string,
  why: string,
  { queue, deps, recordedWarnings }: QueueContext & Pick<IntakeContext, 'recordedWarnings'>,
): void {
  deps.log.warn({ taskQueue: keyOf(queue), taskId: truncateText(id, maxReasonLength), why }, 'a canvas was refused');
  if (!recordIfNew(recordedWarnings, `${keyOf(queue)} refusal `, why)) return;
  deps.events.recordEvent({
    resource: resources.taskQueues,
    regarding: queue,
    type: 'Warning',
    action: 'Create',
    reason: 'CanvasRefused',
    message: `a canvas was refused and will not run: ${why}`,
  });
}

/** Records the text and returns true, unless it was seen before or there are too many of its kind. */
function recordIfNew(recordedWarnings: Set<string>, kind: string, text: string): boolean {
  if (
    recordedWarnings.has(kind + text) ||
    [...recordedWarnings].filter((each) => each.startsWith(kind)).length >= maxWarningsPerKind
  )
    return false;
  recordedWarnings.add(kind + text);
  return true;
}

/** Creates the Workflow unless an earlier pass has done so. Resolves to the rejection if it cannot be created. */
async function createWorkflow(
  { id, wanted, warnings }: Accepted,
  { queue, deps, createAttempts }: StoreContext,
): Promise<CanvasRejection | undefined> {
  const { client, reflectors } = deps;
  createAttempts.add(keyOf(wanted));
  try {
    const created = await createObject<Workflow>(client, resources.workflows, wanted);
    reflectors.workflows.expected.add(created);
    recordCanvasWarnings({ resource: resources.workflows, regarding: created }, warnings, deps);
    return undefined;
  } catch (error) {
    if (isKubeError(error, 'AlreadyExists')) return checkExistingWorkflow(id, { queue, deps });
    if (isKubeError(error) && isPermanentRejection(error)) return rejectionOf(error);
    throw error;
  }
}

/** Accepts an existing Workflow of this name only if it was created for this task id. */
async function checkExistingWorkflow(id: string, { queue, deps }: QueueContext): Promise<CanvasRejection | undefined> {
  const name = { namespace: queue.metadata.namespace, name: workflowNameOf(id) };
  const found = await readObject<Workflow>(deps.client, resources.workflows, name);
  if (found === undefined)
    throw new Error(`Workflow ${name.name} already existed but has since been deleted; trying again`);
  if (sentCanvasOf(found)?.taskId !== id)
    return canvasFailure(
      `a Workflow named ${name.name} already exists and was not created for this canvas; delete it and send the ` +
        'canvas again',
    );
  deps.reflectors.workflows.expected.add(found);
  return undefined;
}

/**
 * Whether the API server would reject this object again. A missing permission or an exhausted quota is not the canvas's
 * fault, so the canvas then waits.
 */
function isPermanentRejection({ code, message, isNamespaceGoing }: KubeError): boolean {
  if (code === 'Invalid') return true;
  return code === 'Forbidden' && !isNamespaceGoing && !/cannot create resource|exceeded quota/.test(message);
}

function rejectionOf({ message }: KubeError): CanvasRejection {
  if (/too large|larger than max/.test(message)) return objectTooLargeFailure;
  return canvasFailure(`the API server rejected the Workflow: ${message}`);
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

/**
 * Copies the WorkflowTemplate that a Celery client called by name into the spec of the new Workflow. A missing or
 * invalid template fails the call immediately, because the client is waiting.
 */
async function withTemplate(
  workflow: KubeObject,
  call: TemplateCall,
  deps: ControllerDeps,
): Promise<KubeObject | CanvasRejection> {
  const templates = await readTemplates(workflow.metadata.namespace ?? '', call, deps);
  if (!templates.ok) return canvasFailure(templates.error);
  const resolved = resolveSpec(call, templates.value);
  if (!resolved.ok) return canvasFailure(summariseProblems(resolved.error));
  return { ...workflow, spec: { ...((workflow as Workflow).spec as object), ...resolved.value } } as KubeObject;
}
