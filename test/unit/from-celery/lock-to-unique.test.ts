import { expect, test } from 'vitest';
import { suggestUniqueForLock, type TaskLock } from '#core/runs/from-celery/app/lock-to-unique.ts';

const kinds = { '/': 'POSITIONAL_ONLY', ':': 'KEYWORD_ONLY', '*': 'VAR_POSITIONAL' } as Record<string, string>;

/** Before a name, `/` means only by place, `:` only by name, and `*` the rest. `=` after it is a default. */
function ofLock(signature: string, keys: TaskLock['keys'], more: Partial<TaskLock> = {}) {
  const parameters = (signature.match(/\S+/g) ?? []).map((word) => ({
    name: word.replaceAll(/\W/g, ''),
    kind: kinds[word[0] ?? ''] ?? 'POSITIONAL_OR_KEYWORD',
    hasDefault: word.endsWith('='),
  }));
  const usual = { library: 'celery-once', hasOwnKey: false, endsBeforeRun: false, isReadable: true } as const;
  return suggestUniqueForLock('t', { ...usual, keys, parameters, ...more });
}

test.each<[string, TaskLock['keys'], Partial<TaskLock>, object]>([
  ['', null, {}, {}],
  ['', null, { isReadable: false }, { key: 'task' }],
  ['a b', null, { library: 'celery-singleton' }, {}],
  ['a', null, { library: 'celery-singleton' }, {}],
  ['a', ['a'], { library: 'celery-singleton' }, { key: 'kwargs.a | args[0]' }],
  ['a', null, {}, { key: 'kwargs.a | args[0]' }],
  ['/a :b', null, {}, {}],
  ['a b', [], {}, { key: 'task' }],
  ['/a b', ['a'], {}, { key: 'args[0]' }],
  ['*rest :b=', ['b'], {}, { key: 'kwargs.b' }],
  ['a b', ['b'], {}, { key: 'kwargs.b | args[1]' }],
  ['a b=', ['b'], {}, { key: 'kwargs.b | args[1]' }],
])(
  "a Celery task's deduplication lock, such as celery-singleton's, is converted to a TaskQueue's `unique` setting: task parameters (%s), lock keys %j, lock options %j",
  (signature, keys, more, entry) => {
    expect(ofLock(signature, keys, more)).toEqual({
      entry: { task: 't', includeScheduled: true, ...entry },
      remarks: [],
    });
  },
);

test.each<[string, TaskLock['keys'], Partial<TaskLock>, object, string]>([
  ['a b', null, {}, {}, 'by name and the other by position'],
  ['a=', null, {}, {}, 'by name and the other by position'],
  ['a b', ['b', 'a'], { library: 'celery-singleton' }, {}, 'by name and the other by position'],
  [
    '',
    null,
    { endsBeforeRun: true },
    { keep: 'Last' },
    'the lock keeps the first, whereas keep: Last keeps the newest',
  ],
])(
  "converting a Celery task's deduplication lock to a TaskQueue's `unique` setting adds a comment if the two behave differently: task parameters (%s), lock keys %j, lock options %j",
  (...row) => {
    const [signature, keys, more, entry, difference] = row;
    const remarks = [expect.stringContaining(difference)];
    expect(ofLock(signature, keys, more)).toEqual({ entry: { task: 't', includeScheduled: true, ...entry }, remarks });
  },
);

test.each<[string, TaskLock['keys'], Partial<TaskLock>, string]>([
  ['a b c', ['a', 'c'], {}, 'one argument or all of them'],
  ['a *rest', ['rest'], {}, 'one argument or all of them'],
  ['a', ['a', 'z'], {}, 'not among its parameters'],
  ['a', null, { hasOwnKey: true }, 'with custom code'],
  ['a', null, { isReadable: false }, 'only uncompressed JSON arguments'],
])(
  "a Celery task's deduplication lock is not converted if a TaskQueue's `unique` setting cannot detect the same duplicates: task parameters (%s), lock keys %j, lock options %j",
  (signature, keys, more, why) => {
    const { entry, remarks } = ofLock(signature, keys, more);
    expect(entry).toBeUndefined();
    expect(remarks).toEqual([expect.stringContaining(why)]);
  },
);

test("a Celery task's blocking lock is not converted to queue deduplication (`unique`), since duplicate calls wait for the lock and must still run", () => {
  expect(ofLock('a', null, { isBlocking: true })).toEqual({
    remarks: [expect.stringContaining('t still needs its lock')],
  });
});
