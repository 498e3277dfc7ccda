// The schemas of `status.conditions` and `status.observedGeneration`, which all of Arpeggio's resources share.
import { z } from 'zod';
import { plainText } from '../base/plain-text.ts';
import { truncateText } from '../base/truncate.ts';
import { timestamp } from './scalar-schemas.ts';

export const maxConditionMessageLength = 32_768;

const maxNameLength = 1024;
const maxListLength = 1000;

const optionalName = (description: string) => z.string().max(maxNameLength).exactOptional().describe(description);

/** `core/reports/why/status-causes.ts` lists the causes, with their fields. */
const causeSchema = z.strictObject({
  reason: z.string().max(maxNameLength).describe('The cause, as one CamelCase word.'),
  pod: optionalName('A pod.'),
  container: optionalName('A container of that pod.'),
  node: optionalName('A node.'),
  pool: optionalName('A WorkerPool.'),
  queue: optionalName('A queue.'),
  queues: z.array(z.string().max(maxNameLength)).max(maxListLength).exactOptional().describe('Several queues.'),
  task: optionalName('The name of a task.'),
  connection: optionalName('A connection Secret.'),
  template: optionalName('A WorkflowTemplate.'),
  kind: optionalName('The kind of any other object.'),
  name: optionalName('The name of any other object.'),
  detail: z
    .string()
    .max(maxConditionMessageLength)
    .exactOptional()
    .describe('The part of the message that is about this cause.'),
});

export type StatusCause = Readonly<z.output<typeof causeSchema>>;

/** Returns the field `causes` of a condition, within its limits. `kubectl describe` prints its texts unescaped. */
export function causesField(causes: readonly StatusCause[] = []): { readonly causes?: StatusCause[] } {
  const plain = (key: string, value: unknown): unknown => {
    if (typeof value !== 'string') return Array.isArray(value) ? value.slice(0, maxListLength) : value;
    return truncateText(plainText(value), key === 'detail' ? maxConditionMessageLength : maxNameLength);
  };
  return causes.length === 0 ? {} : { causes: JSON.parse(JSON.stringify(causes, plain)) as StatusCause[] };
}

/** A condition as the Kubernetes API conventions define it, with `causes` added. `reasons.ts` lists the reasons. */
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
  causes: z
    .array(causeSchema)
    .max(maxListLength)
    .exactOptional()
    .describe('The objects that the message names, for programs.'),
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
