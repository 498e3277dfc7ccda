// The schema of a CanvasRun in the data API: the run of a canvas that a Celery client sent, which lives in Redis and
// has no Workflow object.
import { z } from 'zod';

const anyFields = (description: string) =>
  z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true }).describe(description);

/** The fields of a CanvasRun, without `apiVersion`, `kind` and `metadata`. */
export const canvasRunSchema = z
  .strictObject({
    taskId: z.string().describe('The id under which the Celery client sent the canvas.'),
    queue: z.string().describe('The TaskQueue in which the canvas came.'),
    spec: anyFields(
      'As the spec of a Workflow. Lists leave the canvas out. You can set cancel and raise retryFailed. promote: true creates the Workflow, in which the other fields can change.',
    ),
    status: anyFields('As the status of a Workflow. Lists leave the result out.').exactOptional(),
  })
  .describe('The run of a canvas that a Celery client sent. It lives in Redis and has no Workflow.');
