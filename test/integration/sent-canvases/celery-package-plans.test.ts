// `arpeggio_celery` decides by itself which canvases workers drive, and numbers their steps. The operator must come to the
// same plan from the recorded message, or a takeover would repeat or skip steps.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { classifyCanvasMessage } from '#core/runs/from-celery/classify-canvas-message.ts';
import { chooseDriver } from '#core/runs/worker-driven/choose-driver.ts';
import type { DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import { nativeRunOf } from '#core/runs/worker-driven/native-messages.ts';
import { encodedIdOf, type RecordMeta } from '#core/runs/worker-driven/run-record.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { runPython } from '../../support/celery/celery.ts';
import { isComparable } from '../../support/celery-canvas/observed.ts';
import { randomCanvases } from '../../support/celery-canvas/random-canvas.ts';
import { plainConnection } from '../../support/connection.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = fileURLToPath(new URL('../celery/observed.py', import.meta.url));
const env = { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
const seed = Number(process.env['ARPEGGIO_CANVAS_SEED'] ?? 1);
const redis = redisFixture();

const rule: DirectRule = {
  version: 1,
  taskQueue: 'workflows',
  prefix: '',
  indexPrefix: 'arp:test:',
  uidTag: '0123abcd',
  queues: { celery: { app: 'one' }, big: { app: 'another' } },
};

function decoded(text: string): TaskMessage {
  const message = decodeTaskMessage(text);
  if (!message.ok) throw new Error(message.error.message);
  return message.value;
}

/** The steps that the operator would record for an `arpeggio.run` message. Undefined if it leaves it to the engine. */
function operatorsStepsOf(text: string, uid: string): RecordMeta['steps'] | undefined {
  const message = decoded(text);
  const nowMs = Date.now();
  const judged = classifyCanvasMessage(message, { nowMs, taskQueueOf: (queue) => queue });
  if (judged.verdict !== 'Run') throw new Error(`the operator refuses ${message.argsText}`);
  const { canvas } = judged;
  const facts = { bytes: message.argsText.length, settings: {}, nowMs };
  const driver = chooseDriver(canvas, { ...facts, routeOf: ({ queue = '' }) => ({ ...rule.queues[queue], queue }) });
  if (driver.driver === 'Engine') return undefined;
  const sender = { readsResult: false, servesHighestFirst: false, newId: () => 'new', origin: 'test' };
  return nativeRunOf({ ...driver, ...sender, canvas, uid, nowMs }).steps;
}

test(`the Python package arpeggio_celery and the operator compute the same execution plan for random canvases (seed ${seed})`, async () => {
  // The test writes the operator's rule itself, and compares raw keys.
  const client = redis.client({ db: 0 });
  const keys = new BrokerKeys('');
  await client.hset(keys.traffic, 'workflows', '0 0 0 1 1');
  await client.hset(keys.directRule('workflows'), 'rule', JSON.stringify(rule));
  await client.sadd(`${rule.indexPrefix}direct`, 'workflows');
  const input = JSON.stringify((await randomCanvases(seed, 500)).filter(isComparable));
  const source = `
import sys, arpeggio_celery
from observed import *
arpeggio_celery.install(app)
send_all('installed', json.load(sys.stdin), ${seed})`;
  await runPython({ app, connection: plainConnection(redis.url(0)), env, input }, source);

  const records = await Promise.all((await client.keys('arp:canvas:*')).map((key) => client.hgetall(key)));
  const firstIds = new Map<string, string>();
  for (const { meta = '', message = '' } of records) {
    const { uid, steps } = JSON.parse(meta) as RecordMeta;
    expect(steps, decoded(message).argsText).toEqual(operatorsStepsOf(message, uid));
    for (const { id = '', step, needs } of steps) if (needs.length === 0) firstIds.set(id, encodedIdOf(uid, step));
  }
  expect(records.length).toBeGreaterThan(50);

  const lists = [
    ...(await client.keys('celery')),
    ...(await client.keys('celery\x06*')),
    ...(await client.keys('big*')),
  ];
  const sent = (await Promise.all(lists.map((key) => client.lrange(key, 0, -1)))).flat().map(decoded);
  const steps = sent.filter(({ headers }) => headers.has('arpeggio_canvas'));
  expect(new Map(steps.map((each) => [each.id, stepIdOf(each)]))).toEqual(firstIds);

  const others = await client.lrange('workflows', 0, -1);
  const drivable = others.filter((text) => operatorsStepsOf(text, '00000000-0000') !== undefined);
  expect(others.length).toBeGreaterThan(10);
  expect(drivable.map((text) => decoded(text).argsText)).toEqual([]);
});
