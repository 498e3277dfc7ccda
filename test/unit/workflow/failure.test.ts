import { describe, expect, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import {
  decodeFailure,
  encodeFailure,
  engineFailure,
  isEngineFailure,
  readError,
} from '#core/runs/workflow/state/failure.ts';

const long = 'x'.repeat(20_000);
const ofWorker = {
  exc: stringifyJson({ exc_type: 'TooMuch', exc_message: [long], exc_module: 'shop.orders' }),
  traceback: stringifyJson(long),
};

describe('when a run stores a failure', () => {
  test('an exception of 20,000 characters is truncated, but keeps its class, its module and the beginning of its message', () => {
    const kept = decodeFailure(encodeFailure(ofWorker));
    expect(readError(kept.exc)).toEqual({ type: 'TooMuch', module: 'shop.orders', message: 'x'.repeat(256) });
    expect(kept.traceback.length).toBeLessThan(10_000);
  });

  test('a truncated exception still shows whether it came from a worker or from the operator', () => {
    expect(isEngineFailure(decodeFailure(encodeFailure(ofWorker)))).toBe(false);
    expect(isEngineFailure(decodeFailure(encodeFailure(engineFailure('NotAList', long))))).toBe(true);
  });
});
