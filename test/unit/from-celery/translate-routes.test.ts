import { describe, expect, test } from 'vitest';
import { translateRoutes } from '#core/runs/from-celery/app/translate-routes.ts';

function translated(value: unknown) {
  const result = translateRoutes(value);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

const rest = { name: 'default', spec: { queueName: 'celery' } };
const feeds = { name: 'feeds', spec: { routes: ['feed.*', 'web.load'] } };

describe("generating TaskQueues from a Celery app's settings", () => {
  test.each([
    { why: 'an object', routes: { 'feed.*': { queue: 'feeds' }, 'web.load': 'feeds' } },
    {
      why: 'a list of pairs within a list',
      routes: [
        [
          ['feed.*', { queue: 'feeds' }],
          ['web.load', 'feeds'],
        ],
      ],
    },
    {
      why: 'a list of objects',
      routes: [{ 'feed.*': { queue: 'feeds', routing_key: 'feed' } }, { 'web.load': 'feeds', 'feed.*': 'late' }],
    },
  ])('task_routes is translated when given as $why', ({ routes }) => {
    expect(translated({ 'celery@a': { task_routes: routes }, 'celery@b': {} }).queues).toEqual([feeds, rest]);
    expect(translated(routes).queues).toEqual([feeds, rest]);
  });

  test("Celery's default queue becomes the TaskQueue named `default`", () => {
    const settings = { task_default_queue: 'Main_1', task_routes: { a: 'Main_1', b: 'Big.Ones' } };
    expect(translated({ 'w@h': settings }).queues).toEqual([
      { name: 'default', spec: { queueName: 'Main_1', routes: ['a'] } },
      { name: 'big.ones', spec: { queueName: 'Big.Ones', routes: ['b'] } },
    ]);
    expect(translated({ 'w@h': { broker_url: 'redis://x' } }).queues).toEqual([rest]);
  });

  test.each([
    { routes: ['<function route at 0x7f>', { a: 'b' }], says: 'which only Celery can evaluate' },
    { routes: [["re.compile('(a|b)')", { queue: 'q' }]], says: 'is neither a task name nor a glob' },
    { routes: { a: { priority: 3 } }, says: 'the route of a sets priority' },
    { routes: { a: { routing_key: 'q' } }, says: 'so Celery sends it to the default queue celery' },
    { routes: { a: { exchange: 'jobs', routing_key: 'q' } }, says: 'sends the routing key q to no queue' },
    { routes: { a: { exchange: 'jobs', routing_key: '********' } }, says: 'hides its routing key' },
    { routes: { 'api.load': '********' }, says: 'hides its queue' },
    { routes: { a: { queue: 'q', priority: 3 } }, says: 'the route of a sets priority' },
    { routes: { a: { queue: 'a,b' } }, says: 'has a name that is not valid for a TaskQueue' },
    { routes: { 'a.*': 'one', 'a.b*': 'other' }, says: 'Celery sends tasks that match both a.* and a.b* to one' },
  ])('a route that cannot be translated exactly gets a warning: $says', ({ routes, says }) => {
    expect(translated({ task_routes: routes }).warnings).toEqual([expect.stringContaining(says)]);
  });

  test.each([
    { CELERY_TASK_DEFAULT_QUEUE: 'site', CELERY_TASK_ROUTES: { a: { queue: 'heavy' } } },
    { CELERY_DEFAULT_QUEUE: 'site', CELERY_ROUTES: { a: { queue: { name: 'heavy' } } } },
    { JOBS_TASK_DEFAULT_QUEUE: 'site', JOBS_TASK_ROUTES: { a: 'heavy' }, task_routes: null },
  ])('the setting names of Django and of Celery 3 are recognised: %j', (settings) => {
    const queues = [
      { name: 'heavy', spec: { routes: ['a'] } },
      { name: 'default', spec: { queueName: 'site' } },
    ];
    expect(translated({ 'w@h': settings })).toEqual({ queues, warnings: [] });
    expect(translated(settings)).toEqual({ queues, warnings: [] });
  });

  test('each router function in `task_routes` gets a warning, and a route table in the same list is still translated', () => {
    const { queues, warnings } = translated({ task_routes: ['shop.by_size', 'shop.by_app'] });
    expect(queues).toEqual([rest]);
    expect(warnings).toEqual([expect.stringContaining('shop.by_size'), expect.stringContaining('shop.by_app')]);
    expect(translated(['shop.by_size', { 'feed.*': 'feeds', 'web.load': 'feeds' }]).queues).toEqual([feeds, rest]);
  });

  test('a glob in an earlier route table takes precedence over an exact task name in a later table', () => {
    expect(translated([{ 'a.*': 'one' }, { 'a.b': 'other' }]).queues).toEqual([
      { name: 'one', spec: { routes: ['a.*'] } },
      rest,
    ]);
  });

  const jobs = { name: 'jobs', type: 'topic' };
  test.each([
    {
      form: 'an object',
      queues: {
        celery: { exchange: 'jobs', exchange_type: 'topic' },
        images: {
          exchange: 'jobs',
          exchange_type: 'topic',
          routing_key: 'jobs.*.#',
          queue_arguments: { 'x-max-priority': 5 },
        },
      },
    },
    {
      form: 'inspect conf shows it',
      queues: [
        { name: 'celery', exchange: jobs, routing_key: 'celery', max_priority: null, bindings: [] },
        { name: 'images', exchange: null, max_priority: 5, bindings: [{ exchange: jobs, routing_key: '#.small' }] },
      ],
    },
  ])("a route's routing key is resolved to its queue when `task_queues` is given as $form", ({ queues }) => {
    const settings = { task_queues: queues, task_routes: { resize: { routing_key: 'jobs.image.small' } } };
    expect(translated(settings)).toEqual({
      queues: [{ name: 'images', spec: { maxPriority: 5, routes: ['resize'] } }, rest],
      warnings: [],
    });
  });

  test('queues that Python serialized as strings are read with a warning, and no two TaskQueues get the same name', () => {
    const printed = ['a_b', 'a-b', 'default'].map(
      (name) => `<unbound Queue ${name} -> <unbound Exchange ''(direct)> -> >`,
    );
    const { queues, warnings } = translated({ task_queues: printed });
    expect(queues.map(({ name, spec }) => `${name} ${String(spec['queueName'])}`)).toEqual([
      'a-b a_b',
      'a-b-2 a-b',
      'default-2 default',
      'default celery',
    ]);
    expect(warnings).toEqual([expect.stringContaining('lacks queue_arguments')]);
  });

  test('globs in `task_routes` get no warning if the more specific glob comes first, since TaskQueues then route tasks the same way', () => {
    expect(translated({ 'a.b*': 'other', 'a.*': 'one', 'c.*': 'one' }).warnings).toEqual([]);
  });

  test.each([3, 'text', { a: 1 }])("input that is not a Celery app's settings is rejected: %j", (value) => {
    expect(translateRoutes(value)).toEqual({
      ok: false,
      error: expect.stringContaining('neither a canvas nor') as string,
    });
  });
});
