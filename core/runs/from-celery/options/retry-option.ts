// Parses `arpeggio_retry`, the signature option with which a Celery client sets a Workflow's retry policy for a task,
// and converts a policy back to the form of a spec.
import { defined } from '#core/base/defined.ts';
import type { RetryPolicy } from '#core/runs/canvas/element.ts';
import { retryOf } from '#core/runs/canvas/normalise.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { retryDefaults } from '#core/resources/workflow/retry-defaults.ts';
import { retrySchema, sentRetrySchema, type RetryPolicy as WrittenRetry } from '#core/resources/workflow/retry.ts';
import { unknownField } from '#core/resources/validation/spec-walk.ts';
import { numberOf, secondsToDuration } from './celery-time.ts';
import type { Fields } from '../wire-signature.ts';

/** The option's name. Celery's own `retry` option is about publishing the message. */
export const retryOption = 'arpeggio_retry';

const durationFields: ReadonlySet<string> = new Set(['backoff', 'maxBackoff']);

/**
 * Accepts the fields of a Workflow's `retry`, where a duration may also be a number of seconds. The error names the
 * field.
 */
export function readRetry(value: unknown): Result<RetryPolicy, string> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return fail('give an object such as { maxRetries: 3 }');
  const fields = Object.entries(defined(value as Fields)).map(withDuration);
  const known = Object.keys(retrySchema.shape);
  const [unknown] = fields.find(([name]) => !known.includes(name)) ?? [];
  if (unknown !== undefined) return fail(`${unknown.slice(0, 64)}: ${unknownField(unknown, known)}`);
  const parsed = sentRetrySchema.safeParse(Object.fromEntries(fields));
  if (parsed.success) return ok(retryOf(parsed.data));
  return fail(
    parsed.error.issues
      .slice(0, 1)
      .map(({ path, message }) => `${path.join('.')} ${message}`)
      .join(),
  );
}

function withDuration([name, value]: readonly [string, unknown]): readonly [string, unknown] {
  const seconds = durationFields.has(name) ? numberOf(value) : undefined;
  return [name, seconds !== undefined && seconds >= 0 ? secondsToDuration(seconds) : value];
}

/** Converts a policy to the `retry` of a spec, omitting defaults except for the number of retries. */
export function retryToSpec({
  backoffMs,
  maxBackoffMs,
  jitter,
  onLost,
  for: names,
  ...others
}: RetryPolicy): WrittenRetry {
  return {
    ...others,
    ...defined({
      backoff: backoffMs === retryDefaults.backoffMs ? undefined : secondsToDuration(backoffMs / 1_000),
      maxBackoff: maxBackoffMs === retryDefaults.maxBackoffMs ? undefined : secondsToDuration(maxBackoffMs / 1_000),
      jitter: jitter === retryDefaults.jitter ? undefined : jitter,
      for: names && [...names],
      onLost: onLost === retryDefaults.onLost ? undefined : onLost,
    }),
  };
}
