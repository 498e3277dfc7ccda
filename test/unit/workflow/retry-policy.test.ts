import { describe, expect, test } from 'vitest';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import type { RetryPolicy } from '#core/runs/canvas/element.ts';
import { celeryException, encodeException } from '#core/celery/results/exception.ts';
import { describePoison } from '#core/celery/poison.ts';
import { engineFailure, type Failure } from '#core/runs/workflow/state/failure.ts';
import { escalatesAfterDeath, shouldRetry } from '#core/runs/workflow/decide/retry-policy.ts';

function raised(type: string, module = 'builtins', bases: readonly string[] = [], message = 'no'): Failure {
  const messageText = JSON.stringify([message]) as JsonText;
  return { exc: encodeException({ type, module, messageText, bases }), traceback: 'null' as JsonText };
}

const requests = 'requests.exceptions';
const first = { attempt: 0, retries: 0 };

describe("a Workflow task's `retry.for` matches an exception class and all its subclasses", () => {
  test.each<{ names: readonly string[]; failure: Failure; expected: boolean }>([
    { names: ['Timeout'], failure: raised('Timeout', requests), expected: true },
    { names: ['asyncio.TimeoutError'], failure: raised('TimeoutError'), expected: true },
    { names: ['asyncio.TimeoutError'], failure: raised('TimeoutError', 'redis.exceptions'), expected: false },
    { names: ['socket.timeout'], failure: raised('timeout', 'socket'), expected: true },
    { names: ['Transient'], failure: raised('Throttled', 'shop.api', ['shop.errors.Transient']), expected: true },
    {
      names: ['shop.errors.Transient'],
      failure: raised('Slow', 'shop.api', ['shop.errors.Transient']),
      expected: true,
    },
    { names: ['other.Transient'], failure: raised('Slow', 'shop.api', ['shop.errors.Transient']), expected: false },
    { names: ['Timeout'], failure: raised('ReadTimeout', requests), expected: true },
    { names: [`${requests}.ConnectionError`], failure: raised('ConnectTimeout', requests), expected: true },
    { names: ['OSError'], failure: raised('ConnectTimeout', requests), expected: true },
    { names: ['ReadTimeout'], failure: raised('Timeout', requests), expected: false },
    { names: ['builtins.ConnectionError'], failure: raised('ConnectionError', requests), expected: false },
    { names: ['ConnectionError'], failure: raised('BrokenPipeError'), expected: true },
    { names: ['LookupError', 'ArithmeticError'], failure: raised('ZeroDivisionError'), expected: true },
    { names: ['IOError'], failure: raised('FileNotFoundError'), expected: true },
    { names: ['ValueError'], failure: raised('JSONDecodeError', 'json.decoder'), expected: true },
    { names: ['subprocess.SubprocessError'], failure: raised('TimeoutExpired', 'subprocess'), expected: true },
    { names: ['LookupError'], failure: raised('ValueError'), expected: false },
    // Celery stores what is derived in a module of its own by the one name.
    { names: ['ShopError'], failure: raised('PaymentError', 'shop'), expected: false },
    { names: ['DoesNotExist'], failure: raised('Order.DoesNotExist', 'shop.models'), expected: true },
    { names: ['ShopError'], failure: raised('PaymentError', 'tasks', ['ShopError', 'Error']), expected: true },
    { names: ['tasks.ShopError'], failure: raised('PaymentError', 'tasks', ['ShopError', 'Error']), expected: true },
    { names: ['Exception'], failure: raised('PaymentError', 'shop'), expected: true },
    { names: ['BaseException'], failure: raised('SystemExit'), expected: true },
    { names: ['Exception'], failure: engineFailure('WaitLimitExceeded', 'no'), expected: true },
    { names: ['Exception'], failure: engineFailure('ResultTooLarge', 'no'), expected: false },
    { names: ['ResultTooLarge'], failure: engineFailure('ResultTooLarge', 'no'), expected: true },
    { names: ['constructor'], failure: raised('toString', 'constructor'), expected: false },
  ])('when $names is compared with $failure.exc', ({ names, failure, expected }) => {
    expect(shouldRetry({ for: names }, failure, first)).toEqual({ ok: true, value: expected });
  });
});

test.each(['ValueNotStored', 'ValueUnavailable'] as const)(
  'a task that failed with %s is retried, because the object store may be available again by then',
  (type) => {
    const failure = { exc: encodeException(celeryException(type, 'the store is away')), traceback: nullText };
    expect(shouldRetry({}, failure, first)).toEqual({ ok: true, value: true });
    expect(shouldRetry({ for: ['Timeout'] }, failure, first)).toEqual({ ok: true, value: false });
  },
);

test('a task that killed its worker is retried only if `retry.escalateTo` names a queue to retry it in', () => {
  const failure = {
    exc: encodeException(celeryException('PoisonMessage', describePoison({ deaths: 1, isTriedElsewhere: true }))),
    traceback: nullText,
  };
  const retry = { maxRetries: 1, backoffMs: 0, maxBackoffMs: 0, jitter: false, onLost: 'Retry' } as const;
  const escalating = { ...retry, escalateTo: 'large' };
  const second = { attempt: 1, retries: 1 };
  const isAgain = (policy: RetryPolicy, tries: typeof first): unknown => shouldRetry(policy, failure, tries);
  expect([isAgain(retry, first), isAgain(escalating, first), isAgain(escalating, second)]).toEqual([
    { ok: true, value: false },
    { ok: true, value: true },
    { ok: true, value: false },
  ]);
  expect([
    escalatesAfterDeath(retry, first),
    escalatesAfterDeath(escalating, first),
    escalatesAfterDeath(escalating, { attempt: 1, retries: 0 }),
    escalatesAfterDeath(escalating, second),
    escalatesAfterDeath({ ...escalating, maxRetries: 0 }, first),
    escalatesAfterDeath({ ...escalating, for: ['Timeout'] }, first),
  ]).toEqual([false, true, true, false, false, false]);
});

describe('the `retry.when` condition of a Workflow task', () => {
  const failure = raised('HttpError', 'tasks', [], '503 Service Unavailable');
  test.each([
    { when: 'error.message.startsWith("503")', attempt: 0, expected: true },
    { when: 'error.type == "HttpError" && error.module == "tasks" && attempt < 2', attempt: 1, expected: true },
    { when: 'attempt < 2', attempt: 2, expected: false },
    { when: 'error.type in ["A", "B"]', attempt: 0, expected: false },
  ])('decides from the error whether to retry: $when after attempt $attempt', ({ when, attempt, expected }) => {
    expect(shouldRetry({ when }, failure, { attempt, retries: attempt })).toEqual({ ok: true, value: expected });
    expect(shouldRetry({ when, for: ['OSError'] }, failure, { attempt, retries: attempt })).toEqual({
      ok: true,
      value: false,
    });
  });

  test('reports why it cannot be evaluated', () => {
    expect(shouldRetry({ when: 'int(error.message) > 500' }, failure, first)).toMatchObject({
      ok: false,
      error: expect.stringContaining('the condition cannot be evaluated') as string,
    });
  });
});
