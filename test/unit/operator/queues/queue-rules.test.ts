import { expect, test } from 'vitest';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { changedRules, storeRules } from '#operator/controllers/task-queue/queue-rules.ts';
import { fakeReflectorsOf } from '../../../support/fixtures/fake-reflectors.ts';

const queue = (name: string, spec: object = {}): TaskQueue =>
  ({ metadata: { name, namespace: 'n' }, spec: { connection: 'arpeggio', ...spec } }) as unknown as TaskQueue;
const stored = (rules: Record<string, string>) => ({
  rules: new Map(Object.entries(rules).map(([name, text]) => [name, { text, nextInMs: 0 }])),
});

test.each([
  ['none wanted, none there', queue('a'), {}, {}],
  ['wanted and missing', queue('a', { maxInFlight: 2 }), {}, { a: { maxInFlight: 2 } }],
  ['wanted and there', queue('a', { maxInFlight: 2 }), { a: '0 2 0' }, {}],
  ['another one is there', queue('a', { paused: true }), { a: '0 2 0' }, { a: { isPaused: true } }],
  [
    'failures are to be kept',
    queue('a', { deadLetters: { keepFailed: true, maxKept: 5 } }),
    {},
    { a: { keptFailures: 5 } },
  ],
  ['limits alone keep no failures', queue('a', { deadLetters: { maxKept: 5 } }), {}, {}],
  ['no longer wanted', queue('a'), { a: '0 2 0' }, { a: undefined }],
  ['that of a deleted TaskQueue', queue('a'), { gone: '1 0 0', b: '1 0 0' }, { gone: undefined }],
])(
  "a TaskQueue's settings, such as `maxInFlight` and `paused`, are written to the broker only if they differ from the stored ones: %s",
  (_what, own, there, changes) => {
    expect(changedRules(own, stored(there), (name) => ['a', 'b'].includes(name))).toEqual(
      new Map(Object.entries(changes)),
    );
  },
);

test("namespaces that share a broker do not remove each other's stored queue settings, such as `maxInFlight`", async () => {
  const of = (namespace: string, name: string, spec: object = {}, day = 1): TaskQueue => {
    const metadata = { name, namespace, creationTimestamp: `2026-01-0${day}T00:00:00Z` };
    return { ...queue(name, spec), metadata } as unknown as TaskQueue;
  };
  const all = [
    of('one', 'mail', { maxInFlight: 2 }),
    of('two', 'other', {}, 2),
    of('two', 'mail', { paused: true }, 2),
  ];
  const written: unknown[] = [];
  const setRules = (rules: ReadonlyMap<string, unknown>): Promise<void> => {
    written.push(...rules);
    return Promise.resolve();
  };
  const connection = { rulesLocation: 'r', broker: { records: { setRules } } };
  const deps = {
    connections: { get: () => ({ state: 'Ready', connection }) },
    depths: { get: () => stored({ mail: '0 2 0' }) },
    reflectors: fakeReflectorsOf(all),
    config: { sharedConnections: [['one', 'two']] },
  } as unknown as Parameters<typeof storeRules>[1];
  for (const each of all) expect(await storeRules(each, deps)).toBeUndefined();
  expect(written).toEqual([]);
});
