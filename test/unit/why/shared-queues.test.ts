import { expect, test } from 'vitest';
import { warnOfSharedQueues } from '#cli/kubectl/init/init.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { poolRow } from '../../../dashboard/server/rows/pool-row.ts';
import { pool, queue } from '../../support/fixtures/why-objects.ts';
import { listOf, performed } from '../cli/kubectl/fake-call.ts';

const serving = (name: string, app: string, more: object = {}) =>
  pool(name, {}, { queues: ['default'], celery: { app }, ...more });
const queues = [
  queue('default', { waiting: 0 }, { queueName: 'celery' }),
  queue('same', { waiting: 0 }, { queueName: 'celery' }),
  queue('apart', { waiting: 0 }, { queueName: 'celery', connection: 'other' }),
];

test.each([
  { why: 'another app', other: serving('b', 'blog'), warns: true },
  { why: 'another TaskQueue of the same queue', other: serving('b', 'blog', { queues: ['same'] }), warns: true },
  { why: 'the same app', other: serving('b', 'shop'), warns: false },
  { why: 'the same app, spelt out', other: serving('b', 'shop.celery:app'), warns: false },
  { why: 'another connection', other: serving('b', 'blog', { queues: ['apart'] }), warns: false },
  { why: 'a paused pool', other: serving('b', 'blog', { paused: true }), warns: false },
])(
  'two pools on one queue cause a warning only if they run different Celery apps (second pool with $why: $warns)',
  ({ other, warns }) => {
    const whole = [serving('a', 'shop'), other];
    for (const pools of [whole, whole.map((each) => poolRow(each).seen)]) {
      const found = findTroubles({ queues, pools }).filter(({ why }) => why.cause === 'QueueSharedByApps');
      expect(found).toMatchObject(warns ? [{ name: 'a', level: 'Warning', sufferers: [{ name: 'b' }] }] : []);
    }
  },
);

test.each([
  { app: 'tasks', image: 'registry.example/acme/blog:1', warns: true },
  { app: 'config.celery', image: 'registry.example/other/shop:1', warns: true },
  { app: 'tasks', image: 'mirror:5000/acme/shop:2@sha256:0', warns: false },
  { app: 'tasks', image: 'acme/shop-gpu', warns: false },
  { app: 'shop.tasks', image: 'registry.example/acme/reports:1', warns: false },
])(
  'two pools on one queue with the same generic app name cause a warning if their images are unrelated ($app in $image: $warns)',
  ({ app, image, warns }) => {
    const whole = [serving('a', app, { image: 'registry.example/acme/shop:1' }), serving('b', app, { image })];
    for (const pools of [whole, whole.map((each) => poolRow(each).seen)]) {
      const found = findTroubles({ queues, pools }).filter(({ why }) => why.cause === 'QueueSharedByApps');
      expect(found.map(({ why }) => why.sentence.includes(`b (app ${app} in ${image})`))).toEqual(warns ? [true] : []);
    }
  },
);

test.each([
  {
    name: 'b',
    says: /^warning: .*TaskQueue default \(celery .*: a \(app shop\), b \(app blog\)\..*task_default_queue/,
  },
  { name: 'a', says: /^$/ },
])(
  "`arpeggio init` warns if another app's pool serves the same queue, unless the new pool ($name) replaces that pool",
  async ({ name, says }) => {
    const manifests = [
      { kind: 'TaskQueue', metadata: { name: 'default' }, spec: { queueName: 'celery' } },
      { kind: 'WorkerPool', metadata: { name }, spec: { queues: ['default'], celery: { app: 'blog' } } },
    ].map((object) => JSON.stringify({ apiVersion: 'arpeggio.dev/v1alpha1', ...object }));
    const { out, err } = await performed((call) => warnOfSharedQueues(call, manifests.join('\n---\n')).then(() => 0), {
      answer: ({ path }) => listOf(path.endsWith('/workerpools') ? [serving('a', 'shop')] : []),
    });
    expect([out, err]).toEqual(['', expect.stringMatching(says)]);
  },
);
