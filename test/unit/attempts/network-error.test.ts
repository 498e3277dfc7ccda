import { expect, test } from 'vitest';
import { trackWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import { isNetworkError } from '#core/tasks/attempts/network-error.ts';
import { exceptionRepr } from '#core/celery/results/exception.ts';
import { networkErrorKind, outcomesOf } from '#core/pools/releases/task-outcome.ts';
import { toRaisedError } from '../../../worker-image/tasks/errors/to-celery-exception.ts';

test.for([
  ["Error('connect ECONNREFUSED 10.0.0.1:5432')", true],
  ["Error('getaddrinfo EAI_AGAIN db')", true],
  ["TypeError('fetch failed')", true],
  ["URLError(OSError(113, 'No route to host'))", true],
  ["gaierror(-2, 'Name or service not known')", true],
  ["OSError(101, 'Network is unreachable')", true],
  ['ReadTimeout()', true],
  ["OperationalError('server closed the connection unexpectedly')", true],
  ["ConnectionClosedError('no answer from the bucket')", true],
  ["RemoteDisconnected('no answer')", true],
  ["ProtocolError('Server disconnected')", true],
  ['IncompleteRead(2 bytes read)', true],
  ["Error('timeout of 500ms exceeded')", true],
  ["Error('timeout expired')", true],
  ["<HTTPError 502: 'Bad Gateway'>", true],
  ["Error('the rates answered with status code 503')", true],
  ["Error('the rates answered with status code 500')", false],
  ["KeyError('order 503')", false],
  ['Traceback:\n  File "rates.py", line 3, in load\n    limit = Timeout(totl=1)\nTypeError: totl', false],
  ['Traceback:\n  File "rates.py", line 3, in load\n    read()\nTimeoutError: rates', true],
  ["OperationalError('no such column: total')", false],
  ["ConnectorSettingsError('region is missing')", false],
  ["KeyError('timeout')", false],
  ["Error('ENOENT: no such file or directory')", false],
] as const)('whether %s is an error of the network: %s', ([error, expected]) => {
  expect(isNetworkError(error)).toBe(expected);
});

test('an error of a TypeScript task is one of the network if its cause is', () => {
  const thrown = new Error('the rates could not be loaded', { cause: new Error('read ECONNRESET') });
  expect(isNetworkError(exceptionRepr(toRaisedError(thrown, 'tasks').exception))).toBe(true);
});

test('an error of a Celery task is one of the network if its traceback has such a cause', () => {
  const event = {
    attempt: 'Raised',
    id: 'a',
    task: 'rates',
    queue: 'q',
    worker: 'w',
    retries: 0,
    beganAtMs: 1,
  } as const;
  const traceback =
    'ConnectionRefusedError: [Errno 111] Connection refused\n\n' +
    'The above exception was the direct cause of the following exception:\n\nshop.RatesError: EUR';
  const notes = [{ ...event, error: "RatesError('EUR')" }];
  const batch = {
    atMs: 2,
    worker: 'w',
    namespace: 'shop',
    podUid: 'u',
    startedAtMs: 1,
    serial: 1,
    notes,
    tracebacks: { a: traceback },
  };
  const cluster = { podNamed: () => undefined, taskQueueOf: String, estimateWaitMs: () => undefined };
  const { ended } = trackWorker(undefined, [batch], { cluster, nowMs: 2 });
  expect(outcomesOf('rates', ended, 2)).toMatchObject([{ errorType: 'RatesError', errorKind: networkErrorKind }]);
});
