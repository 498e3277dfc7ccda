// Builders for canvases in the JSON form in which a Celery client sends them, for tests of how the operator parses and
// accepts sent canvases.
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { CanvasParseContext, ParsedCanvas } from '#operator/canvas-intake/read-canvas.ts';

/** Signatures as Celery serialises them. */
export const sig = (task: string, args: readonly unknown[] = [], more: object = {}) => ({ task, args, ...more });
export const chain = (tasks: readonly object[], options = {}) =>
  sig('celery.chain', [], { kwargs: { tasks }, options });
export const group = (tasks: readonly object[], options = {}) =>
  sig('celery.group', [], { kwargs: { tasks }, options });
export const chord = (header: readonly object[], body: object, options = {}) =>
  sig('celery.chord', [], { kwargs: { kwargs: {}, header, body }, options });

export const canvasParseContext: CanvasParseContext = {
  queue: {
    metadata: { name: 'workflows', namespace: 'a' },
    spec: { connection: 'arpeggio', canvases: {} },
  } as TaskQueue,
  queues: [],
  declared: {},
  nowMs: 0,
};

/** Encodes the `arpeggio.run` message that submits a canvas, which is given as a value or as JSON text. */
export function runMessage(canvas: object | string, more: Partial<TaskMessageDraft> = {}): string {
  const argsText = `[${typeof canvas === 'string' ? canvas : JSON.stringify(canvas)}]` as JsonText;
  const draft = { id: 'sent', task: 'arpeggio.run', argsText, kwargsText: '{}' as JsonText };
  return encodeTaskMessage({ ...draft, queue: 'workflows', deliveryTag: 't', ...more });
}

/** The Workflow of a parsed canvas, with the metadata that the API server would add on creation. */
export function workflowOf(parsed: ParsedCanvas): Workflow {
  if (parsed.is !== 'Workflow') throw new Error(JSON.stringify(parsed));
  const { wanted } = parsed;
  const metadata = { ...wanted.metadata, uid: 'uid', creationTimestamp: '2027-01-01T00:00:00Z' };
  return { ...wanted, metadata } as Workflow;
}
