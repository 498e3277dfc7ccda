import { expect, test } from 'vitest';
import type { KeyedSpec } from '#core/resources/task-queue/key-rules-of.ts';
import { parseLeases } from '#io/brokers/redis/depths/parse-depths.ts';
import { findHeaderWarnings } from '#operator/conditions/keyed-queue-problems.ts';

test.each<[string, KeyedSpec, readonly string[]]>([
  ['compares headers', { unique: [{ task: 'a', ignoreHeaders: ['*'] }, { task: 'b' }] }, ['WorkersIgnoreHeaders']],
  ['ignores all headers', { unique: [{ task: 'a', ignoreHeaders: ['*'] }] }, []],
  ['excludes those workers', { unique: [{ task: 'a', includeScheduled: true }] }, []],
  ['merges nothing', { perKey: { key: 'task' } }, []],
])(
  'a queue warns about version 0.4.0 workers, which deduplicate tasks without comparing headers, only if it relies on that comparison: a queue that %s',
  (_, spec, reasons) => {
    expect(findHeaderWarnings(spec, undefined, 'old').map(({ reason }) => reason)).toEqual(reasons);
  },
);

test.each([
  ['a', 19, []],
  ['a', 20, ['HeaderPreventsMerging']],
  ['removed', 20, []],
])(
  'a queue warns after a differing message header has prevented the deduplication of 20 calls: the task "%s" with %i such calls gives the warnings %j',
  (task, calls, reasons) => {
    const lines = { separatedByHeader: { [task]: { header: 'sent_at', calls } } };
    expect(findHeaderWarnings({ unique: [{ task: 'a' }] }, lines, undefined).map(({ reason }) => reason)).toEqual(
      reasons,
    );
  },
);

test.each([
  ['0.3.0', {}, undefined],
  ['0.4.0', { knowsKeys: true }, 1],
  ['0.5.0', { knowsKeys: true, keyRulesVersion: 2 }, 2],
])(
  "the operator reads from a worker's heartbeat record which version of per-key limits and deduplication the worker supports: Arpeggio %s",
  (_, fields, version) => {
    const [lease] = parseLeases(['pod', JSON.stringify({ slots: 1, busy: 0, ...fields })]);
    expect(lease?.keyRulesVersion).toBe(version);
  },
);
