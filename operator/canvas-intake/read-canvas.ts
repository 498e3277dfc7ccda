// Parses a message from a canvas queue (a TaskQueue to which Celery clients send whole canvases) and decides what
// becomes of it: a run, a failure that its Celery client sees, or a dead letter. It does no IO, so it can run in a
// worker thread.
import { isParseable } from '#core/base/count-json-values.ts';
import { entries, topLevelSpan } from '#core/base/json-span.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import type { Result } from '#core/base/result.ts';
import type { Canvas } from '#core/runs/canvas/element.ts';
import type { DecodeError } from '#core/celery/decode-error.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { celeryException, type CeleryException } from '#core/celery/results/exception.ts';
import { decodeResultExpiry, resultExpiresHeader, type ResultExpiry } from '#core/celery/results/result-expiry.ts';
import { sendersOf } from '#core/celery/senders.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { DeclaredOptions } from '#core/runs/from-celery/app/declared-options.ts';
import { hidesArguments, redactHiddenSteps } from '#core/runs/from-celery/spec/hidden-arguments.ts';
import { idsInCanvas, type IdsInCanvas } from '#core/runs/from-celery/ids-in-canvas.ts';
import {
  canvasError,
  classifyCanvasMessage,
  type CanvasVerdict,
} from '#core/runs/from-celery/classify-canvas-message.ts';
import type { SendId } from '#core/runs/from-celery/reused-id.ts';
import type { SignalCall } from '#core/runs/from-celery/signal-call.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { TemplateCall } from '#core/runs/templates/resolve-template.ts';
import { isSmallCanvas } from '#core/runs/worker-driven/choose-driver.ts';
import { declaredOptionsFor } from '#core/runs/worker-driven/direct-rule.ts';
import { ignoredResultsIn } from '#core/runs/worker-driven/step-claim.ts';
import { titleHeader } from '#core/resources/workflow/run-title.ts';
import type { BrokerTraits } from '#io/brokers/operator-broker.ts';
import { decompressedText } from '#io/compression/decompress.ts';
import { packCanvas, referenceTo, salted } from '#io/compression/packed-canvas.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { buildWorkflow } from './canvas-workflow.ts';
import { CeleryQueues } from './celery-queues.ts';
import { sendIdOf } from './reused-ids.ts';
import { withCaller } from './template-caller.ts';

/** Messages longer than this are parsed in a thread. A shorter one takes about as long as starting the thread. */
const longMessageLength = 512 * 1024;

/** What becomes of a message: a Workflow, a signal, a final result for its client, or a dead letter. */
export type ParsedCanvas =
  | AcceptedCanvas
  | { readonly is: 'Signal'; readonly id: string; readonly call: SignalCall }
  | { readonly is: 'End'; readonly id: string; readonly end: CanvasRejection; readonly send?: SendId | undefined }
  | { readonly is: 'Unreadable'; readonly error: DecodeError };

export interface AcceptedCanvas {
  readonly is: 'Workflow';
  readonly id: string;
  readonly wanted: KubeObject;
  /** Present if the app may send another canvas with this id. A template starts only once for each id. */
  readonly send?: SendId | undefined;
  /**
   * The packed canvas, if it is offloaded because it has hidden arguments or does not fit in the Workflow.
   * `planWorkflow` then needs it.
   */
  readonly offloadedCanvas?: string;
  /** Whether the canvas is too large for the Workflow object. */
  readonly isTooLarge?: boolean;
  /** Present if the canvas is small enough to be a worker-driven run. */
  readonly small?: SmallCanvas;
  /** Present if the message names a template. `wanted` then has no steps. */
  readonly call?: TemplateCall;
  readonly warnings: readonly string[];
  /** The names of the tasks that it calls. */
  readonly tasks: readonly string[];
}

export interface SmallCanvas {
  readonly canvas: Canvas;
  /** The original message, and the length of the canvas in it. */
  readonly message: string;
  readonly bytes: number;
  readonly declared: DeclaredOptions | undefined;
  readonly ignoredResults: readonly string[];
}

export interface CanvasRejection {
  readonly status: 'FAILURE' | 'REVOKED';
  readonly exception: CeleryException;
  /** The client ids in a long message, which only a thread may parse. */
  readonly clientIds?: IdsInCanvas;
}

/** Everything that parsing a message depends on, as plain data that can be sent to a thread. */
export interface CanvasParseContext extends Partial<Pick<BrokerTraits, 'servesHighestFirst' | 'maxHeaderBytes'>> {
  readonly queue: TaskQueue;
  /** The TaskQueues of the queue's connection. */
  readonly queues: readonly TaskQueue[];
  readonly declared: DeclaredOptions;
  readonly nowMs: number;
}

/**
 * Parses a message of a canvas queue. Never throws, because the same error would recur in every pass and block the
 * messages behind this one forever.
 */
export function readCanvas(text: string, facts: CanvasParseContext): ParsedCanvas {
  return readDecoded(decodeTaskMessage(text, inflate), text, facts);
}

/** Like `readCanvas`, but returns undefined for a message that would take long to parse. */
export function readShortCanvas(text: string, facts: CanvasParseContext): ParsedCanvas | undefined {
  if (text.length > longMessageLength) return undefined;
  let length = 0;
  const message = decodeTaskMessage(text, (type, body) => {
    const inflated = inflate(type, body);
    length = inflated?.length ?? 0;
    return length > longMessageLength ? undefined : inflated;
  });
  return length > longMessageLength ? undefined : readDecoded(message, text, facts);
}

/** The client ids of the tasks, as far as they can be read. Never throws, because the canvas must leave its queue. */
export function clientIdsOfMessage(text: string): IdsInCanvas {
  try {
    const message = decodeTaskMessage(text, inflate);
    if (!message.ok) return noIds;
    const { argsText, kwargsText } = message.value;
    return [argsText, kwargsText].every(isParseable) ? idsInCanvas(argsText, kwargsText) : noIds;
  } catch {
    return noIds;
  }
}

/**
 * The ids of the tasks that may have sent a canvas. For a message that would take long to parse, it calls `onSkipped`
 * and returns at most the ids in the headers.
 */
export function sendersOfMessage(text: string, onSkipped: () => void = () => undefined): readonly string[] {
  const inflateShort = (type: string, body: string): string => {
    const inflated = decompressedText(type, Buffer.from(body, 'base64'), longMessageLength);
    if (inflated === undefined) onSkipped();
    return inflated ?? '[[], {}]';
  };
  const message = text === '' || text.length > limits.fetchedBytes ? undefined : decodeTaskMessage(text, inflateShort);
  if (message === undefined) onSkipped();
  return message?.ok === true ? sendersOf(message.value) : [];
}

/** For a message that is short enough to parse at once. */
export function sendIdInMessage(text: string): SendId | undefined {
  const message = decodeTaskMessage(text, inflate);
  return message.ok ? sendIdOf(message.value, text) : undefined;
}

const noIds: IdsInCanvas = { ids: [], queues: [] };

/** How long the client of a canvas keeps results, if the message's headers say so. The body is not parsed. */
export function resultExpiryIn(text: string): ResultExpiry | undefined {
  return decodeResultExpiry(textHeaderIn(text, resultExpiresHeader));
}

/** The title that the client gave the canvas. The body is not parsed. */
export function titleInMessage(text: string): string | undefined {
  return textHeaderIn(text, titleHeader);
}

/** Reads a header whose value is a string, without parsing the body. */
export function textHeaderIn(text: string, name: string): string | undefined {
  const span = topLevelSpan(text, 'headers');
  return decodeString(span && entries(text.slice(span[0], span[1]))?.get(name));
}

function inflate(type: string, body: string): string | undefined {
  return decompressedText(type, Buffer.from(body, 'base64'));
}

function readDecoded(message: Result<TaskMessage, DecodeError>, text: string, facts: CanvasParseContext): ParsedCanvas {
  if (!message.ok) return { is: 'Unreadable', error: message.error };
  const { id, argsText } = message.value;
  const send = sendIdOf(message.value, text);
  const sent = send === undefined ? { id } : { id, send };
  try {
    const read =
      argsText.length > limits.sentCanvasBytes ? tooLongFailure : translateMessage(message.value, text, facts, send);
    if ('verdict' in read && read.verdict === 'Signal') return { is: 'Signal', id, call: read.call };
    return 'wanted' in read ? { is: 'Workflow', ...sent, ...read } : { is: 'End', ...sent, end: read };
  } catch (error) {
    const why = error instanceof RangeError ? 'it is nested too deeply or too large' : String(error);
    return { is: 'End', ...sent, end: canvasFailure(`the canvas cannot be read: ${why}`) };
  }
}

function translateMessage(
  message: TaskMessage,
  text: string,
  { queue, queues: all, declared, ...context }: CanvasParseContext,
  send: SendId | undefined,
) {
  const queues = new CeleryQueues(all);
  const tasks = new Set<string>();
  const optionsOf = (task: string) =>
    Object.hasOwn(declared, task) ? queues.optionsOf(task, declared[task] ?? {}) : {};
  const judged = classifyCanvasMessage(message, {
    ...context,
    taskQueueOf: (name) => queues.taskQueueOf(name),
    declaredOf: (task) => {
      tasks.add(task);
      return optionsOf(task);
    },
  });
  if (judged.verdict === 'End' || judged.verdict === 'Signal') return judged;
  if (judged.verdict === 'Template') {
    const wanted = withCaller(buildWorkflow(message, { spec: {}, bytes: 0 }, queue), judged.caller);
    return { wanted, call: judged.call, warnings: [], tasks: [] };
  }
  const embedded = embedCanvas(judged);
  if ('status' in embedded) return embedded;
  const { spec, bytes, ...offloading } = embedded;
  const wanted = buildWorkflow(message, { ...judged.translation, spec, bytes, send }, queue);
  const reading = { wanted, warnings: judged.translation.warnings, tasks: [...tasks], ...offloading };
  if (!isSmallCanvas(judged.canvas, spec, text.length)) return reading;
  const sent = { message: text, bytes: message.argsText.length, ignoredResults: ignoredResultsIn(message.headers) };
  return { ...reading, small: { canvas: judged.canvas, declared: declaredOptionsFor(tasks, optionsOf), ...sent } };
}

/** Returns the spec with the packed canvas embedded, or with a reference to it if it is offloaded. */
function embedCanvas({ canvas, translation: { spec } }: Extract<CanvasVerdict, { verdict: 'Run' }>) {
  const specBytes = Buffer.byteLength(stringifyJson(spec));
  if (specBytes > limits.specBytes) return objectTooLargeFailure;
  const stored = packCanvas(canvas);
  if (stored === undefined) return tooLongFailure;
  const { packed, bytes } = stored;
  // Sealing compresses both once more, and keeps a redacted spec beside them. These factors are upper bounds.
  const isTooLarge = specBytes * 1.5 + packed.length * 1.03 > limits.specBytes;
  const hides = [canvas.root, ...canvas.finally].some(hidesArguments);
  if (!isTooLarge && !hides) return { spec: { ...spec, celeryCanvas: packed }, bytes };
  const offloadedCanvas = hides ? salted(packed) : packed;
  const outline = isTooLarge ? undefined : packCanvas({ ...canvas, ...redactHiddenSteps(canvas) })?.packed;
  return { spec: { ...spec, celeryCanvas: referenceTo(offloadedCanvas, outline) }, bytes, offloadedCanvas, isTooLarge };
}

/** Rejects a message that is too large to parse. `id` is empty if the message has none. */
export function rejectOversized(id: string, by: 'Length' | 'Memory' = 'Length'): ParsedCanvas {
  if (id !== '')
    return { is: 'End', id, end: by === 'Length' ? tooLongFailure : { ...tooManyPartsFailure, clientIds: noIds } };
  return { is: 'Unreadable', error: { code: 'TooLarge', message: 'the message is too large, and has no id' } };
}

export const revokedOutcome: CanvasRejection = {
  status: 'REVOKED',
  exception: celeryException('TaskRevokedError', 'revoked'),
};

export function canvasFailure(sentence: string): CanvasRejection {
  return { status: 'FAILURE', exception: canvasError(sentence) };
}

export const objectTooLargeFailure = canvasFailure(
  "the canvas exceeds Kubernetes' size limit for an object, which is about 1.5 MiB; make the calls of a large " +
    'group differ only in arguments, ids and headers, or send several canvases',
);

const tooManyPartsFailure = canvasFailure(
  "the canvas has too many elements to be parsed in the operator's memory; pass references instead of large " +
    'arguments, or send several canvases',
);

const tooLongFailure = canvasFailure(
  `the canvas is larger than ${limits.sentCanvasBytes / 2 ** 20} MiB; pass references instead of large ` +
    'arguments, or send several canvases',
);
