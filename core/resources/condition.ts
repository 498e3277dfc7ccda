// The schemas of `status.conditions` and `status.observedGeneration`, which all of Arpeggio's resources share.
import { z } from 'zod';
import { timestamp } from './scalar-schemas.ts';

export const maxConditionMessageLength = 32_768;

/** A condition as the Kubernetes API conventions define it. `reasons.ts` lists the reasons. */
const conditionSchema = z.strictObject({
  type: z.string().max(316).describe('The type of the condition, such as Ready or Succeeded.'),
  status: z
    .enum(['True', 'False', 'Unknown'])
    .describe('Whether the condition is true. Unknown means that it is not decided yet.'),
  reason: z
    .string()
    .min(1)
    .max(1024)
    .regex(/^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$/)
    .describe('The cause, as one CamelCase word. It is stable, so scripts can compare it.'),
  message: z
    .string()
    .max(maxConditionMessageLength)
    .describe('The cause in a sentence, with the remedy if something is wrong.'),
  lastTransitionTime: timestamp().describe('When the status of this condition last changed.'),
  observedGeneration: z
    .number()
    .int()
    .min(0)
    .exactOptional()
    .describe(
      'The metadata.generation that this condition describes. If the object has a newer one, the condition is out of date.',
    ),
});

export type Condition = Readonly<z.output<typeof conditionSchema>>;

/**
 * The list of conditions in every status. It has one entry for each type, so that two writers never change the same
 * entry.
 */
export const conditionsSchema = z
  .array(conditionSchema)
  .max(16)
  .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['type'] });

/** The generation of the spec that this status describes. */
export const observedGeneration = () =>
  z
    .number()
    .int()
    .min(0)
    .exactOptional()
    .describe(
      'The metadata.generation that the operator saw last. If the object has a newer one, status is out of date.',
    );
