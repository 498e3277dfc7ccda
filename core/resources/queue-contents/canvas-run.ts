// The schema of a CanvasRun in the data API: the run of a canvas that a Celery client sent, which lives in Redis and
// has no Workflow object.
import { z } from 'zod';

const anyFields = (description: string) =>
  z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true }).describe(description);

/** The fields of a CanvasRun, without `apiVersion`, `kind` and `metadata`. */
export const canvasRunSchema = z
  .strictObject({
    taskId: z.string().describe('The Celery task id under which the client sent the canvas.'),
    queue: z.string().describe('The TaskQueue to which the canvas was sent.'),
    spec: anyFields(
      'The same as the spec of a Workflow. Lists omit the canvas. You can set spec.cancel and increase ' +
        'spec.retryFailed. To change other fields, set `promote: true`, which creates a Workflow object for this ' +
        'run.',
    ),
    status: anyFields('The same as the status of a Workflow. Lists omit the result.').exactOptional(),
  })
  .describe('The run of a canvas that a Celery client sent. It is stored in Redis and has no Workflow object.');
