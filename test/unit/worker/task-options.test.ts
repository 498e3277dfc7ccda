import { describe, expect, test, vi } from 'vitest';
import { Retry, task, type TaskOptions } from '../../../worker-image/tasks/task-api.ts';
import { unknownRetryOptions } from '#worker/tasks/retry.ts';

function send(): void {
  // It is never called.
}

describe('an invalid option of a TypeScript task', () => {
  test.each([
    [{ autoretryFor: TypeError }, 'autoretryFor is [Function: TypeError]; give a list'],
    [{ autoretryFor: [undefined] }, 'autoretryFor is [ undefined ]; give a list'],
    [{ dontAutoretryFor: 'Busy' }, "dontAutoretryFor is 'Busy'; give a list"],
    [{ retryBackoff: '10s' }, "retryBackoff is '10s'; give true, or the seconds before the first retry: 10"],
    [{ retryBackoffMax: -5 }, 'retryBackoffMax is -5; give seconds'],
    [{ retryJitter: 0.5 }, 'retryJitter is 0.5; give true or false'],
    [{ timeLimit: '1h30m' }, "timeLimit is '1h30m'; give seconds above 0: 5400, or leave it out for no limit"],
    [{ softTimeLimit: 0 }, 'softTimeLimit is 0; give seconds above 0'],
    [
      { timeLimit: 10, softTimeLimit: 20 },
      'softTimeLimit is 20, which is greater than timeLimit, 10; give a shorter one',
    ],
    [{ ownProcess: 'yes' }, "ownProcess is 'yes'; give true or false"],
    [{ ownProcess: true, inline: true }, 'inline and ownProcess are both true; give one of them'],
    [{ ignoreResult: 'yes' }, "ignoreResult is 'yes'; give true or false"],
    [{ priority: 10 }, 'priority is 10; give a whole number from 0 to 9, where 9 is the most urgent'],
  ])('is named in an error that says how to fix it: %o', (options, message) => {
    expect(() => task(options as TaskOptions, send)).toThrow(`options of the task send: ${message}`);
  });

  test.each<[object, string]>([
    [{ defaultRetryDelay: Infinity }, 'defaultRetryDelay is Infinity; give seconds, from 0 to 864000000'],
    [{ defaultRetryDelay: '2m' }, "defaultRetryDelay is '2m'; give seconds, from 0 to 864000000: 120"],
    [{ maxRetries: -1 }, 'maxRetries is -1; give a whole number from 0, or null for no limit'],
    [{ maxRetries: Number.NaN }, 'maxRetries is NaN; give a whole number'],
    [{ max_retries: 3 }, 'there is no option max_retries; write maxRetries'],
    [{ acksLate: true }, 'there is no option acksLate; the options are name, inline'],
  ])('causes only a warning if earlier versions accepted it: %o', (options, message) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
    task(options as TaskOptions, send);
    expect(warn.mock.calls).toEqual([[expect.stringContaining(`options of the task send: ${message}`)]]);
    warn.mockRestore();
  });

  test("is reported together with all other invalid options, and with the task's name", () => {
    const options = { name: 'mail.send', priority: 1.5, retryJitter: null } as unknown as TaskOptions;
    expect(() => task(options, send)).toThrow(
      /^options of the task mail.send: priority is 1.5; .*\. retryJitter is null;/,
    );
  });

  test('is explained with the correct order of arguments if `task()` gets only a function', () => {
    expect(() => task(send as never, undefined as never)).toThrow('task takes the options first, then the function');
  });
});

describe("a TypeScript task's call of `retry()`", () => {
  test.each([
    [{ countdown: Infinity }, 'countdown is Infinity; give seconds, at most 864000000. To give up, throw an error'],
    [{ countdown: Number.NaN }, 'countdown is NaN; give seconds'],
    [{ countdown: '5m' }, "countdown is '5m'; give seconds, at most 864000000: 300."],
    [{ countdown: new Date('2027-01-01') }, 'countdown is 2027-01-01T00:00:00.000Z; give seconds'],
    [{ maxRetries: 'some' }, "maxRetries is 'some'; give a whole number from 0, or null for no limit"],
  ])('rejects the invalid options %o', (options, message) => {
    expect(() => new Retry(options as object)).toThrow(`retry: ${message}`);
  });

  test('accepts a time in the past, and values that stand for the default', () => {
    for (const options of [undefined, {}, { countdown: -3 }, { countdown: undefined, maxRetries: null }]) {
      expect(() => new Retry(options as object)).not.toThrow();
    }
  });

  test('names the options that it does not know', () => {
    expect(unknownRetryOptions({ exc: new Error('no'), countdown: 1 } as object)).toBe(
      'retry ignores exc; its options are countdown, error, maxRetries',
    );
    expect(unknownRetryOptions(new Error('no') as object)).toContain('write retry({ error })');
    expect(unknownRetryOptions({ error: new Error('no') })).toBeUndefined();
  });
});
