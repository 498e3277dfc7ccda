import { describe, expect, test } from 'vitest';
import { parseJson } from '#core/base/json-text.ts';
import { allowedFailures } from '#core/resources/workflow/max-failures.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';

function problemsOf(value: unknown): string {
  const parsed = parseWorkflowSpec(value);
  return parsed.ok ? 'none' : summariseProblems(parsed.error);
}

describe('a task in a Workflow spec', () => {
  test.each([
    { priority: 0 },
    { priority: 9 },
    { countdown: '0s' },
    { countdown: '1h30m' },
    { countdown: '1d12h', expires: '365d' },
    { eta: '2027-01-31T08:00:00Z' },
    { eta: '2028-02-29T23:59:59.5+05:30' },
    { expires: '90s', eta: '2027-01-31T08:00:00Z' },
    { expires: '2027-01-31T08:00:00Z' },
    { timeLimit: '1h', softTimeLimit: '55m', waitLimit: '10m' },
    { softTimeLimit: '55m' },
    { retry: {} },
    {
      retry: {
        maxRetries: 0,
        backoff: '0s',
        maxBackoff: '1h',
        jitter: false,

        for: ['TimeoutError', 'requests.exceptions.Timeout'],
        when: 'attempt < 3',
        escalateTo: 'large',
        onLost: 'Fail',
      },
    },
  ])('accepts the valid options %j at the top level, in a chain, in a callback and in a `map`', (fields) => {
    const task = { task: 't', ...fields };
    for (const spec of [
      task,
      { chain: [task] },
      { task: 't', link: [task], linkError: [task], finally: [task] },
      { map: { ...task, range: 3 } },
    ])
      expect(problemsOf(spec)).toBe('none');
  });
});

describe('a task in a Workflow spec is rejected', () => {
  const noDuration = 'must be a duration like 90s, 1h30m or 7d';
  const noMoment = 'is not a valid date and time: check its month, day, hour and minute';
  test.each([
    { fields: { priority: 10 }, says: 'spec.priority: must be at most 9' },
    { fields: { priority: -1 }, says: 'spec.priority: must be 0 or more' },
    { fields: { priority: 1.5 }, says: 'spec.priority: must be an integer' },
    { fields: { priority: '5' }, says: 'spec.priority: must be an integer' },
    { fields: { countdown: 30 }, says: 'spec.countdown: must be a duration like 90s' },
    { fields: { countdown: '30' }, says: `spec.countdown: ${noDuration}` },
    { fields: { countdown: '1w' }, says: `spec.countdown: ${noDuration}` },
    { fields: { countdown: '9000h' }, says: 'spec.countdown: is longer than a year (8760h)' },
    { fields: { eta: 'tomorrow' }, says: 'spec.eta: must be a timestamp like 2027-01-31T08:00:00Z' },
    { fields: { eta: '2027-01-31T08:00:00' }, says: 'spec.eta: must be a timestamp like 2027-01-31T08:00:00Z' },
    { fields: { eta: '2027-02-29T08:00:00Z' }, says: `spec.eta: ${noMoment}` },
    { fields: { eta: '2027-13-01T08:00:00Z' }, says: `spec.eta: ${noMoment}` },
    { fields: { eta: '2027-01-01T24:00:00Z' }, says: `spec.eta: ${noMoment}` },
    { fields: { eta: '2027-01-01T08:00:00+25:00' }, says: `spec.eta: ${noMoment}` },
    {
      fields: { countdown: '1s', eta: '2027-01-31T08:00:00Z' },
      says: 'spec: has both countdown and eta; set only one of them',
    },
    { fields: { expires: 'soon' }, says: 'spec.expires: must be a duration or a timestamp' },
    { fields: { expires: '0s' }, says: 'spec.expires: must be greater than zero' },
    { fields: { expires: '2027-04-31T08:00:00Z' }, says: `spec.expires: ${noMoment}` },
    { fields: { timeLimit: '0ms' }, says: 'spec.timeLimit: must be greater than zero' },
    { fields: { timeLimit: '1h', softTimeLimit: '60m' }, says: 'spec.softTimeLimit: must be less than timeLimit' },
    { fields: { waitLimit: '' }, says: `spec.waitLimit: ${noDuration}` },
    { fields: { retry: 3 }, says: 'spec.retry: must be an object' },
    { fields: { retry: { max_retries: 3 } }, says: 'spec.retry.max_retries: unknown field; did you mean maxRetries?' },
    { fields: { retry: { maxRetries: 1001 } }, says: 'spec.retry.maxRetries: must be at most 1000' },
    {
      fields: { retry: { backoff: '20m' } },
      says: 'spec.retry.backoff: is greater than maxBackoff, which defaults to 10m; increase maxBackoff as well',
    },
    {
      fields: { retry: { backoff: '20s', maxBackoff: '10s' } },
      says: 'spec.retry.backoff: is greater than maxBackoff',
    },
    { fields: { retry: { for: [] } }, says: 'spec.retry.for: is empty; leave it out to retry after every exception' },
    {
      fields: { retry: { when: 'attemps < 3' } },
      says: 'spec.retry.when: uses the unknown variable attemps; the available variables are error.type, error.module, error.message and attempt',
    },
    {
      fields: { retry: { when: 'error.code == 3' } },
      says: 'spec.retry.when: uses the unknown field error.code; the available fields are error.type, error.module and error.message',
    },
    { fields: { retry: { when: 'attempt + 1' } }, says: 'spec.retry.when: evaluates to a value of type int' },
    {
      fields: { retry: { when: 'steps.a.state == "Failed"' } },
      says: 'spec.retry.when: uses the unknown variable steps',
    },
    { fields: { retry: { when: '' } }, says: 'spec.retry.when: is empty' },
    { fields: { retry: { for: ['Time Out'] } }, says: 'spec.retry.for[0]: is not a valid exception name' },
    { fields: { retry: { escalateTo: 'Large' } }, says: 'spec.retry.escalateTo: is not a valid object name' },
    { fields: { retry: { onLost: 'Ignore' } }, says: 'spec.retry.onLost: must be Retry or Fail' },
  ])('with the invalid options $fields', ({ fields, says }) => {
    expect(problemsOf({ task: 't', ...fields })).toContain(says);
    expect(problemsOf({ map: { task: 't', range: 3, ...fields } })).toContain(says.replace('spec', 'spec.map'));
  });

  test('if an integer field is written with a decimal point or an exponent', () => {
    expect(problemsOf(parseJson('{"task":"t","priority":1.0}'))).toBe('spec.priority: must be an integer');
    expect(problemsOf(parseJson('{"task":"t","retry":{"maxRetries":1e1}}'))).toBe(
      'spec.retry.maxRetries: must be an integer',
    );
  });
});

describe('a group or `map` in a Workflow spec', () => {
  test.each([
    {
      spec: { group: [], countdown: '1s' },
      says: 'spec.countdown: is valid only on a task; this element is a group, so move the field to the tasks inside it',
    },
    {
      spec: { map: { task: 't', range: 1 }, queue: 'q' },
      says: 'spec.queue: is valid only on a task; this element is a map, so move the field into the map, next to its task',
    },
  ])('is rejected if it has a field that only tasks can have: $says', ({ spec, says }) => {
    expect(problemsOf(spec)).toBe(says);
  });
});

describe('the fields that any step of a Workflow can have, such as `onFailure` and `when`,', () => {
  test.each([
    { spec: { chain: [{ task: 't', onFailure: 'Continue' }] }, says: 'none' },
    { spec: { chain: [{ group: [], onFailure: 'Fail', when: 'true', name: 'a' }] }, says: 'none' },
    {
      spec: { chain: [{ task: 't', onFailure: 'Ignore' }] },
      says: 'spec.chain[0].onFailure: must be Fail or Continue',
    },
    {
      spec: { chain: [{ map: { task: 't', range: 1, when: 'true', link: [] } }] },
      says: 'spec.chain[0].map.when: belongs next to map, not inside it; move it one level up; spec.chain[0].map.link: belongs next to map',
    },
    {
      spec: { chord: { header: [], body: { task: 't' }, linkError: [] } },
      says: 'spec.chord.linkError: belongs next to chord, not inside it; move it one level up',
    },
    {
      spec: { task: 't', onFailure: 'Continue' },
      says: 'spec.onFailure: is not valid at the top level of spec; wrap the element in a chain with one step, and set this field on that step',
    },
    { spec: { task: 't', when: 'true' }, says: 'spec.when: is not valid at the top level of spec' },
  ])('are accepted only with a valid value in a valid place: $spec (problems: $says)', ({ spec, says }) => {
    expect(problemsOf(spec)).toContain(says);
  });
});

describe('a `map` step in a Workflow spec', () => {
  const list = { task: 't' };
  test.each([
    { why: 'over a list', spec: { map: { task: 't', over: [1, 'a', null, { b: [] }] } } },
    { why: 'over an empty list', spec: { map: { task: 't', over: [] } } },
    { why: 'over a range', spec: { map: { task: 't', range: { start: 10, stop: 0, step: -3 } } } },
    { why: 'over a short range', spec: { map: { task: 't', range: 5 } } },
    { why: 'over the previous result', spec: { chain: [list, { map: { task: 't', args: [1], kwargs: { a: 1 } } }] } },
    { why: 'over the result before its group', spec: { chain: [list, { group: [{ map: { task: 't' } }] }] } },
    { why: 'with lists as arguments', spec: { map: { task: 't', over: [[1, 2]], unpack: true } } },
    {
      why: 'in chunks',
      spec: { chain: [list, { map: { task: 't', chunk: 100, unpack: true, queue: 'a', retry: {} } }] },
    },
    {
      why: 'with a chain for each item',
      spec: { map: { over: [1], each: { chain: [{ task: 't' }, { task: 'u', immutable: true }] } } },
    },
    {
      why: 'with a chord for each item, and handlers',
      spec: { map: { over: [1], each: { chord: { header: [], body: list } } }, link: [list] },
    },
  ])('is valid $why', ({ spec }) => {
    expect(problemsOf(spec)).toBe('none');
  });

  test.each([
    { map: { over: [] }, says: 'spec.map: must have exactly one of task (a task name) and each (an element)' },
    {
      map: { task: 't', each: list, over: [] },
      says: 'spec.map: must have exactly one of task (a task name) and each',
    },
    { map: { task: 't', over: [], range: 3 }, says: 'spec.map: has both over and range; set only one of them' },
    {
      map: { task: 't' },
      says: 'spec.map: has no items, because it receives no result from a previous step; give over or range, or put a task that returns a list before it',
    },
    {
      map: { task: 't', over: [], immutable: true },
      says: 'spec.map.immutable: is not allowed in a map, because the task would not receive its item; remove it',
    },
    { map: { task: 't', over: 5 }, says: 'spec.map.over: must be a list, or {$result: name}' },
    {
      map: { task: 't', range: '5' },
      says: 'spec.map.range: must be an integer, or an object with the integers start, stop and step',
    },
    { map: { task: 't', range: 1.5 }, says: 'spec.map.range: must be an integer' },
    {
      map: { task: 't', range: { start: 1 } },
      says: 'spec.map.range: must be an integer, or an object with the integers start, stop',
    },
    {
      map: { task: 't', range: { stop: 1, by: 1 } },
      says: 'spec.map.range: must be an integer, or an object with the integers start, stop',
    },
    {
      map: { task: 't', range: { stop: 1, step: 0 } },
      says: 'spec.map.range.step: is 0, so the range would never end',
    },
    { map: { task: 't', range: 100_001 }, says: 'spec.map.range: produces 100001 items, but the limit is 100000' },
    {
      map: { task: 't', over: [[1], 2], unpack: true },
      says: 'spec.map.over[1]: must be a list, because unpack passes each item as a list of arguments',
    },
    { map: { task: 't', range: 3, unpack: true }, says: 'spec.map.unpack: cannot be combined with range' },
    { map: { task: 't', range: 3, chunk: 0 }, says: 'spec.map.chunk: must be 1 or more' },
    {
      map: { task: 't', range: 3, chunk: 2, args: [1] },
      says: 'spec.map.args: cannot be combined with chunk, because Celery then passes only the item to the task',
    },
    { map: { task: 't', range: 3, chunk: 2, kwargs: {} }, says: 'spec.map.kwargs: cannot be combined with chunk' },
    {
      map: { range: 3, chunk: 2, each: list },
      says: 'spec.map.chunk: is valid only in a map with task; set it on the tasks inside each instead',
    },
    {
      map: { range: 3, countdown: '1s', each: list },
      says: 'spec.map.countdown: is valid only in a map with task; set it on the tasks inside each instead',
    },
    {
      map: { range: 1_000, each: { map: { task: 't', range: 250 } } },
      says: 'spec.map: the workflow has more than 250000 members; split it into several',
    },
    { map: { task: 't', range: 3, chunks: 2 }, says: 'spec.map.chunks: unknown field; did you mean chunk?' },
    { map: [], says: 'spec.map: must be an object, but is a list' },
    { map: { range: 3, each: [] }, says: 'spec.map.each: must be an object, but is a list' },
  ])('is rejected with an explanation if written as $map: $says', ({ map, says }) => {
    expect(problemsOf({ map })).toContain(says);
  });

  test("is rejected if its tasks bring the Workflow's total above 250,000", () => {
    const each = { chain: [{ task: 'a' }, { task: 'b' }] };
    expect(problemsOf({ map: { range: 80_000, each } })).toBe('none');
    expect(problemsOf({ map: { range: 90_000, each } })).toBe(
      'spec.map: the workflow has more than 250000 members; split it into several',
    );
    const map = { range: 100_000, task: 't' };
    expect(problemsOf({ group: [{ map }, { map }] })).toBe('none');
    expect(problemsOf({ group: [{ map }, { map }, { map }] })).toContain('more than 250000 members');
    expect(problemsOf({ group: [{ map }, { map }, { map: { ...map, chunk: 10 } }] })).toBe('none');
  });

  test('adds one level of nesting to the step in its `each` field', () => {
    const chains = (levels: number): object => (levels === 0 ? { task: 'a' } : { chain: [chains(levels - 1)] });
    expect(problemsOf({ map: { range: 1, each: chains(14) } })).toBe('none');
    expect(problemsOf({ map: { range: 1, each: chains(15) } })).toContain('more than 16 levels deep');
  });
});

describe('the spec fields that apply to a whole Workflow, such as `deadline`,', () => {
  test.each([
    {
      fields: { deadline: '2h', ttlAfterFinished: '0s', suspend: true, cancel: false, retryFailed: 4094 },
      says: 'none',
    },
    { fields: { maxParallel: 1, showResult: false, defaultQueue: 'a' }, says: 'none' },
    { fields: { deadline: '0s' }, says: 'spec.deadline: must be greater than zero' },
    { fields: { ttlAfterFinished: '8761h' }, says: 'spec.ttlAfterFinished: is longer than a year' },
    { fields: { suspend: 'yes' }, says: 'spec.suspend: must be true or false' },
    { fields: { retryFailed: 4095 }, says: 'spec.retryFailed: must be at most 4094' },
    { fields: { maxParallel: 0 }, says: 'spec.maxParallel: must be 1 or more' },
  ])('are accepted only with valid values: $fields (problems: $says)', ({ fields, says }) => {
    expect(problemsOf({ task: 't', ...fields })).toContain(says);
  });

  test('are rejected on a single step, with the advice to move them to the top of the spec', () => {
    expect(problemsOf({ chain: [{ task: 't', deadline: '1h' }] })).toBe(
      'spec.chain[0].deadline: applies to the whole run; move it to spec.deadline',
    );
  });
});

describe('the limits of a group or `map` in a Workflow spec', () => {
  const map = { task: 't', range: 3 };

  test.each([0, 250_000, '0%', '0.001%', '99.5%', '100%'])(
    '`maxFailures` may be %j, also inside a callback',
    (maxFailures) => {
      const chord = { header: [], body: { task: 't' }, maxFailures };
      const link = [{ group: [], maxFailures }];
      expect(problemsOf({ group: [{ chord }, { map: { ...map, maxFailures } }], maxFailures, link })).toBe('none');
    },
  );

  test.each([-1, 0.02, '2', '101%', '0.0001%', '2 %', true])('`maxFailures` may not be %j', (maxFailures) => {
    for (const spec of [
      { group: [], maxFailures },
      { chord: { header: [], body: { task: 't' }, maxFailures } },
      { map: { ...map, maxFailures } },
    ])
      expect(problemsOf(spec)).toMatch(/maxFailures: must be a count .* such as 2%/);
  });

  test.each([
    [{ map, maxFailures: 1 }, 'spec.maxFailures: belongs within map'],
    [{ chain: [], maxFailures: 1 }, 'spec.maxFailures: is valid only for a map, group or chord'],
    [{ chain: [{ map, maxParallel: 1 }] }, 'move it to spec.maxParallel, or into a map'],
    [{ map: { ...map, maxParallel: 0 } }, 'spec.map.maxParallel: must be 1 or more'],
    [{ map: { ...map, batch: 2, chunk: 2 } }, 'spec.map.batch: cannot be combined with chunk'],
    [{ map: { task: 't', over: [[1]], batch: 2, unpack: true } }, 'spec.map.batch: cannot be combined with unpack'],
    [{ map: { each: { task: 't' }, range: 3, batch: 2 } }, 'spec.map.batch: cannot be combined with each'],
  ])('a misplaced or invalid `maxFailures`, `maxParallel` or `batch` is rejected: %j', (spec, words) => {
    expect(problemsOf(spec)).toContain(words);
  });

  test.each([
    ['0.7%', 1_000, 7],
    ['2%', 49, 0],
    ['0.001%', 100_000, 1],
  ])('`maxFailures` of %s with %d members allows %d failures', (share, members, allowed) => {
    expect(allowedFailures(share, members)).toBe(allowed);
  });
});
