import { describe, expect, test, vi } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { binaryHeader, encodeBinaryValue } from '#core/celery/values/binary-value.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { celeryException } from '#core/celery/results/exception.ts';
import { valuesAboveHeader } from '#core/celery/values/large-value.ts';
import { mergedHeader, MAX_MERGED_RESULT_BYTES, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { keyHeader, onLostHeader } from '#core/celery/task-message.ts';
import type { EndOutcome } from '#core/tasks/execution/outcome.ts';
import { settle } from '#core/tasks/execution/settle.ts';
import type { Consumer } from '#io/brokers/broker.ts';
import type { PrimaryEnd } from '#io/brokers/keyed-queues/key-queues.ts';
import { MemoryValueStore } from '#io/values/memory/memory-value-store.ts';
import { DelayBuffer, delayedLimits } from '../../../worker-image/runtime/intake/delay-buffer.ts';
import { LargeValues } from '../../../worker-image/runtime/large-values.ts';
import { triageMessage } from '../../../worker-image/runtime/intake/triage-message.ts';
import { reportPrimaryEnd } from '../../../worker-image/runtime/report-primary.ts';
import type { WorkerPorts } from '../../../worker-image/runtime/worker-ports.ts';
import { ManualClock } from '../../support/fixtures/manual-clock.ts';

const json = (value: unknown): JsonText => JSON.stringify(value) as JsonText;
const context = { nowMs: 0, newId: () => 'new', arityOf: () => undefined, origin: 'here' };
const boom = { exception: { type: 'Boom', messageText: json([1]), module: 'app' }, traceback: 'there' };

function portsOf(endPrimary: Consumer['endPrimary']) {
  const clock = new ManualClock();
  const warn = vi.fn<() => void>();
  const ports = { consumer: { endPrimary }, log: { warn, info: () => undefined }, after: clock.after.bind(clock) };
  return { clock, warn, ports: ports as unknown as WorkerPorts };
}

/** What a worker that knows no task makes of a message with these headers. */
function received(id: string, headers: Readonly<Record<string, unknown>>) {
  const named = new Map(Object.entries(headers).map(([name, value]) => [name, json(value)]));
  const draft = { id, task: 'work', argsText: json([]), kwargsText: json({}), queue: 'q', deliveryTag: id };
  const text = encodeTaskMessage({ ...draft, headers: named });
  const made = triageMessage({ queue: 'q', text }, { tasks: new Map(), isRevoked: () => false, nowMs: 0 });
  if (made.todo !== 'End') throw new Error(made.todo);
  return made;
}

function survivor(outcome: EndOutcome, headers: Readonly<Record<string, unknown>> = {}) {
  const { message } = received('first', { [uniqueHeader]: 'abc q', ...headers });
  return { message, outcome, ended: settle(message, outcome, context).ended };
}

async function reportOf(...given: Parameters<typeof survivor>): Promise<string | undefined> {
  const ends: PrimaryEnd[] = [];
  const { ports } = portsOf((end) => Promise.resolve(void ends.push(end)));
  await reportPrimaryEnd(survivor(...given), ports);
  return ends[0] && `${ends[0].isUnshared === true ? 'Unshared ' : ''}${ends[0].outcome?.() ?? 'Gone'}`;
}

describe('when `unique` merges equal calls, the one call that runs', () => {
  const retried = { kind: 'Retried', afterSeconds: 1, isBare: false, ...boom } as const;

  test.each<[string, EndOutcome]>([
    ['Boom', { kind: 'Failed', ...boom }],
    ['Boom', { ...retried, maxRetries: 0 }],
    ['TimeLimitExceeded', { kind: 'TimedOut', hardSeconds: 1 }],
    ['WorkerLostError', { kind: 'Lost', message: 'gone' }],
    ['PoisonMessage', { kind: 'Poisonous', deaths: 3, isTriedElsewhere: false }],
  ])(
    'passes its %s failure on to the duplicate calls, which fail without being dead-lettered themselves',
    async (type, outcome) => {
      const merged = received('second', { [mergedHeader]: await reportOf(outcome) });
      const { ended, deadLetter } = settle(merged.message, merged.outcome as EndOutcome, context);
      const { resultText, traceback } = survivor(outcome).ended!;
      expect(merged).toMatchObject({ mergedInto: 'first', outcome: { exception: { type } } });
      expect([ended, deadLetter]).toMatchObject([
        { id: 'second', status: 'FAILURE', resultText, traceback },
        undefined,
      ]);
    },
  );

  test.each<[string, EndOutcome]>([
    ['is terminated', { kind: 'Revoked', reason: 'terminated' }],
    ['is unknown', { kind: 'NotRegistered' }],
    ['has lost its arguments', { ...boom, kind: 'Failed', exception: celeryException('ValueUnavailable') }],
  ])('passes no outcome to its duplicates if it %s', async (_name, outcome) => {
    expect(await reportOf(outcome)).toBe('Gone');
  });

  test.each<[string, EndOutcome]>([
    ['that task is being retried on other workers', { kind: 'Poisonous', deaths: 1, isTriedElsewhere: true }],
    ['the result was not stored', { ...boom, kind: 'Failed', exception: celeryException('ValueNotStored') }],
    ['the result is larger than 8 MiB', { kind: 'Succeeded', resultText: json('x'.repeat(MAX_MERGED_RESULT_BYTES)) }],
  ])('gives its duplicates a failure instead of its outcome if %s', async (reason, outcome) => {
    const [, text] = (await reportOf(outcome))?.split('Unshared ') ?? [];
    const messageText: unknown = expect.stringContaining(`the task first, whose outcome cannot be shared: ${reason}.`);
    expect(received('second', { [mergedHeader]: text }).outcome).toMatchObject({ exception: { messageText } });
  });

  test('reports nothing to its duplicates when it is only going to be retried', async () => {
    expect(await reportOf({ ...retried, maxRetries: 1 })).toBeUndefined();
  });

  test.each([
    ['refuses', () => Promise.reject(new Error('no'))],
    ['never answers', () => new Promise<void>(() => undefined)],
  ])(
    'still finishes, with a warning, if the broker %s the request that passes its outcome to the duplicate calls',
    async (_name, endPrimary) => {
      const { clock, warn, ports } = portsOf(endPrimary);
      const reported = reportPrimaryEnd(survivor({ kind: 'Failed', ...boom }), ports);
      await clock.pause(0);
      await clock.advance(10_000);
      await reported;
      expect(warn).toHaveBeenCalledOnce();
    },
  );

  test('keeps trying to report its outcome to its duplicates while Redis refuses writes for a minute, and then succeeds', async () => {
    let ends: PrimaryEnd[] | undefined = undefined;
    const refusal = new Error('NOREPLICAS Not enough good replicas to write.');
    const { clock, ports } = portsOf((end) => (ends ? Promise.resolve(void ends.push(end)) : Promise.reject(refusal)));
    const reported = reportPrimaryEnd(survivor({ kind: 'Failed', ...boom }), ports);
    await clock.pause(0);
    await clock.advance(60_000);
    ends = [];
    await clock.advance(2_000);
    await reported;
    expect(ends).toHaveLength(1);
  });
});

describe('a duplicate call that `unique` has merged into another call', () => {
  const stepOf = (run: string, more: object) => ({ [keyHeader]: `${run}/step`, ...more });
  const tensors = [{ dtype: 'I16' as const, shape: [2], data: new Uint8Array([1, 0, 2, 0]) }];
  const content = encodeBinaryValue({ valueText: json({ $tensor: '0' }), key: '$tensor', tensors });
  const large = { [valuesAboveHeader]: 2 };
  const inBinary = { [binaryHeader]: { isList: false } };

  test.each([
    ['large', large, undefined, Buffer.from('[1,2]')],
    ['binary', inBinary, { content, items: 2 }, Buffer.from(content)],
  ])(
    "receives the other call's %s result, either inline or copied into its own run's folder in the object store",
    async (_name, headers, binary, stored) => {
      const store = new MemoryValueStore();
      const values = new LargeValues({ ...portsOf(() => Promise.resolve()).ports, nowMs: () => 0, values: store });
      const returned = { kind: 'Succeeded', resultText: json([1, 2]), ...(binary && { binary }) } as const;
      const report = await reportOf(await values.store(received('first', stepOf('one', headers)).message, returned));
      const adopted = (own: object) => {
        const { message, outcome } = received('second', { [mergedHeader]: report, ...own });
        return values.adopt(message, outcome as typeof returned);
      };
      expect(await adopted({})).toEqual({ kind: 'Succeeded', resultText: '[1,2]' });
      const [, digest = ''] =
        /\/other\/([0-9a-f]{64})/.exec(JSON.stringify(await adopted(stepOf('other', headers)))) ?? [];
      expect(await store.get({ run: 'other', digest })).toEqual(stored);
    },
  );

  test('receives numbers such as NaN, 1.0 and very large integers exactly as the other call returned them', () => {
    const report = '{"into": "first", "status": "SUCCESS", "result": [9007199254740993, NaN, 1.0]}';
    const { outcome } = received('second', {
      [mergedHeader]: report,
      [onLostHeader]: 'Fail',
      arpeggio_deliveries: [0, 1],
    });
    expect(outcome).toEqual({ kind: 'Succeeded', resultText: '[9007199254740993, NaN, 1.0]' });
  });

  test.each(['{"into": "first", "status": "SUCCESS", "encoded": {}}', 'no JSON'])(
    'fails if the shared outcome is the invalid text %s',
    (report) => {
      const { outcome } = received('second', { [mergedHeader]: report });
      expect(outcome).toMatchObject({
        kind: 'Failed',
        exception: { type: 'OutcomeNotShared', bases: ['EncodeError'] },
      });
    },
  );
});

test('tasks that wait in a worker for their rate limit are started round-robin across their `perKey` keys', () => {
  const delayed = new DelayBuffer(delayedLimits, new ManualClock());
  const hold = (ids: string): void => {
    for (const id of ids.split(' ')) {
      const delivery = { tag: id, queue: 'q', text: '', line: id.slice(0, 1) };
      delayed.hold({ id, delivery, dueMs: 0, limitedTask: 'work' }, () => undefined);
    }
  };
  const next = (): string | undefined => delayed.takeLimited('work', 0, 1)[0]?.tag;
  hold('a1 a2 a3 b1 b2 b3');
  expect(next()).toBe('a1');
  hold('q1');
  expect([next(), next(), next(), next()]).toEqual(['b1', 'a2', 'q1', 'b2']);
});
