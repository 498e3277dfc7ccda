import { beforeEach, describe, expect, test } from 'vitest';
import { entries } from '#core/base/json-span.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { replacedCallsHeader } from '#core/celery/headers/running-primary.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { endUniqueLua } from '#io/brokers/lua-scripts.ts';
import { cacheKeyOf } from '#io/cache/cache-store.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { call, headerOf, idsOf, ofTenant, openLab, type Rules } from './keyed-queues-lab.ts';

const redis = redisFixture();
beforeEach(() => redis.client().flushall());

/** A queue with one worker, which ends each task with its own id as the outcome. */
async function lab(rules: Rules) {
  const opened = await openLab(() => redis.client(), rules);
  const worker = await opened.worker();
  const finish = async (deliveries: readonly Delivery[]): Promise<void> => {
    for (const each of deliveries) {
      const header = headerOf(each, uniqueHeader);
      const id = idsOf([each]);
      if (header !== '') await opened.lines.endPrimary({ header, id, outcome: () => id });
    }
    await worker.end(deliveries);
  };
  /** What each claim gets until the queue is empty. `b=a` is the call b with the outcome of a. */
  const drain = async (): Promise<string[]> => {
    const taken = await worker.claim(9);
    if (taken.length === 0) return [];
    await finish(taken);
    const names = taken.map((each) => [idsOf([each]), headerOf(each, mergedHeader)].filter(Boolean).join('='));
    return [names.join(' '), ...(await drain())];
  };
  return { ...opened, claim: () => worker.claim(9), release: worker.end, finish, drain };
}

const withHeaders = (id: string, headers: object): string => call(id, '[1]', '{}', headers);
const withHeaderText = (id: string, headers: string): string =>
  withHeaders(id, { own: 0 }).replace('"own":0', headers.slice(1, -1) || '"own":null');

function cacheKeyWith(headers: string): string {
  const context = { version: '', isBinary: false, queue: ['redis', 'jobs'], headers: entries(headers) ?? [] } as const;
  return cacheKeyOf({ task: 'work', args: [], kwargs: stringifyJson({}) }, context);
}

const sentry = 'sentry-trace_id=4f,sentry-sample_rand=0.25';

/** Lua applies the rule for `unique`, and TypeScript for the cache. */
const headerPairs = [
  ['{"tenant":"a"}', '{}', 'different'],
  ['{"stamps":{"tenant":"a"}}', '{"stamps":{"tenant":"b"}}', 'different'],
  ['{"stamps":{"group":"a"}}', '{"stamps":{"group":"b"}}', 'different'],
  ['{"headers":{"tenant":"a"}}', '{"headers":{"tenant":"b"}}', 'different'],
  ['{"tenant":[]}', '{"tenant":{}}', 'different'],
  ['{"task id":1}', '{"task id":2}', 'different'],
  ['{"org":9007199254740992}', '{"org":9007199254740993}', 'different'],
  ['{"share":1}', '{"share":1.0}', 'different'],
  ['{"baggage":"tenant=a"}', '{"baggage":"tenant=b"}', 'different'],
  ['{"Baggage":"tenant=a"}', '{"Baggage":"sentry-release=1"}', 'different'],
  ['{"baggage":"tenant=a"}', '{"tenant":"a"}', 'different'],
  ['{"baggage":"token=a=b"}', '{"baggage":"token=a=c"}', 'different'],
  ['{"baggage":"a"}', '{"baggage":"b"}', 'different'],
  ['{"baggage":["a"]}', '{"baggage":["b"]}', 'different'],
  ['{"baggage":"account.id=1"}', '{"baggage":"account.id=2"}', 'different'],
  [`{"headers":{"baggage":"${sentry},tenant=a"}}`, `{"headers":{"baggage":"${sentry},tenant=b"}}`, 'different'],
  ['{"__django_structlog__":{"domain":"a"}}', '{"__django_structlog__":{"domain":"b"}}', 'different'],
  ['{"__django_structlog__":{"user_id":1}}', '{"__django_structlog__":{"user_id":2}}', 'different'],
  ['{}', '{"origin":"x","traceparent":"x","X-Request-ID":"x","sentry-trace":"x","arpeggio_step_id":"x"}', 'equal'],
  ['{}', '{"headers":{"sentry-trace":"x"},"stamps":{},"tenant":null}', 'equal'],
  ['{}', `{"baggage":"${sentry},session.id=7,llmobs.trace_id=8"}`, 'equal'],
  ['{"baggage":"a=1,b=2"}', `{"baggage":"b = 2, ${sentry}, a=1,"}`, 'equal'],
  ['{"tenant":"a"}', `{"tenant":"a","baggage":"${sentry}","headers":{"tenant":"a","baggage":"${sentry}"}}`, 'equal'],
  ['{}', '{"__django_structlog__":{"request_id":"x","ip":"10.0.0.1","user_id":null,"parent_task_id":"y"}}', 'equal'],
  ['{"org":{"a":1.0,"b":[]}}', '{"org":{"b":[], "a":1.0},"timelimit":[30.0,null]}', 'equal'],
  ['{"org":7,"baggage":"v=1.0"}', `{"org":7,"baggage":"v=1.0,${sentry}"}`, 'equal'],
] as const;

const inMs = (ms: number): string => new Date(Date.now() + ms).toISOString();
const HOUR_MS = 3_600_000;

test.each([{}, { ignoreHeaders: ['*'] }])(
  "deduplication (`unique`) with %j does not merge a map's batch with a call whose item is that list",
  async (rule) => {
    const { send, drain, tend } = await lab({ unique: [{ task: 'work', ...rule }] });
    const batch = { arpeggio_batch: 'work' };
    const inherited = { arpeggio_batch: 'other' };
    await send([
      withHeaders('a1', {}),
      withHeaders('b1', batch),
      withHeaders('a2', inherited),
      withHeaders('b2', batch),
    ]);
    expect((await tend()).separatedByHeader).toBeUndefined();
    expect((await drain()).flatMap((claim) => claim.split(' ')).toSorted()).toEqual(['a1', 'a2=a1', 'b1', 'b2=b1']);
  },
);

describe('deduplication (`unique`) of calls with numbers', () => {
  describe.each([{}, { key: 'args[0]' }, { key: 'headers.absent | args[0]' }, { ignoreHeaders: ['*'] }])(
    '%j',
    (rule) => {
      test.each([
        ['1', '1.0'],
        ['0', '-0.0'],
        ['0.5', '1.0'],
        ['10000000000000000', '1e+16'],
        ['[1,1.0]', '[1.0,1]'],
        ['{"a": 2.0, "b": 2}', '{"a": 2, "b": 2.0}'],
        ['9007199254740992', '9007199254740993'],
        ['[1.0, 123456789012345678901]', '[1.0, 123456789012345678902]'],
      ])('merges %s and %s each only with itself', async (one, two) => {
        const { send, drain, tend, client } = await lab({ unique: [{ task: 'work', ...rule }] });
        await send([call('a1', `[${one}]`), call('b1', `[${two}]`), call('a2', `[${one}]`), call('b2', `[ ${two} ]`)]);
        expect((await tend()).separatedByHeader).toBeUndefined();
        expect((await drain()).flatMap((claim) => claim.split(' ')).toSorted()).toEqual(['a1', 'a2=a1', 'b1', 'b2=b1']);
        expect(await client.keys('arp:lines:*')).toEqual(['arp:lines:jobs$state']);
      });
    },
  );

  test('tells 1 from 1.0 in a key that is an ignored header', async () => {
    const { send, drain } = await lab({ unique: [{ task: 'work', key: 'headers.n', ignoreHeaders: ['*'] }] });
    await send([withHeaderText('one', '{"n":1}'), withHeaderText('two', '{"n":1.0}')]);
    expect(await drain()).toEqual(['one', 'two']);
  });

  test.each([{}, { key: 'args[0]' }])('ignores floats outside what the rule %j compares', async (rule) => {
    const { send, drain } = await lab({ unique: [{ task: 'work', ...rule }] });
    await send([call('one', '[1]'), call('two', '[1]', '{}, {"chain": [{"options": {"countdown": 5.0}}]}')]);
    expect(await drain()).toEqual(['one', 'two=one']);
  });
});

describe('deduplication (`unique`) of calls with objects', () => {
  const pairs = [
    ['{"add": 1, "times": 2}', '{"times": 2, "add": 1}'],
    ['[[], {"v": {"1": "a\\":", "2": "\\\\"}}]', '[[], {"v": {"2": "\\\\", "1": "a\\":"}}]'],
  ] as const;

  describe.each([
    { rule: {}, callOf: (id: string, value: string) => call(id, `[${value}]`) },
    { rule: {}, callOf: (id: string, value: string) => call(id, '[]', `{"steps": ${value}}`) },
    { rule: { key: 'kwargs.steps' }, callOf: (id: string, value: string) => call(id, '[]', `{"steps": ${value}}`) },
  ])('under the rule $rule', ({ rule, callOf }) => {
    test.each(pairs)('runs %s and %s one at a time, and shares no outcome between them', async (one, two) => {
      const { send, drain, tend } = await lab({ unique: [{ task: 'work', ...rule }] });
      await send([callOf('a1', one), callOf('b1', two), callOf('a2', one.replaceAll(' ', '')), callOf('b2', two)]);
      expect((await tend()).separatedByHeader).toBeUndefined();
      expect(await drain()).toEqual(['a1', 'a2=a1 b1', 'b2=b1']);
    });
  });

  test.each([
    [{}, '{"id": 7, "x": {"a": 1, "b": 2}}', '{"x": {"a": 1, "b": 2}, "id": 7}'],
    [{ key: 'kwargs.id' }, '{"id": 7, "x": {"a": 1, "b": 2}}', '{"id": 7, "x": {"b": 2, "a": 1}}'],
  ])('under the rule %j merges the keyword arguments %s and %s', async (rule, one, two) => {
    const { send, drain } = await lab({ unique: [{ task: 'work', ...rule }] });
    await send([call('one', '[]', one), call('two', '[]', two)]);
    expect(await drain()).toEqual(['one', 'two=one']);
  });
});

describe('deduplication (`unique`) of calls with custom message headers', () => {
  test.each([{}, { key: 'args[0]' }])(
    'runs equal calls with different tenant headers one at a time, and shares results only within a tenant: %j',
    async (key) => {
      const { send, drain, client } = await lab({ unique: [{ task: 'work', ...key }] });
      await send(['n1', 's1', 'n2', 'w1', 's2'].map((id) => withHeaders(id, { _schema_name: id[0] })));
      expect(await drain()).toEqual(['n1', 'n2=n1 s1', 's2=s1 w1']);
      expect(await client.keys('arp:lines:*')).toEqual(['arp:lines:jobs$state']);
    },
  );

  test.each(headerPairs)('and the cache treat the headers %s and %s as %s', async (one, two, verdict) => {
    const { send, drain } = await lab({ unique: [{ task: 'work' }] });
    await send([withHeaderText('one', one), withHeaderText('two', two)]);
    expect(await drain()).toEqual(['one', verdict === 'equal' ? 'two=one' : 'two']);
    expect(cacheKeyWith(one) === cacheKeyWith(two)).toBe(verdict === 'equal');
  });

  test.each([
    [['Sent-At', 'log_*'], { sent_at: 1, log_user: 'x' }],
    [['*'], { tenant: 'x', stamps: { tenant: 'x' }, baggage: 'tenant=x' }],
    [['baggage'], { baggage: 'tenant=x' }],
    [
      ['baggage.user.id', '__django_structlog__.user_id'],
      { baggage: 'user.id=7', __django_structlog__: { user_id: 7 } },
    ],
  ])('with `ignoreHeaders` %j merges calls that differ only in the headers %j', async (ignoreHeaders, headers) => {
    const { send, drain } = await lab({ unique: [{ task: 'work', ignoreHeaders }] });
    await send([withHeaders('one', {}), withHeaders('two', headers)]);
    expect(await drain()).toEqual(['one', 'two=one']);
  });

  test('names the member of `baggage` that prevents deduplication', async () => {
    const { send, tend } = await lab({ unique: [{ task: 'work' }] });
    await send([1, 2].map((nth) => withHeaders(`m${nth}`, { baggage: `app=shop,visit=${nth}` })));
    expect((await tend()).separatedByHeader).toEqual({ work: { header: 'baggage.visit', calls: 1 } });
  });

  test("gives a retried call's result to its duplicates, although a header has changed in the retry", async () => {
    const { send, claim, release, drain } = await lab({ unique: [{ task: 'work' }] });
    await send([withHeaders('one', { sent: 1 }), withHeaders('two', { sent: 1 }), withHeaders('other', { sent: 2 })]);
    const first = await claim();
    await send([withHeaders('one', { sent: 3, retries: 1 })]);
    await release(first);
    expect(await drain()).toEqual(['one', 'two=one other']);
  });

  test('makes a new call wait if it reuses the task id of an earlier call whose replacement tasks (`replace()`) are still running', async () => {
    const { send, claim, release, client } = await lab({ unique: [{ task: 'work' }] });
    await send([withHeaders('export', { tenant: 'north' })]);
    const first = await claim();
    await client.eval(endUniqueLua, 0, '', headerOf(first[0], uniqueHeader), 'export', 'Replaced');
    await release(first);
    await send(['south', 'north'].map((tenant) => withHeaders('export', { tenant })));
    expect(await claim()).toEqual([]);
  });

  const ordered = { perKey: { key: 'task', maxInFlight: 1, strictOrder: true } };
  test.each([{}, ordered])(
    'reports a header whose value differs in every call and therefore prevents deduplication (queue settings: %j)',
    async (rules) => {
      const { send, tend } = await lab({ ...rules, unique: [{ task: 'work' }] });
      await send([1, 2, 3, 4].map((sent) => withHeaders(`m${sent}`, { app: 'shop', sent })));
      expect((await tend()).separatedByHeader).toEqual({ work: { header: 'sent', calls: 3 } });
      await send([withHeaders('again', { app: 'shop', sent: 2 })]);
      expect((await tend()).separatedByHeader).toBeUndefined();
    },
  );
});

describe('deduplication (`unique`) with `includeScheduled`, which also merges calls that have an eta,', () => {
  const rule = { task: 'work', includeScheduled: true };

  test("runs equal calls once, not before the first call's eta, and then gives all of them the result", async () => {
    const { send, tend, claim, finish } = await lab({ unique: [rule] });
    const eta = inMs(500);
    await send([withHeaders('one', { eta }), withHeaders('two', { eta: inMs(HOUR_MS) }), withHeaders('three', {})]);
    expect(await tend()).toMatchObject({ parked: 3, merged: 2 });
    let taken: readonly Delivery[] = [];
    await expect.poll(async () => idsOf((taken = await claim()))).toBe('one');
    expect(Date.now()).toBeGreaterThanOrEqual(Date.parse(eta));
    await finish(taken);
    const merged = await claim();
    expect(merged.map((each) => [headerOf(each, mergedHeader), headerOf(each, 'eta')].join())).toEqual([
      'one,',
      'one,',
    ]);
  });

  test('under `keep: Last` does not run an older call with a longer countdown after a newer call', async () => {
    const { send, drain, client } = await lab({ unique: [{ ...rule, keep: 'Last' }] });
    await send([withHeaders('older', { eta: inMs(HOUR_MS) }), withHeaders('newer', {})]);
    expect(await drain()).toEqual(['newer', 'older=newer']);
    expect(await client.keys('arp:eta:*')).toEqual([]);
  });

  test.each([
    ['its own eta', {}, { eta: inMs(HOUR_MS) }, []],
    ['no eta of the withdrawn call', { eta: inMs(HOUR_MS) }, {}, ['two']],
  ])(
    'runs a duplicate according to its own eta once the first call is cancelled: the duplicate waits for %s',
    async (_name, one, two, runs) => {
      const { send, tend, lines, drain } = await lab({ unique: [rule] });
      await send([withHeaders('one', one), withHeaders('two', two)]);
      await tend();
      await lines.withdraw('jobs', ['one']);
      expect(await drain()).toEqual(runs);
    },
  );

  test('does not start a second series of calls when a task that keeps rescheduling itself is started again', async () => {
    const { send, claim, finish, tend, drain } = await lab({ unique: [rule] });
    await send([withHeaders('start1', {})]);
    const first = await claim();
    await send([withHeaders('next', { parent_id: 'start1', eta: inMs(HOUR_MS) })]);
    await tend();
    await finish(first);
    await send([withHeaders('start2', {}), withHeaders('start3', {})]);
    expect([await drain(), await tend()]).toMatchObject([[], { parked: 3, merged: 2, startable: 0 }]);
  });

  test('does not delay a call until the eta of an equal call that is revoked', async () => {
    const { send, claim, client } = await lab({ unique: [rule] });
    await client.zadd(new BrokerKeys('').revoked, Date.now(), 'revoked');
    await send([withHeaders('revoked', { eta: inMs(HOUR_MS) }), withHeaders('next', {})]);
    const taken = await claim();
    expect(taken.map((each) => [idsOf([each]), each.isWithdrawn === true].join())).toEqual([
      'revoked,true',
      'next,false',
    ]);
  });

  test('can be turned off, so that a call with a countdown waits for its eta like any other message', async () => {
    const { send, tend, drain } = await lab({ unique: [{ task: 'work' }] });
    await send([withHeaders('one', { eta: inMs(HOUR_MS) }), withHeaders('two', {})]);
    expect([await drain(), await tend()]).toMatchObject([['two'], { parked: 0, merged: 0 }]);
  });
});

const tag = (type: string, value: unknown): string => JSON.stringify({ __type__: type, __value__: value });

describe.each([
  [tag('uuid', { hex: '0f8fad5bd9cb469fa16570867728950e' }), '"0f8fad5b-d9cb-469f-a165-70867728950e"'],
  [tag('date', '2026-03-01'), '"2026-03-01"'],
  [tag('datetime', '2026-03-01T08:30:00.250000+01:00'), '"2026-03-01T08:30:00.250000+01:00"'],
  [tag('time', '08:30:00'), '"08:30:00"'],
  [tag('decimal', '-7.50'), '"-7.50"'],
  [tag('decimal', '7'), '7'],
  ['9007199254740993', '"9007199254740993"'],
  ['7', '"7"'],
])('two calls whose key argument is the same value in two encodings, %s and %s,', (one, two) => {
  const calls = (...values: string[]): string[] => values.map((value, at) => call(`m${at}`, `[${value}]`));

  test('run one at a time and in order under a `perKey` limit of one', async () => {
    const { send, drain } = await lab({ perKey: { key: 'args[0]', maxInFlight: 1 } });
    await send(calls(one, two, two, one));
    expect(await drain()).toEqual(['m0', 'm1', 'm2', 'm3']);
  });

  test('share the `perKey` concurrency limit and rate limit', async () => {
    const { send, claim, finish, setRules } = await lab({ perKey: { key: 'args[0]', maxInFlight: 1 } });
    const [first, second, third] = calls(two, one, two);
    await send([first!]);
    const held = await claim();
    await send([second!]);
    expect(idsOf(await claim())).toBe('');
    await setRules({ perKey: { key: 'args[0]', maxInFlight: 1, rateLimit: '1/h' } });
    await finish(held);
    let next: readonly Delivery[] = [];
    await expect.poll(async () => (next = await claim())).toHaveLength(1);
    await finish(next);
    await send([third!]);
    expect([idsOf(next), idsOf(await claim())]).toEqual(['m1', '']);
  });

  test.each([{}, { perKey: { key: 'args[0]' } }])(
    'are merged by a `unique` rule on that argument (other queue settings: %j)',
    async (perKey) => {
      const { send, drain } = await lab({ ...perKey, unique: [{ task: 'work', key: 'args[0]' }] });
      for (const values of [calls(one, two), calls(two, one)]) {
        await send(values);
        expect(await drain()).toEqual(['m0', 'm1=m0']);
      }
    },
  );

  test('are not merged by a `unique` rule that compares all arguments', async () => {
    const { send, drain } = await lab({ unique: [{ task: 'work' }] });
    await send(calls(one, two));
    expect(await drain()).toEqual(['m0 m1']);
  });
});

describe('a queue whose key expression lists alternatives, such as a keyword argument or a positional one,', () => {
  const key = 'kwargs.tenant | args[0]';
  const calls = [call('named', '[]', '{"tenant": "acme"}'), call('positional', '["acme"]'), call('neither')];

  test('applies one `perKey` limit whichever alternative matches, and counts messages that match none', async () => {
    const { send, tend, drain } = await lab({ perKey: { key, maxInFlight: 1 } });
    await send(calls);
    expect(await tend()).toMatchObject({ keyed: 3, missingKey: 1 });
    expect(await drain()).toEqual(['named neither', 'positional']);
  });

  test('merges calls under `unique` whichever alternative matches', async () => {
    const { send, tend, drain } = await lab({ unique: [{ task: 'work', key }] });
    await send(calls);
    expect(await tend()).toMatchObject({ keyed: 3, missingKey: 1 });
    expect(await drain()).toEqual(['named neither', 'positional=named']);
  });

  test('still delivers nothing while paused', async () => {
    const { send, drain } = await lab({ paused: true, perKey: { key } });
    await send(calls);
    expect(await drain()).toEqual([]);
  });
});

describe('`perKey.strictOrder`, which runs the tasks of one key in the order sent', () => {
  const perKey = { key: 'kwargs.tenant', maxInFlight: 1 };

  test.each([
    [{ strictOrder: true }, ['a1', 'a2', 'a3']],
    [{}, ['a2', 'a3', 'a1']],
  ])(
    'a retried task (a1) keeps its place ahead of later tasks with the same key only under `strictOrder`: %j gives the order %j',
    async (option, order) => {
      const { send, claim, release, drain } = await lab({ perKey: { ...perKey, ...option } });
      await send(['a1', 'a2', 'a3'].map((id) => ofTenant(id)));
      const first = await claim();
      await send([ofTenant('a1', { retries: 1 })]);
      await release(first);
      expect(await drain()).toEqual(order);
    },
  );

  test('the tasks of a suspended Workflow wait, and other tasks with the same key may overtake them', async () => {
    const { send, tend, lines, drain } = await lab({ perKey: { ...perKey, strictOrder: true } });
    await send(['a1', 'a2', 'a3', 'a4'].map((id) => ofTenant(id)));
    await tend();
    await lines.setAside('jobs', ['a1', 'a2', 'a4'], HOUR_MS);
    expect(await drain()).toEqual(['a3']);
    await lines.setAside('jobs', ['a1', 'a2', 'a4'], 0);
    expect(await drain()).toEqual(['a1', 'a2', 'a4']);
  });

  test('a later task with the same key does not overtake the retry of a task that was started with `replace()`', async () => {
    const { send, claim, release, drain, client } = await lab({ perKey: { ...perKey, strictOrder: true } });
    await send([ofTenant('a1')]);
    const first = await claim();
    const header = headerOf(first[0], uniqueHeader);
    await client.eval(endUniqueLua, 0, '', header, 'a1', 'Replaced');
    const replacement = { [replacedCallsHeader]: JSON.stringify([[header, 'a1']]) };
    await send([ofTenant('a1', replacement)]);
    await release(first);
    const second = await claim();
    await send([ofTenant('a1', { ...replacement, retries: 1, eta: inMs(HOUR_MS) }), ofTenant('a2')]);
    await release(second);
    expect([idsOf(second), await drain()]).toEqual(['a1', []]);
  });

  test('tasks wait for the countdown of a retry with the same key, and tasks with other keys do not', async () => {
    const { send, claim, release, drain, tend } = await lab({ perKey: { ...perKey, strictOrder: true } });
    await send(['a1', 'a2'].map((id) => ofTenant(id)));
    const first = await claim();
    await send([ofTenant('a1', { retries: 1, eta: inMs(HOUR_MS) }), ofTenant('b1')]);
    await release(first);
    expect([await drain(), await tend()]).toMatchObject([['b1'], { parked: 1, startable: 0 }]);
  });
});
