// The schemas of `spec.throttle` and `status.throttled` of a TaskQueue.
import { z } from 'zod';
import { MAX_LONE_REFUSALS } from '#core/queues/traffic/throttle.ts';
import { positiveDuration, timestamp } from '../scalar-schemas.ts';
import { exceptionName } from '../workflow/retry.ts';

export const throttleSchema = z
  .strictObject({
    for: z
      .array(exceptionName())
      .min(1)
      .max(64)
      .exactOptional()
      .describe(
        'The exceptions that mean "too many requests", such as RateLimitError. Name the class or a base class; its ' +
          'module is not compared. A class named TooManyRequests always counts.',
      ),
    statusCodes: z
      .array(z.int().min(400).max(599))
      .min(1)
      .max(16)
      .exactOptional()
      .describe(
        'The HTTP status codes that mean "too many requests", in an exception of any class. The default is 429, ' +
          'unless throttle.for is set.',
      ),
    maxPause: positiveDuration()
      .exactOptional()
      .describe('The longest pause, whatever Retry-After asks for. The default is 5m.'),
    giveUpAfter: positiveDuration()
      .exactOptional()
      .describe(
        'If no call of a task has succeeded for this long since one was refused, its refused calls end with their ' +
          'error until one succeeds. The default is 1h.',
      ),
  })
  .describe(
    'Makes the queue find the rate that an API allows. A call that the API refuses returns to the queue without ' +
      "using a retry. All pods wait for the error's Retry-After, or back off, and then resume gradually. With " +
      `perKey, only that key waits. A call that is refused ${MAX_LONE_REFUSALS} more times while others succeed ` +
      'ends with its error. Write throttle: {} for HTTP status 429.',
  );

export const throttledSchema = z
  .strictObject({
    error: z.string().max(300).describe('The class of the latest error that caused a pause, with its HTTP status.'),
    since: timestamp().describe('When the first of the pauses began.'),
    pausedUntil: timestamp()
      .exactOptional()
      .describe('When the current pause ends. Absent while tasks start, and with spec.perKey.'),
  })
  .describe(
    'Present while spec.throttle slows the queue down, or one of its keys. That lasts for at least two minutes ' +
      'after a pause.',
  );
