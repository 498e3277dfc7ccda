import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { backoffSeconds, shouldAutoRetry } from '#worker/tasks/auto-retry.ts';

class Busy extends Error {}
class VeryBusy extends Busy {}
class Named extends Error {
  override readonly name = 'TimeoutError';
}

describe('the `autoretryFor` option of a TypeScript task', () => {
  test.each([
    ['the class', new Busy(), [Busy], true],
    ['a class derived from it', new VeryBusy(), [Busy], true],
    ['its name', new VeryBusy(), ['Busy'], true],
    ['the name that the error gives itself', new Named(), ['TimeoutError'], true],
    ['another class', new Busy(), [VeryBusy, 'Other', TypeError], false],
    ['Error, whatever is thrown', 'text', [Error], true],
    ['a class of JavaScript from another realm', runInNewContext('new TypeError("no")') as unknown, [TypeError], true],
    ['nothing', new Busy(), [], false],
  ])(
    'retries an error only if the error matches an entry (the option lists %s)',
    (_what, error, autoretryFor, isRetried) => {
      expect(shouldAutoRetry(error, { autoretryFor })).toBe(isRetried);
    },
  );

  test('is overridden by `dontAutoretryFor`', () => {
    const options = { autoretryFor: [Error], dontAutoretryFor: [Busy] };
    expect([new VeryBusy(), new Error()].map((error) => shouldAutoRetry(error, options))).toEqual([false, true]);
  });
});

describe('the `retryBackoff` option of a TypeScript task', () => {
  const waits = (options: object): readonly (number | undefined)[] =>
    [0, 1, 2, 3, 20, 5_000].map((retries) => backoffSeconds(options, { id: 'a', retries }));

  test('doubles the wait with each retry, up to the maximum', () => {
    expect(waits({ retryBackoff: true, retryJitter: false })).toEqual([1, 2, 4, 8, 600, 600]);
    expect(waits({ retryBackoff: 3, retryBackoffMax: 20, retryJitter: false })).toEqual([3, 6, 12, 20, 20, 20]);
    expect(waits({ retryBackoff: 0.1, retryJitter: false })[0]).toBe(1);
    expect(waits({})[0]).toBeUndefined();
  });

  test('with jitter spreads the waits over the whole interval, and gives the same task the same waits', () => {
    const jitter = (id: string): number => backoffSeconds({ retryBackoff: 100 }, { id, retries: 0 })!;
    const all = Array.from({ length: 500 }, (_, index) => jitter(`task-${index}`)).sort((a, b) => a - b);
    expect([all[0]! < 3, all[250]! > 35 && all[250]! < 65, all[499]! > 97 && all[499]! <= 100]).toEqual([
      true,
      true,
      true,
    ]);
    expect(jitter('task-7')).toBe(jitter('task-7'));
  });
});
