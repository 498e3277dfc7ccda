// The schema of a RunLookup in the data API: the run that a task id belongs to.
import { z } from 'zod';

export const runLookupSchema = z
  .strictObject({
    run: z.string().describe('The name of the Workflow or CanvasRun, or with a colon that of the PastWorkflow.'),
  })
  .describe(
    'The run that a task id belongs to. Use the id of a sent canvas, or of any task or group of a run, as the name.',
  );

export type RunLookupFields = z.output<typeof runLookupSchema>;
