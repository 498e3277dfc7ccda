import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runPython, startCeleryWorker, type CeleryWorker } from '../../support/celery/celery.ts';
import { gateFixture } from '../../support/processes/task-gates.ts';
import { WorkerHarness } from '../../support/processes/worker-harness.ts';
import { brokerOf } from '../../support/redis/clients.ts';

const folder = new URL('../worker/', import.meta.url).pathname;
const app = `${folder}event_app.py`;
const newGate = gateFixture();
let harness: WorkerHarness;

beforeAll(async () => {
  harness = await WorkerHarness.open(`${folder}event-tasks.ts`);
  const env = { ARPEGGIO_POOL: 'ours', ARPEGGIO_POD_NAME: 'p-0' };
  await harness.addWorker({ concurrency: 1, queues: 'ours', env });
});
afterAll(() => harness.close());

interface CeleryEvent {
  readonly type: string;
  readonly hostname: string;
  readonly uuid?: string;
  readonly [field: string]: unknown;
}

const types = [
  'worker-heartbeat',
  'task-received',
  'task-started',
  'task-succeeded',
  'task-failed',
  'task-retried',
  'task-revoked',
];

/**
 * Enables events and returns what Celery's reader hears. Once it hears anything, it sends one task for each way to end
 * to both queues. The reader wakes the workers when it starts, and Celery answers that with a shorter heartbeat than its
 * regular one: the test compares the regular ones.
 */
const capture = `
import json
events, missing = [], {(queue, type) for queue in ("ours", "theirs") for type in ${JSON.stringify(types)}}
def hear(event):
    if not events:
        for queue in ("ours", "theirs"):
            app.send_task("add", (1, 2), queue=queue)
            app.send_task("fails", queue=queue)
            app.send_task("again", queue=queue)
            app.send_task("add", (0, 0), queue=queue, expires=-10)
    if event["type"] == "worker-heartbeat" and "active" not in event:
        return
    events.append(event)
    missing.discard(("ours" if event["hostname"] == "ours@p-0" else "theirs", event["type"]))
    if not missing:
        raise KeyboardInterrupt
with app.connection() as connection:
    app.control.enable_events(reply=True, limit=2, timeout=60)
    try:
        app.events.Receiver(connection, handlers={"*": hear}).capture(limit=None, timeout=None)
    except KeyboardInterrupt:
        print(json.dumps(events))`;

/** The fields of an event, with the type of each value. */
function formOf(event: CeleryEvent | undefined): object {
  const typeOf = (value: unknown): string => (Array.isArray(value) ? 'list' : value === null ? 'null' : typeof value);
  return Object.fromEntries(Object.entries(event ?? {}).map(([name, value]) => [name, typeOf(value)]));
}

describe("a consumer of Celery's events", () => {
  let celery: CeleryWorker;
  let events: readonly CeleryEvent[] = [];

  beforeAll(async () => {
    const options = { app, connection: harness.connection };
    celery = await startCeleryWorker({ ...options, queues: ['theirs'], concurrency: 1 });
    await harness.untilWorkersReply(2);
    events = JSON.parse(await runPython(options, capture)) as readonly CeleryEvent[];
  });
  afterAll(() => celery.stop());

  test.each(types)('receives %s from the TypeScript worker with the fields that Celery sends', (type) => {
    const [ours, theirs] = [true, false].map((isOurs) =>
      events.find((event) => event.type === type && (event.hostname === 'ours@p-0') === isOurs),
    );
    // Celery shifts times by `utcoffset`: see core/celery/control/event.ts.
    expect({ ...formOf(ours), utcoffset: 'number' }).toEqual(formOf(theirs));
  });
});

test("a TypeScript task that blocks the main thread does not stop its worker's heartbeat events", async () => {
  const gate = newGate();
  const reader = new Redis(harness.redis.url);
  let heard = 0;
  reader.on('message', () => (heard += 1));
  const id = await harness.send('blocks', [gate.path], { queue: 'ours' });
  await harness.until(async () => ((await harness.brokerKeys.hlen('unacked')) === 1 ? true : undefined), 'the claim');
  const { prefix, db } = brokerOf(harness.connection);
  await reader.subscribe(`${prefix}/${db}.celeryev/worker.heartbeat`);
  await expect.poll(() => heard).toBeGreaterThan(1);
  expect(await harness.resultKeys.get(`celery-task-meta-${id}`)).toBeNull();
  gate.open();
  expect((await harness.meta(id)).result).toBe('free');
  reader.disconnect();
});
