import { describe, expect, test } from 'vitest';
import { encodeException } from '#core/celery/results/exception.ts';
import { encodeTrafficRules, parseTrafficRules, takesCanvases } from '#core/queues/traffic/traffic-rules.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { factsOf } from '#core/runs/workflow/state/failure.ts';
import { nullText } from '#core/base/json-text.ts';
import { statusCountsOf } from '#operator/controllers/task-queue/queue-status-counts.ts';
import { loadsOf } from '#operator/controllers/worker-pool/queue-loads.ts';
import { httpFactsOf } from '#worker/tasks/errors/http-error.ts';
import { toRaisedError } from '#worker/tasks/errors/to-celery-exception.ts';
import { TooManyRequests } from '#worker/tasks/too-many-requests.ts';
import { pool, queue } from '../../support/fixtures/why-objects.ts';

const throttled = { error: 'RateLimitError (HTTP 429)', sinceMs: 0 };
const readingOf = (stored: object) => ({
  waiting: new Map([['gpu', 500]]),
  held: new Map([['gpu', 9_000]]),
  taken: [],
  leases: [],
  rules: new Map([['gpu', { text: '0 0 0 1 2', nextInMs: 0, ...stored }]]),
});

test.each([
  ['has not been refused', {}, 9_500],
  ['is paced', { throttled }, 1],
  ['pauses briefly', { throttled, nextInMs: 2_000 }, 1],
  ['pauses for minutes', { throttled, nextInMs: 120_000 }, 0],
])("a pool's demand from the waiting tasks of a queue with throttle that %s", (_case, stored, demand) => {
  const sources = { reading: readingOf(stored), poolKeyOf: () => undefined, tasksPerSlotOf: () => 1 };
  const { waiting = 0, held = 0 } = loadsOf(new Set(['gpu']), sources).get('gpu') ?? {};
  expect(waiting + held).toBe(demand);
});

test.each([
  [{}, /TaskQueue gpu has been throttled by RateLimitError \(HTTP 429\) since 1970.*pauses until 1970-01-01T00:01:00Z/],
  [{ perKey: { key: 'task' } }, /at least one key of TaskQueue gpu has been throttled by RateLimitError/],
])('status and `why` name the error that throttles a queue with %j', (spec, sentence) => {
  const reading = readingOf({ throttled: { ...throttled, pausedUntilMs: 60_000 } });
  const status = statusCountsOf(queue('gpu', {}, spec), 'gpu', { reading, elsewhere: 0, flow: {}, nowMs: 0 });
  const why = whyQueue(queue('gpu', status, spec), { pools: [pool('big', { replicas: 0 })] });
  expect(why).toMatchObject({ cause: 'Throttled', sentence: expect.stringMatching(sentence) as string });
});

test.each([{}, { weight: 3, maxInFlight: 5 }, { perKey: { key: 'task' }, paused: true }])(
  'throttle leaves the stored rules %j as workers of the last release read them',
  (spec) => {
    const text = encodeTrafficRules(trafficRulesOf({ ...spec, throttle: {} }) ?? {});
    expect(parseTrafficRules(text)).toEqual(parseTrafficRules(encodeTrafficRules(trafficRulesOf(spec) ?? {})));
    expect(takesCanvases(text)).toBe(false);
  },
);

describe('the TypeScript worker', () => {
  const withHeaders = (headers: Record<string, string>) => ({ status: 429, headers: new Headers(headers) });
  const failingGetter = Object.defineProperty({}, 'response', { get: () => JSON.parse('') as unknown });

  test.each([
    ['seconds', withHeaders({ 'Retry-After': '1.5' }), 429, 1_500],
    ['milliseconds before seconds', withHeaders({ 'Retry-After': '1', 'Retry-After-Ms': '20' }), 429, 20],
    ['a past date', withHeaders({ 'Retry-After': 'Sun, 06 Nov 1994 08:49:37 GMT' }), 429, 0],
    ['no wait in other text', withHeaders({ 'Retry-After': 'soon' }), 429, undefined],
    ['a response with plain headers', { response: { status: 503, headers: { 'retry-after': '2' } } }, 503, 2_000],
    ['the wait of a cause', new Error('failed', { cause: withHeaders({ 'Retry-After': '3' }) }), undefined, 3_000],
    ['a finite wait', new TooManyRequests('', { retryAfter: Infinity }), undefined, 2 ** 40],
    ['nothing if a getter throws', failingGetter, undefined, undefined],
  ])('reads from an error %s', (_case, error, status, retryAfterMs) => {
    expect(httpFactsOf(error)).toEqual({ status, retryAfterMs });
  });

  test("stores Retry-After with a failure, for the step's retry", () => {
    const { exception } = toRaisedError(new TooManyRequests('busy', { retryAfter: 4 }), 'tasks');
    expect(factsOf({ exc: encodeException(exception), traceback: nullText }).retryAfterMs).toBe(4_000);
  });
});
