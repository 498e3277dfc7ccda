// The schemas of the phases of a pod's start: the current one in `status.startup`, and those of the last start in
// `status.podStart`.
import { z } from 'zod';

export const maxStartPhases = 32;

export const startPhaseSchema = z.strictObject({
  phase: z
    .enum(['Node', 'Image', 'InitContainer', 'Sidecar', 'Server', 'Loading'])
    .describe(
      'What the pod waits for. Node: to be scheduled. Image: the pull of an image, or its volumes. InitContainer: ' +
        "that container's end. Sidecar: its startup probe. Server: the readiness of a sidecar that tasks need. " +
        "Loading: the worker's code and model.",
    ),
  container: z.string().max(63).exactOptional().describe('The container that it waits for.'),
});

export const startPhasesSchema = z
  .array(startPhaseSchema.extend({ took: z.string().max(32).describe('How long the phase took, such as 41.5s.') }))
  .max(maxStartPhases)
  .meta({ 'x-kubernetes-list-type': 'atomic' })
  .describe('The phases of the latest start, in their order.');

export type StartPhase = z.output<typeof startPhaseSchema>;
export type StartPhases = z.output<typeof startPhasesSchema>;

export function isSamePhase(one: StartPhase, other: StartPhase): boolean {
  return one.phase === other.phase && one.container === other.container;
}
