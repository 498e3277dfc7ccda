import { expect, test } from 'vitest';
import { convertCommand } from '#cli/kubectl/init/from/convert-command.ts';
import { whyNotServed, type Pools } from '#cli/kubectl/init/from/queue-coverage.ts';
import {
  concurrencyOfWorker,
  queuesOfWorker,
  withoutSharedAnswers,
  type QueueReport,
} from '#cli/kubectl/init/from/running-workers.ts';
import { found } from './running-pod.ts';

test("`kubectl arpeggio init --from` reads a worker's options from its running process if a start script hides them, and prints none of the worker's secrets", () => {
  const worker = '/v/bin/python3.12 /v/bin/celery -A shop worker -Q mail -P threads';
  const variables = 'HOME=/home/app DJANGO_SETTINGS_MODULE=prod SIGNING=hunter2 CELERY_WORKER_CONCURRENCY=5';
  const { workers } = found(['/start'], ['sh /start'], [worker, variables], [worker, variables, { parent: 2 }]);
  expect(workers).toHaveLength(1);
  const converted = convertCommand(workers[0]!);
  expect(converted.value).toMatchObject({
    app: 'shop',
    queues: ['mail'],
    concurrency: 5,
    celery: { pool: 'threads' },
    python: ['/v/bin/python'],
    workingDir: '/src',
    env: [{ name: 'DJANGO_SETTINGS_MODULE', value: 'prod' }],
  });
  expect(JSON.stringify(converted)).toContain('the command sets SIGNING');
  expect(JSON.stringify(converted)).not.toContain('hunter2');
});

test("`kubectl arpeggio init --from` takes a shell-computed option such as `-c $(nproc)` from the running worker's process title", () => {
  const script = ['sh', '-c', 'celery -A shop worker -c $(nproc)'];
  const { workers } = found(script, ['[celeryd: celery@pod-1:MainProcess] -active- (-A shop worker -c 6)']);
  expect(convertCommand(workers[0]!)).toMatchObject({ value: { concurrency: 6 }, notices: [] });
});

test('`kubectl arpeggio init --from` finds each Celery worker and beat that supervisord starts in a pod', () => {
  const { workers, beats } = found(
    ['supervisord'],
    ['python /usr/bin/supervisord'],
    ['python -m celery -A shop worker -Q a'],
    ['python -m celery -A shop worker -Q b'],
    ['python -m celery -A shop beat'],
  );
  expect([workers.map(({ command }) => command.options.get('--queues')), beats.length]).toEqual([['a', 'b'], 1]);
});

test('`kubectl arpeggio init --from` finds two workers with the same command line, and takes no child for a worker', () => {
  const worker = 'python -m celery -A shop worker';
  const parents = [1, 1, 2, 3].map((parent) => [worker, '', { parent }] as const);
  const { workers } = found(['supervisord'], ['python /usr/bin/supervisord'], ...parents);
  expect(workers.map(({ running }) => running?.process?.pid)).toEqual(['2', '3']);
});

test("`kubectl arpeggio init --from` takes the running worker's Python if the script celery is in another folder", () => {
  const command = '/opt/packages/bin/celery -A shop worker';
  const { workers } = found(command.split(' '), [`/usr/local/bin/python3 ${command}`]);
  expect(convertCommand(workers[0]!).value.python).toEqual(['/usr/local/bin/python3']);
});

const queues = (...names: string[]) => names.map((name) => ({ name, isBroadcast: false }));
const report = (workers: QueueReport['workers']): QueueReport => ({
  broker: 'redis://redis',
  keyPrefix: '',
  configured: queues('default', 'slow'),
  workers,
  concurrency: Object.fromEntries(Object.keys(workers).map((node) => [node, 3])),
});

test.each<[string, QueueReport | undefined, string[] | undefined]>([
  [
    '-m celery -A shop worker -Q a',
    report({ 'celery@pod-1': queues('a', 'added', 'celery@pod-1.dq2') }),
    ['a', 'added'],
  ],
  ['-m celery -A shop worker -n a@%n', report({ 'a@pod-1': queues('a'), 'b@pod-1': queues('b') }), ['a']],
  ['-m celery -A shop worker -n fixed', report({ 'celery@fixed': queues('a') }), ['a']],
  ['-m celery -A shop worker -X slow', report({ 'celery@pod-2': queues('a') }), ['default']],
  ['-m celery -A shop worker -Q a', undefined, ['a']],
  ['-m celery -A shop worker', undefined, undefined],
  ['worker.py', report({ 'any@pod-1': queues('a') }), ['a']],
  ['worker.py', report({}), undefined],
])(
  "the CLI finds a running worker's queues from its remote control reply, falling back to its command line: python %s (case %#)",
  (words, given, names) => {
    const [worker] = found(['/start'], [`python ${words}`]).workers;
    expect(queuesOfWorker(worker!, given)?.queues.map(({ name }) => name)).toEqual(names);
  },
);

test("when two running Celery workers have the same node name, each worker's queues are taken from its own command line", () => {
  const commands = ['a', 'b', 'c -n c@%h'].map((options) => [`python -m celery -A shop worker -Q ${options}`] as const);
  const { workers } = found(['supervisord'], ['s6-svscan'], ...commands);
  const own = withoutSharedAnswers(report({ 'celery@pod-1': queues('a', 'b'), 'c@pod-1': queues('c', 'd') }), workers);
  expect(workers.map((each) => queuesOfWorker(each, own)?.queues)).toEqual([
    queues('a'),
    queues('b'),
    queues('c', 'd'),
  ]);
  expect(workers.map((each) => concurrencyOfWorker(each, own))).toEqual([undefined, undefined, 3]);
});

const ready = { conditions: [{ type: 'Ready', status: 'True', observedGeneration: 2 }] };

test.each<
  [string, { pool?: object; spec?: object; queue?: object; old?: object; broker?: string; keyPrefix?: string }, RegExp?]
>([
  ['a ready pool serves it under another name of the Service', { broker: 'redis://:pw@redis.shop.svc.cluster.local' }],
  [
    'both use the default virtual host',
    { broker: 'amqp://mq/%2F', old: { on: { broker: 'pyamqp://u:**@mq:5672//', keyPrefix: '' } } },
  ],
  ['the pool has another queue', { queue: { queueName: 'celery' } }, /create a TaskQueue/],
  ['the pool does not list it', { spec: { queues: ['other'] } }, /add it to the pool/],
  ['the pool has changed since it was ready', { pool: { metadata: { name: 'new', generation: 3 } } }, /not ready/],
  [
    'no pod has started since the queue was added to the pool',
    { pool: { status: { ...ready, template: { state: 'Unverified' } } } },
    /no pod with the current settings/,
  ],
  ['the followed Deployment has just changed', { pool: { status: { ...ready, observedGeneration: 1 } } }, /not ready/],
  ['the pool is paused', { spec: { paused: true } }, /pool new is paused/],
  ['the queue is paused', { queue: { paused: true } }, /TaskQueue mail is paused/],
  [
    'the pool has another database',
    { broker: 'redis://:pw@redis/1' },
    /uses redis.shop:6379\/0, .* names redis.shop:6379\/1$/,
  ],
  ['the pool has another key prefix', { keyPrefix: 'shop:' }, /key prefix shop:/],
  [
    'it is a Broadcast that the pool misses',
    { old: { isBroadcast: true }, spec: { runtime: 'Celery', celery: { consumeBroadcasts: false } } },
    /consumeBroadcasts/,
  ],
  ['it is a Broadcast that the pool consumes', { old: { isBroadcast: true }, spec: { runtime: 'Celery' } }],
])(
  "`kubectl arpeggio can-stop` accepts an old worker's queue as taken over only if a ready WorkerPool serves that queue on the same broker (case: %s)",
  (_when, { pool, spec, queue, old, broker = 'redis://redis', keyPrefix = '' }, says) => {
    const pools = {
      namespace: 'shop',
      pools: [
        { metadata: { name: 'new', generation: 2 }, spec: { queues: ['mail'], ...spec }, status: ready, ...pool },
      ],
      queues: [{ metadata: { name: 'mail' }, spec: { connection: 'arpeggio', ...queue } }],
      brokers: new Map([['arpeggio', { broker, keyPrefix }]]),
    } as unknown as Pools;
    const on = { broker: 'redis://:**@redis:6379//', keyPrefix: '' };
    expect(whyNotServed({ name: 'mail', isBroadcast: false, on, ...old }, pools) ?? 'served').toMatch(
      says ?? /^served$/,
    );
  },
);
