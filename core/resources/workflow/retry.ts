// The schemas of the `retry` policy of a task: how often it is retried, with what backoff, and after which errors.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { objectName, positiveDuration, limitedDuration } from '../scalar-schemas.ts';

export const exceptionName = (): z.ZodString =>
  z
    .string('must be text')
    .max(255, 'is longer than 255 characters')
    .regex(/^[A-Za-z_][A-Za-z0-9_.]*$/, 'is not a valid exception name: only letters, digits, _ and . are allowed');

/**
 * The policy of a task in a Workflow. The schema has no `default`, because `retryDefaults` are never written into a
 * stored spec.
 */
export const retrySchema = z.strictObject(
  {
    maxRetries: z
      .int('must be an integer')
      .min(0, 'must be 0 or more')
      .max(1000, 'must be at most 1000')
      .exactOptional()
      .describe(
        'The number of attempts after the first one. The default is 3. Attempts that were lost with their worker are counted separately.',
      ),
    backoff: limitedDuration()
      .exactOptional()
      .describe('The wait before the first retry. It doubles for each further retry. The default is 1s.'),
    maxBackoff: positiveDuration()
      .exactOptional()
      .describe(
        "The longest wait between two attempts. It also limits the wait for an error's Retry-After. The default is 10m.",
      ),
    jitter: z
      .boolean('must be true or false')
      .exactOptional()
      .describe('Whether each wait is shortened at random by up to half, to spread out retries. The default is true.'),
    // Not named `on`, because YAML 1.1, which kubectl reads, parses that word as true.
    for: z
      .array(exceptionName(), 'must be a list of names')
      .min(1, 'is empty; leave it out to retry after every exception')
      .max(64, 'has more than 64 entries')
      .exactOptional()
      .describe(
        'The exceptions that cause a retry. Name the class or a base class, with or without its module: ' +
          'Timeout or requests.exceptions.Timeout. The default is every exception.',
      ),
    when: z
      .string('must be text')
      .min(1, 'is empty; give an expression or leave it out')
      .max(limits.conditionCharacters, `is longer than ${limits.conditionCharacters} characters`)
      .exactOptional()
      .describe(
        'A condition in CEL, such as error.message.contains("503"). If it is false, the task is not retried. ' +
          'Its variables are error.type, error.module, error.message and `attempt` (0 for the first). It is ' +
          'evaluated after retry.for.',
      ),
    escalateTo: objectName()
      .exactOptional()
      .describe(
        'The TaskQueue for retries, such as one whose workers have more memory. It must be in this namespace. ' +
          'A task that killed its worker is sent to this queue immediately.',
      ),
    onLost: z
      .enum(['Retry', 'Fail'], 'must be Retry or Fail')
      .exactOptional()
      .describe(
        'What happens if the task is lost with its worker. Retry, the default, runs it again up to 3 times. Use Fail for a task that must not run twice.',
      ),
  },
  'must be an object',
);

/**
 * The default policy of a TaskQueue, for tasks that have none. The omitted fields make sense only for a specific task.
 */
export const queueRetrySchema = retrySchema.omit({ when: true, escalateTo: true, onLost: true });

/**
 * The policy as a client sends it. `escalateTo` is a queue's name in the broker, which need not be a valid object name.
 */
export const sentRetrySchema = retrySchema.extend({
  escalateTo: z.string('must be text').min(1, 'is empty; give the name of a queue').exactOptional(),
});

export type RetryPolicy = z.output<typeof retrySchema>;
