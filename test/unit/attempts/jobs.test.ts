import { expect, test } from 'vitest';
import {
  packAttempts,
  packAttemptsWithLinks,
  runIdOfAttempt,
  unpackAttempts,
  type EndedAttempt,
} from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { parseCanvasLinks, type Outline } from '#core/tasks/attempts/jobs/canvas-links.ts';
import { jobGraphOf } from '#core/tasks/attempts/jobs/job-graph.ts';
import { recordsOfJob, type JobRecord } from '#core/tasks/attempts/jobs/job-records.ts';
import { showJob, type CeleryJob, type JobRequest } from '#core/tasks/attempts/jobs/show-job.ts';
import { idsWithoutOutcome, type StoredOutcome } from '#core/tasks/attempts/jobs/stored-outcomes.ts';
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';

const at = { pod: 'cpu-1', pool: 'cpu', revision: '', image: '' };
type Given = Partial<EndedAttempt> & { readonly next?: readonly Outline[]; readonly group?: string };

/** Attempts in the order in which they began. A task has its id as its name. */
function attempts(
  ...rows: readonly (readonly [id: string, state: JobRecord['state'], given?: Given])[]
): EndedAttempt[] {
  return rows.map(([id, state, { next, group, ...given } = {}], nth) => ({
    id,
    task: id,
    queue: 'work',
    at,
    retries: 0,
    beganAtMs: 1_000 + 10 * nth,
    endedAtMs: 1_005 + 10 * nth,
    state: state as EndedAttempt['state'],
    error: undefined,
    untilMs: undefined,
    waitedMs: undefined,
    isWaitEstimated: false,
    ...((next ?? group) !== undefined && { canvas: { ...(next && { next }), ...(group && { groups: [group] }) } }),
    ...given,
  }));
}

const step = (id: string): Outline => [id, id];

function jobOf(
  records: readonly JobRecord[],
  id: string,
  trimmedUntilMs = 0,
  more: Partial<JobRequest> = {},
): CeleryJob | undefined {
  return showJob(recordsOfJob(records, id), {
    namespace: 'shop',
    id,
    trimmedUntilMs,
    hasUnseenMessages: false,
    gaps: [],
    nowMs: 9_000,
    ...more,
  });
}

/** As in `a:Succeeded > (b:Running | c:Queued)`, with what a task has sent in braces. */
function sketchOf(job: CeleryJob | undefined): string {
  const { root, elements } = jobGraphOf(job ?? { elements: [] });
  const sketch = ({ path, kind, label, children }: GraphElement): string => {
    if (kind === 'chain') return children.map(sketch).join(' > ');
    if (kind === 'group') return `(${children.map(sketch).join(' | ')})`;
    return `${label}:${elements.get(path)?.state}${children.map((child) => `{${child.role} ${sketch(child)}}`).join('')}`;
  };
  return sketch(root);
}

const header = { next: [step('body')], group: 'g' };

test.for<readonly [string, readonly EndedAttempt[], string, string]>([
  [
    'the steps after a running one wait',
    attempts(['a', 'Running', { next: [step('b'), step('c')] }]),
    'Running',
    'a:Running > b:Waiting > c:Waiting',
  ],
  [
    'the step after a success is pending until it is seen',
    attempts(['a', 'Succeeded', { next: [step('b'), step('c')] }]),
    'Waiting',
    'a:Succeeded > b:Pending > c:Waiting',
  ],
  [
    'a failed member keeps the body from running while others still run',
    attempts(['a', 'Failed', header], ['b', 'Running', header]),
    'Failing',
    '(a:Failed | b:Running) > body:Skipped',
  ],
  [
    'a lost member runs again unless it was acknowledged early',
    attempts(['a', 'Lost', header], ['b', 'Lost', { canvas: { next: header.next, isAckedEarly: true } }]),
    'Failing',
    '(a:Retrying | b:Lost) > body:Skipped',
  ],
  ['Ignore stops a chain', attempts(['a', 'Ignored', { next: [step('b')] }]), 'Stopped', 'a:Ignored > b:Skipped'],
  ['a revoke stops a chain', attempts(['a', 'Revoked', { next: [step('b')] }]), 'Revoked', 'a:Revoked > b:Skipped'],
  [
    'a resent dead letter continues its chain',
    attempts(['a', 'Failed', { next: [step('b')] }], ['a', 'Running', { next: [step('b')] }]),
    'Running',
    'a:Running > b:Waiting',
  ],
  [
    'chains and chords within a header keep their shape',
    attempts(
      ['a', 'Succeeded', { next: [step('b'), step('body')], group: 'g' }],
      ['c', 'Running', { next: [step('inner'), step('body')], group: 'g' }],
      ['d', 'Running', { next: [step('inner'), step('body')], group: 'g' }],
    ),
    'Running',
    '(a:Succeeded > b:Pending | (c:Running | d:Running) > inner:Waiting) > body:Waiting',
  ],
  [
    'a task that another has sent is shown below it',
    attempts(
      ['a', 'Succeeded', { next: [step('b')] }],
      ['c', 'Failed', { parentId: 'a' }],
      ['b', 'Running', { parentId: 'a' }],
    ),
    'Failing',
    'a:Succeeded{sent c:Failed} > b:Running',
  ],
  [
    'the successor of a replaced task waits for the end of the replacement',
    attempts(
      ['a', 'Replaced', { next: [step('b')] }],
      ['p', 'Running', { parentId: 'a', next: [['end', 'a'], step('b')] }],
    ),
    'Running',
    'a:Replaced{replacement p:Running > end:Waiting} > b:Waiting',
  ],
  [
    'a step that ran outside the pools has succeeded if its successor was sent',
    attempts(['a', 'Succeeded', { next: [step('b'), step('c')] }], ['c', 'Succeeded', { parentId: 'b' }]),
    'Succeeded',
    'a:Succeeded > b:Succeeded > c:Succeeded',
  ],
  [
    'reused ids that form a cycle are shown without an order',
    attempts(['a', 'Succeeded', { next: [step('b')] }], ['b', 'Succeeded', { next: [step('a')] }]),
    'Succeeded',
    '(a:Succeeded | b:Succeeded)',
  ],
])(
  'the state of a canvas that Celery runs by itself is reconstructed from the task history: %s',
  ([, records, state, sketch]) => {
    const job = jobOf(records, 'a');
    expect([job?.state, sketchOf(job)]).toEqual([state, sketch]);
  },
);

test('the task history finds a plain Celery canvas by any of its task ids, and does not mistake a retried task for a canvas', () => {
  const records = attempts(
    ['a', 'Running', header],
    ['plain', 'Retried'],
    ['plain', 'Succeeded', { parentId: 'plain', retries: 1 }],
    ['b', 'Running', header],
  );
  for (const id of ['a', 'b', 'g', 'body']) expect(jobOf(records, id)?.counts.total).toBe(3);
  expect(jobOf(records, 'plain')).toBeUndefined();
  expect(jobOf(records, 'body')?.message).toBe(
    'body body has not been sent: it waits for a a, which is running in pod cpu-1 (1 more task is Running)',
  );
});

test('a canvas that Celery runs without the operator is reported as incomplete if its older attempts were dropped from the task history', () => {
  const records = attempts(['b', 'Retried', { parentId: 'a', next: [step('c')] }]);
  expect(jobOf(records, 'c')?.gaps).toEqual([expect.stringMatching(/^no attempt is recorded for at least 1 of/)]);
  const cut = jobOf(records, 'c', 2_000);
  expect(cut?.gaps[0]).toMatch(
    /^the job may be cut short: the task history has dropped attempts that ended before 1970/,
  );
  expect([cut?.state, sketchOf(cut)]).toEqual(['Unknown', 'b:Unknown > c:Unknown']);
});

test('the task history shows a plain Celery group as Unknown if more of its tasks may be waiting in a queue that cannot be read', () => {
  const group = attempts(['a', 'Succeeded', { group: 'g', groupIndex: 0 }]);
  expect([jobOf(group, 'g')?.state, jobOf(group, 'g', 0, { hasUnseenMessages: true })?.state]).toEqual([
    'Succeeded',
    'Unknown',
  ]);
  const chord = attempts(['a', 'Succeeded', { ...header, groupIndex: 0 }], ['body', 'Succeeded', { parentId: 'a' }]);
  expect(jobOf(chord, 'g', 0, { hasUnseenMessages: true })?.state).toBe('Succeeded');
});

test('two Celery chains that end in the same task id are shown as one canvas, with a note that several calls used the id', () => {
  const next = [step('export-7')];
  expect(jobOf(attempts(['a', 'Failed', { next }], ['b', 'Running', { next }]), 'export-7')?.gaps).toEqual([
    'several calls have used the id export-7, and are shown as one job',
  ]);
});

test('a canvas of more than 30,000 steps that Celery runs without the operator is shown truncated, with a note that it is too large', () => {
  const members = Array.from({ length: 2_000 }, (_, member) => {
    const next = Array.from({ length: 19 }, (_each, nth) => step(`${member}.${nth}`));
    return [`${member}`, 'Running', { next, group: 'g' }] as const;
  });
  expect(jobOf(attempts(...members), 'g')).toMatchObject({
    counts: { total: 30_000 },
    gaps: [expect.stringMatching(/too large/)],
  });
});

test('a chord of 10,000 tasks fits into the task history, and its one failed task is among the 60 members shown', () => {
  const uuid = (nth: number) => `8c9f1c1e-52f4-4f0b-9d5e-${String(nth).padStart(12, '0')}`;
  const members = Array.from({ length: 10_000 }, (_, groupIndex) => {
    return [
      uuid(groupIndex),
      groupIndex === 9_000 ? 'Failed' : 'Succeeded',
      { ...header, task: 'page', groupIndex },
    ] as const;
  });
  const texts = [...Map.groupBy(attempts(...members), (_, nth) => Math.floor(nth / 200)).values()].map(
    packAttemptsWithLinks,
  );
  expect(texts.join('').length).toBeLessThan(1_000_000);
  const job = jobOf(texts.flatMap(unpackAttempts), 'body');
  expect(job).toMatchObject({ state: 'Failed', counts: { total: 10_001, done: 10_000, failed: 1 }, gaps: [] });
  expect(job?.elements).toHaveLength(63);
  expect(job?.elements.filter(({ taskId }) => taskId === uuid(9_000))).toMatchObject([{ state: 'Failed' }]);
});

test('a series of tasks in which each task sent the next is shown as one canvas, even if it spans many entries of the task history', () => {
  const calls = Array.from(
    { length: 20 },
    (_, nth) => [`t"${nth + 1}`, 'Succeeded', { parentId: `t"${nth}` }] as const,
  );
  const packed = attempts(...calls, ['other', 'Succeeded']).map((each) => packAttemptsWithLinks([each]));
  expect(recordsOfJob([], 't"20', packed).map(({ id }) => id)).toEqual(calls.map(([id]) => id));
});

test('a task that has sent itself 20,000 times is shown in fewer than 100 rows', () => {
  const calls = Array.from(
    { length: 20_000 },
    (_, nth) => [`t${nth + 1}`, 'Succeeded', { parentId: `t${nth}` }] as const,
  );
  const job = jobOf(attempts(...calls), 't19000');
  expect(job?.counts.total).toBe(20_000);
  expect(job?.elements.length).toBeLessThan(100);
  expect(job?.elements.map(({ taskId }) => taskId)).toContain('t19000');
});

test("the task history stores a task's parent, group and next step as extra data, without changing how the other fields are stored", () => {
  const unlinked = attempts(['a', 'Succeeded'], ['b', 'Succeeded', { parentId: 'a', stepId: 'step' }]);
  expect(packAttemptsWithLinks(unlinked)).toBe(packAttempts(unlinked));
  const linked = attempts(['a', 'Failed', { ...header, parentId: 'p', groupIndex: 0 }]);
  expect((JSON.parse(packAttemptsWithLinks(linked)) as unknown[]).slice(0, 2)).toEqual(
    JSON.parse(packAttempts(linked)),
  );
  expect(unpackAttempts(packAttemptsWithLinks(linked))).toEqual(linked);
});

test("malformed or oversized canvas links (group, next step) in a worker's task event are reduced to their valid parts", () => {
  const next = [['a', 7], null, { chain: 'x' }, ...Array.from({ length: 1_000 }, () => step('b'))];
  const links = parseCanvasLinks({ next, groups: [1, 'g'], rootId: {}, isAckedEarly: 'yes' });
  expect({ ...links, next: links.next?.slice(0, 4) }).toEqual({ next: [1, 1, 1, step('b')], groups: ['g'] });
  expect(links.next).toHaveLength(200);
});

test('a requeued task of a plain Celery canvas is reported as possibly dropped, not as waiting, if its message is in no queue', () => {
  const records = attempts(['a', 'Requeued', { next: [step('b')] }]);
  const later = { nowMs: 60_000, mayDropWaiting: true };
  expect(jobOf(records, 'b')).toMatchObject({ state: 'Waiting', gaps: [] });
  const gone = jobOf(records, 'b', 0, later);
  expect(gone?.state).toBe('Unknown');
  expect(gone?.message).toMatch(/^a a was to run again, but is in no TaskQueue/);
  expect(gone?.gaps.join()).toMatch(
    /message of a a was not found: RabbitMQ may have dropped it .* delivery limit or a TTL/,
  );
  const behindBacklog = jobOf(records, 'b', 0, { ...later, hasUnseenMessages: true });
  expect(behindBacklog?.state).toBe('Waiting');
  expect(behindBacklog?.gaps.join()).toMatch(/among the messages that were not read, RabbitMQ may have dropped it/);
});

test('a task of a plain Celery canvas is not reported as missing while it waits for its retry countdown', () => {
  const records = attempts(['a', 'Retried', { next: [step('b')], untilMs: 600_000 }]);
  expect(jobOf(records, 'b', 0, { nowMs: 60_000 })).toMatchObject({ state: 'Waiting', gaps: [] });
});

test.each([
  ['Failed', 'has failed'],
  ['Revoked', 'has stopped'],
  ['Rejected', 'has stopped'],
  ['Ignored', 'will never end'],
] as const)(
  'the status message of a plain Celery chord says why its body cannot run: after a header task is %s, the chord %s',
  (state, text) => {
    const job = jobOf(attempts(['a', state, { group: 'g', next: [step('body')] }]), 'body');
    expect(job?.message).toContain(`the job ${text}: body body cannot run`);
  },
);

const chordError = { state: 'Failed', error: 'ChordError: Dependency a raised E()' } as const;

test.each<[string, JobRecord['state'], Omit<StoredOutcome, 'doneAtMs'> & { doneAtMs?: number }, string]>([
  ['a success outside the pools', 'Succeeded', { state: 'Succeeded' }, 'Succeeded'],
  ['a failure outside the pools', 'Succeeded', { state: 'Failed', error: 'E' }, 'Failed'],
  ['a failure from before the chain was sent again', 'Succeeded', { state: 'Failed', doneAtMs: 10 }, 'Pending'],
  ['a revoke before it is sent', 'Running', { state: 'Revoked' }, 'Revoked'],
  ['a failed chord whose member runs again', 'Running', { ...chordError, doneAtMs: 10 }, 'Failed'],
  ['a chord with a revoked member', 'Revoked', chordError, 'Failed'],
  ['a chord with a failed member', 'Failed', chordError, 'Skipped'],
])('the stored result of a step without an attempt counts as far as it is its own: %s', (_, before, outcome, state) => {
  const records = attempts(['a', before, { next: [step('b')] }]);
  const stored = new Map([['b', { doneAtMs: 2_000, ...outcome }]]);
  expect(idsWithoutOutcome(records)).toEqual(['b']);
  expect(sketchOf(jobOf(records, 'b', 0, { stored }))).toBe(`a:${before} > b:${state}`);
});

test('the task history keeps the run of a step that has a client id, without changing how the other fields are stored', () => {
  const stepId = '6d46c8f4-de41-8000-8000-080000000000';
  const ended = attempts(['plain', 'Succeeded'], ['scan-42', 'Succeeded', { stepId }], [stepId, 'Failed']);
  const packed = packAttemptsWithLinks(ended);
  expect(unpackAttempts(packed).map(runIdOfAttempt)).toEqual([undefined, '6d46c8f4de41', '6d46c8f4de41']);
  expect((JSON.parse(packed) as unknown[]).slice(0, 3)).toEqual([
    ...(JSON.parse(packAttempts(ended)) as unknown[]),
    [[], [], []],
  ]);
});
