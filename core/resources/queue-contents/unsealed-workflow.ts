// The schemas of the two resources of the data API for sealed Workflows. An UnsealedWorkflow shows the values of one,
// and a SealRequest seals the spec of a new one.
import { z } from 'zod';

const anyFields = (description: string) =>
  z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true }).describe(description);

export const unsealedWorkflowSchema = z
  .strictObject({
    spec: anyFields('The spec of the run, with its arguments and parameters.'),
    status: anyFields('The result of the run, as in the status of a Workflow.'),
  })
  .describe(
    'The arguments, headers and result of the run with the same name, which an app sent. Whoever may get this ' +
      'resource also sees them in CanvasRuns and PastWorkflows.',
  );

export const sealRequestSchema = z
  .strictObject({ spec: anyFields('The spec of a Workflow. In the response it is sealed.') })
  .describe(
    'Seals a spec for the Workflow that metadata.name or metadata.generateName names. Nothing is stored: create ' +
      'the Workflow with the name, the annotations and the spec of the response.',
  );
