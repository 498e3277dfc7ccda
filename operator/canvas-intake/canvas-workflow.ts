// Builds the Workflow object for a canvas that a Celery client sent, and reads back the annotations that record its
// origin: the task id, the queue and the client's result settings.
import { elements } from '#core/base/json-span.ts';
import { limits } from '#core/base/limits.ts';
import { decodeResultExpiry, resultExpiresHeader, type ResultExpiry } from '#core/celery/results/result-expiry.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { encodeSendId, type SendId } from '#core/runs/from-celery/reused-id.ts';
import { stampsAnnotation, type Translation } from '#core/runs/from-celery/translate-canvas.ts';
import { canvasAnnotations as annotations } from '#core/resources/sent-canvases/canvas-annotations.ts';
import { canvasDefaults } from '#core/resources/task-queue/queue-canvases.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { baggageHeader, traceAnnotationsOf } from '#core/reports/telemetry/trace.ts';
import { ignoredResultsIn } from '#core/runs/worker-driven/step-claim.ts';
import { titleAnnotationOf, titleHeader } from '#core/resources/workflow/run-title.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { apiVersionOf, resources } from '#io/kube/resource.ts';
import { runNumberIn, workflowNameOf } from '#io/worker-driven-runs/run-names.ts';

/**
 * Maximum length of the stamps annotation, since all annotations of an object share 256 KiB. Tasks still get longer
 * stamps.
 */
const maxAnnotationLength = 16 * 1024;

/** The origin of a sent canvas, as recorded in its Workflow. */
export interface SentCanvas {
  readonly taskId: string;
  /** The TaskQueue through which it was sent. */
  readonly queue: string;
}

/** Returns undefined for a Workflow that a user applied, whatever its annotations say. */
export function sentCanvasOf({ metadata }: KubeObject): SentCanvas | undefined {
  const { [annotations.taskId]: taskId, [annotations.queue]: queue } = metadata.annotations ?? {};
  if (taskId === undefined || queue === undefined || runNumberIn(metadata.name, taskId) === undefined) return undefined;
  return { taskId, queue };
}

/** Whether the client sent the canvas with `ignore_result`, and so reads nothing under its id. */
export function ignoresResult({ metadata }: KubeObject): boolean {
  return metadata.annotations?.[annotations.ignoresResult] === 'true';
}

/** The client's ids of the tasks that have `ignore_result`, as far as it has named them. */
export function ignoredResultsOf(workflow: KubeObject): readonly string[] {
  if (sentCanvasOf(workflow) === undefined) return [];
  return (elements(workflow.metadata.annotations?.[annotations.ignoredResults] ?? '') ?? []).flatMap(
    (text) => decodeString(text) ?? [],
  );
}

/** Whether this is a child canvas: one that a task of a live run has sent, and may be waiting for. */
export function isChildCanvas({ metadata }: KubeObject): boolean {
  return metadata.annotations?.[annotations.isInner] === 'true';
}

export function asChildCanvas(workflow: KubeObject): KubeObject {
  const { metadata } = workflow;
  return {
    ...workflow,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [annotations.isInner]: 'true' } },
  };
}

export function withName(workflow: KubeObject, name: string): KubeObject {
  return { ...workflow, metadata: { ...workflow.metadata, name } };
}

/** How long the client's app keeps results. Undefined if the message did not say. */
export function resultExpiryOf({ metadata }: KubeObject): ResultExpiry | undefined {
  return decodeResultExpiry(metadata.annotations?.[annotations.resultExpires]);
}

/**
 * The size of the canvas if it is large, otherwise 0. It is an annotation because both the message and the spec may be
 * compressed.
 */
export function largeBytesOf({ metadata }: KubeObject): number {
  return Math.max(0, Number(metadata.annotations?.[annotations.largeBytes]) || 0);
}

/** Builds the Workflow of a canvas, in the namespace of its TaskQueue. */
export function buildWorkflow(
  { id: taskId, headers, ignoreResult }: Pick<TaskMessage, 'id' | 'headers' | 'ignoreResult'>,
  {
    spec,
    stamps,
    bytes,
    send,
  }: Pick<Translation, 'spec' | 'stamps'> & { readonly bytes: number; readonly send?: SendId | undefined },
  queue: TaskQueue,
): KubeObject {
  // Baggage is left out of the annotations. The tasks get it with the client's other headers.
  const trace = traceAnnotationsOf((name) => (name === baggageHeader ? undefined : decodeString(headers.get(name))));
  const expiry = decodeString(headers.get(resultExpiresHeader));
  const { ttlAfterFinished = canvasDefaults.ttlAfterFinished } = queue.spec.canvases ?? {};
  return {
    apiVersion: apiVersionOf(resources.workflows),
    kind: resources.workflows.kind,
    metadata: {
      name: workflowNameOf(taskId),
      namespace: queue.metadata.namespace,
      annotations: {
        [annotations.taskId]: taskId,
        [annotations.queue]: queue.metadata.name,
        ...(send === undefined ? {} : { [annotations.sendId]: encodeSendId(send) }),
        ...(ignoreResult === true ? { [annotations.ignoresResult]: 'true' } : {}),
        ...(decodeResultExpiry(expiry) === undefined ? {} : { [annotations.resultExpires]: expiry }),
        ...(bytes < limits.largeCanvasBytes ? {} : { [annotations.largeBytes]: String(bytes) }),
        ...ignoredResultsAnnotation(headers),
        ...titleAnnotationOf(decodeString(headers.get(titleHeader))),
        ...trace,
        ...(stamps === undefined || stamps.length > maxAnnotationLength ? {} : { [stampsAnnotation]: stamps }),
      },
    },
    spec: { ttlAfterFinished, ...spec },
  } as KubeObject;
}

function ignoredResultsAnnotation(headers: TaskMessage['headers']): Readonly<Record<string, string>> {
  const ids = ignoredResultsIn(headers);
  const text = JSON.stringify(ids);
  return ids.length === 0 || text.length > maxAnnotationLength ? {} : { [annotations.ignoredResults]: text };
}
