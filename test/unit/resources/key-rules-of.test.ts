import { expect, test } from 'vitest';
import { perKeySchema } from '#core/resources/task-queue/key-fields.ts';
import { keyRulesOf, type KeyedSpec } from '#core/resources/task-queue/key-rules-of.ts';
import { encodeKeyRules } from '#core/queues/traffic/key-rules.ts';

const storedText = (spec: KeyedSpec) => {
  const rules = keyRulesOf(spec);
  return rules && encodeKeyRules(rules);
};

test("a TaskQueue's `perKey` and `unique` settings keep the storage format of version 0.4.0 unless they use options that were added later", () => {
  const perKey = { key: 'kwargs.tenant', maxInFlight: 1 };
  const entry = { task: 'a', key: 'args[0]', keep: 'Last', debounce: '1s' } as const;
  const released =
    '1 0 201326592 {"key":["kwargs","tenant"],"unique":{"a":{"key":["args",0],"keepsLast":true,"debounceMs":1000,"maxDelayMs":10000}}}';
  expect(storedText({ perKey, unique: [entry] })).toBe(released);
  const turnedOff = { ...entry, ignoreHeaders: [], includeScheduled: false };
  expect(storedText({ perKey: { ...perKey, strictOrder: false }, unique: [turnedOff] })).toBe(released);
});

test.each([
  { text: 'kwargs.tenant | args[0]', key: ['kwargs', 'tenant'], fallbackKeys: [['args', 0]] },
  { text: 'kwargs.tenant|args[0]', key: ['kwargs', 'tenant'], fallbackKeys: [['args', 0]] },
  { text: 'args[-1].id  |  headers.id | task', key: ['args', -1, 'id'], fallbackKeys: [['headers', 'id'], ['task']] },
  { text: 'kwargs.a|b', key: ['kwargs', 'a|b'], fallbackKeys: undefined },
  { text: 'kwargs.a|tasks', key: ['kwargs', 'a|tasks'], fallbackKeys: undefined },
])(
  "the expression $text selects the same fields of a task's message in a TaskQueue's `perKey.key` and `unique[].key`",
  ({ text, key, fallbackKeys }) => {
    const rules = keyRulesOf({ perKey: perKeySchema.parse({ key: text }), unique: [{ task: 'a', key: text }] });
    expect([rules?.key, rules?.fallbackKeys]).toEqual([key, fallbackKeys]);
    expect(rules?.unique['a']).toEqual({ key, fallbackKeys });
  },
);

test("a TaskQueue's `perKey` and `unique` options are stored, with `ignoreHeaders` sorted, lowercased and deduplicated", () => {
  const perKey = { key: 'task', maxInFlight: 1, strictOrder: true };
  const unique = [{ task: 'a', includeScheduled: true, ignoreHeaders: ['X-Sent-*', 'locale', 'Locale'] }];
  expect(keyRulesOf({ perKey, unique })).toMatchObject({
    strictOrder: true,
    unique: { a: { includeScheduled: true, ignoreHeaders: ['locale', 'x-sent-*'] } },
  });
});
