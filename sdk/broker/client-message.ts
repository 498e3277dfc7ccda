// Builds the Celery message for what the client sends. A single task that names its queue, and has neither `cache` nor
// options of a run, becomes an ordinary task message. Everything else becomes an `arpeggio.run` message on a queue that
// the operator reads.
import { randomUUID } from 'node:crypto';
import { isoOf } from '#core/base/iso-date.ts';
import { fieldsOf } from '#core/base/json-fields.ts';
import { arrayOf, objectOf } from '#core/base/json-span.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { parseWithBigInts } from '#core/base/python-json.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { headerFields } from '#core/celery/headers/client-headers.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { runTask } from '#core/runs/from-celery/classify-canvas-message.ts';
import { cleanTitle, titleHeader } from '#core/resources/workflow/run-title.ts';
import { sendIdHeader } from '#core/runs/from-celery/reused-id.ts';
import { signalTask } from '#core/runs/from-celery/signal-call.ts';
import type { Publication } from '#io/brokers/broker.ts';
import { runningTaskId } from '#worker/tasks/running-task-id.ts';
import { encodeValue } from '#worker/tasks/values/encode-value.ts';
import {
  encodeNamed,
  finallyText,
  hasOption,
  isSingleTask,
  signatureText,
  wirePriority,
  type CanvasNode,
} from '../canvas-node.ts';
import type { Sending, SignalSending } from '../transport.ts';

export interface MessageContext {
  readonly canvasQueue: string;
  readonly servesHighestFirst: boolean;
  readonly nowMs: number;
}

export interface ClientMessage extends Publication {
  readonly isForOperator: boolean;
  readonly draft: Draft;
}

type Draft = Omit<TaskMessageDraft, 'deliveryTag'>;

export function messageOf(sending: Sending, context: MessageContext): ClientMessage {
  const draft = draftOf(sending, context);
  const title = cleanTitle(sending.run.title);
  const isForOperator = draft.task === runTask;
  // The parent id tells the operator that a canvas may borrow the permit of the run that waits for it.
  const parentId = (isForOperator ? runningTaskId() : undefined) ?? null;
  const headers = new Map([...encodeNamed(sending.trace ?? {}), ...(draft.headers ?? [])]);
  if (title !== undefined) headers.set(titleHeader, stringifyJson(title));
  const complete = { ...draft, headers, parentId, deliveryTag: randomUUID(), origin: 'arpeggio-client' };
  const sendId = sending.isIdChosen === true && draft.id === sending.id ? complete.deliveryTag : draft.id;
  const sent = isForOperator
    ? { ...complete, headers: new Map(headers).set(sendIdHeader, stringifyJson(sendId)) }
    : complete;
  return {
    queue: draft.queue,
    priority: draft.priority ?? 0,
    text: encodeTaskMessage(sent),
    isForOperator,
    draft: complete,
  };
}

/** Builds the `arpeggio.signal` message, which the operator reads from the queue for canvases. */
export function signalMessageOf({ id, run, name, value, fields }: SignalSending, queue: string): ClientMessage {
  const argsText = arrayOf([stringifyJson(run), stringifyJson(name), value]);
  const draft = { id, task: signalTask, queue, argsText, kwargsText: objectOf(fields), origin: 'arpeggio-client' };
  const text = encodeTaskMessage({ ...draft, deliveryTag: randomUUID() });
  return { queue, priority: 0, text, isForOperator: true, draft };
}

/**
 * A single task that names its queue goes there directly, as in Celery. Everything else goes to the operator, which has
 * the routes and the result cache.
 */
function draftOf({ id, what, run }: Sending, context: MessageContext): Draft {
  if ('template' in what) {
    const kwargsText = objectOf(new Map([...runArgumentsOf(run), ['parameters', what.parameters]]));
    return { id, task: runTask, queue: context.canvasQueue, argsText: stringifyJson([what.template]), kwargsText };
  }
  if (context.servesHighestFirst && hasOption(what, 'headers', (headers) => !fitsAmqp(headers)))
    throw new TypeError(
      'a header has NaN, Infinity or an integer beyond 64 bits, which would change on RabbitMQ; send it as a string',
    );
  const isPlain = isSingleTask(what) && Object.keys(run).length === 0 && what.options.cache === undefined;
  const queue = isPlain ? what.options.queue : undefined;
  return queue === undefined ? runDraft(what, { id, run }, context) : { id, queue, ...taskDraft(what, context) };
}

function fitsAmqp(headers: object): boolean {
  const fits = (value: unknown): boolean => {
    if (typeof value === 'bigint') return BigInt.asIntN(64, value) === value;
    return typeof value === 'number' ? Number.isFinite(value) : Object.values(fieldsOf(value)).every(fits);
  };
  return fits(parseWithBigInts(encodeValue(headers)));
}

/** The title is sent as a header. */
function runArgumentsOf({ title: _, ...settings }: Sending['run']): ReturnType<typeof encodeNamed> {
  return encodeNamed(settings);
}

function taskDraft({ task, args, kwargs, options }: CanvasNode, context: MessageContext): Omit<Draft, 'id' | 'queue'> {
  const { timeLimit = null, softTimeLimit = null, ignoreResult = false, headers = {} } = options;
  const isoTimeOf = (time: number | Date | undefined): string | null =>
    time === undefined ? null : isoOf(typeof time === 'number' ? context.nowMs + time * 1_000 : time.getTime());
  return {
    task,
    argsText: arrayOf(args),
    kwargsText: objectOf(kwargs),
    ignoreResult,
    // As in Celery, a countdown of 0 counts as absent.
    eta: isoTimeOf(options.countdown || options.eta),
    expires: isoTimeOf(options.expires),
    timelimit: [timeLimit, softTimeLimit],
    priority: wirePriority(options.priority, context.servesHighestFirst),
    ...headerFields(encodeNamed(headers), new Map()),
  };
}

/** A single task gets the caller's id, so that the caller sees the task's own states and not those of a run. */
function runDraft(
  what: CanvasNode,
  { id, run }: Omit<Sending, 'what'>,
  { canvasQueue, servesHighestFirst }: MessageContext,
): Draft {
  const isSingle = isSingleTask(what);
  const canvas = isSingle ? { ...what, options: { ...what.options, taskId: id } } : what;
  const argsText = arrayOf([signatureText(canvas, servesHighestFirst)]);
  // The operator does not parse a longer message, so it could not report the error under the id.
  if (argsText.length > limits.sentCanvasBytes)
    throw new TypeError(
      `the canvas is larger than ${limits.sentCanvasBytes / 2 ** 20} MiB as JSON; store large values elsewhere ` +
        'and pass references to them',
    );
  const kwargs = runArgumentsOf(run);
  const last = finallyText(what, servesHighestFirst);
  if (last !== undefined) kwargs.set('finally', last);
  return {
    id: isSingle ? randomUUID() : id,
    task: runTask,
    queue: canvasQueue,
    ignoreResult: isSingle,
    argsText,
    kwargsText: objectOf(kwargs),
  };
}
