import { stringifyJson } from '#core/base/json-text.ts';
import type { DecodeError } from '#core/celery/decode-error.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { celeryException, type CeleryException } from '#core/celery/exception.ts';
import type { DeclaredOptions } from '#core/from-celery/declared-options.ts';
import { canvasError, judgeMessage, type CanvasContext } from '#core/from-celery/judge-message.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import { decompressedText } from '#io/compression/decompress.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { buildWorkflow } from './canvas-workflow.ts';
import { CeleryQueues } from './celery-queues.ts';

/** The API server takes no larger request. */
const mostRequestBytes = 3 * 1024 * 1024;
/** Reading takes some 25 times the memory of the text. 100,000 calls of a task are about 10 MiB. */
const mostCanvasMiB = 16;

/** What becomes of a message: a Workflow, an end that its client sees, or a dead letter. */
export type CanvasReading =
  | WantedWorkflow
  | { readonly is: 'End'; readonly id: string; readonly end: CanvasEnd }
  | { readonly is: 'Unreadable'; readonly error: DecodeError };

export interface WantedWorkflow {
  readonly is: 'Workflow';
  readonly id: string;
  readonly wanted: KubeObject;
  readonly notes: readonly string[];
  /** The names of the tasks that it calls. */
  readonly tasks: readonly string[];
}

export interface CanvasEnd {
  readonly status: 'FAILURE' | 'REVOKED';
  readonly exception: CeleryException;
}

export interface CanvasSurroundings {
  readonly queue: TaskQueue;
  readonly declared: DeclaredOptions;
  readonly deps: Pick<ControllerDeps, 'reflectors' | 'nowMs' | 'log'>;
}

/**
 * Reads a message of a queue for canvases. Never throws: the same error would come with every pass, and whatever waits
 * behind this message would wait for ever.
 */
export function readCanvas(text: string, { queue, declared, deps }: CanvasSurroundings): CanvasReading {
  const message = decodeTaskMessage(text, (type, body) => decompressedText(type, Buffer.from(body, 'base64')));
  if (!message.ok) return { is: 'Unreadable', error: message.error };
  const { id, argsText } = message.value;
  if (argsText.length > mostCanvasMiB * 1024 * 1024) return { is: 'End', id, end: tooLong };
  const queues = new CeleryQueues(queue, deps.reflectors);
  const tasks = new Set<string>();
  const context: CanvasContext = {
    nowMs: deps.nowMs(),
    taskQueueOf: (name) => queues.taskQueueOf(name),
    declaredOf: (task) => {
      tasks.add(task);
      return Object.hasOwn(declared, task) ? queues.optionsOf(task, declared[task] ?? {}) : {};
    },
  };
  try {
    const judged = judgeMessage(message.value, context);
    if (judged.verdict === 'End') return { is: 'End', id, end: judged };
    const wanted = buildWorkflow(message.value, judged.translation, queue);
    if (stringifyJson(wanted).length > mostRequestBytes) return { is: 'End', id, end: tooLarge };
    return { is: 'Workflow', id, wanted, notes: judged.translation.notes, tasks: [...tasks] };
  } catch (error) {
    deps.log.warn({ id, err: error }, 'a canvas cannot be read');
    const why = error instanceof RangeError ? 'it is nested too deeply or too large' : String(error);
    return { is: 'End', id, end: canvasFailure(`the canvas cannot be read: ${why}`) };
  }
}

/** Judges a message that is too long to be read. `id` is empty if the message does not say it. */
export function judgeOversized(id: string): CanvasReading {
  if (id !== '') return { is: 'End', id, end: tooLong };
  return { is: 'Unreadable', error: { code: 'TooLarge', message: 'the message is too large, and has no id' } };
}

export function revokedCanvas(id: string): CanvasReading {
  return { is: 'End', id, end: { status: 'REVOKED', exception: celeryException('TaskRevokedError', 'revoked') } };
}

export function canvasFailure(sentence: string): CanvasEnd {
  return { status: 'FAILURE', exception: canvasError(sentence) };
}

export const tooLarge = canvasFailure(
  `the canvas makes a larger object than Kubernetes keeps, which is about 1.5 MiB; pass addresses of large things, or let the calls of a large group differ in positional arguments alone`,
);

const tooLong = canvasFailure(
  `the canvas is more than ${mostCanvasMiB} MiB long; pass addresses of large things, or send several canvases`,
);
