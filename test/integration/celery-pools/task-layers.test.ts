// Pins the order of the launcher's wrappers. Each task of `celery/layers.py` returns the modules on its stack.
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { runPython, withGreenPools, withSentry } from '../../support/celery/celery.ts';
import { localCeleryFixture } from '../../support/celery/suite-fixtures.ts';
import { withBroker } from '../../support/connection.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = join(import.meta.dirname, '../celery/layers.py');
const redis = redisFixture();
const rabbit = rabbitFixture();
let labs = 10;

type Pool = NonNullable<LaunchOptions['pool']>;
type Broker = 'Redis' | 'RabbitMQ';

async function stacksIn(pool: Pool, broker: Broker, tasks: readonly string[], env = {}): Promise<unknown> {
  const connection = withBroker(redis.connection((labs += 1)), broker === 'Redis' ? undefined : rabbit.url);
  const options = { app, connection, requirements: 'SENTRY' in env ? withSentry : withGreenPools };
  const worker = await startLaunched({ ...options, podUid: `pod-${labs}`, pool, env });
  onTestFinished(() => worker.stop());
  return JSON.parse(await runPython(options, `import layers; layers.print_stacks(${JSON.stringify(tasks)})`));
}

const outer = 'step_endings around_tasks primary_calls dead_contexts throttle';
const inner = 'errbacks arguments halves';

function expectedIn(pool: Pool, broker: Broker): Record<string, string> {
  const inThread = (stack: string): string => (pool === 'asyncio' ? `blocking_calls ${stack}` : stack);
  const plain = `capture merged_calls dead_contexts failed_tasks tracer ${outer} ${inner}`;
  const layers = {
    before_start: 'calls step_endings around_tasks',
    plain,
    with_call: `capture merged_calls dead_contexts failed_tasks tracer ${outer} __call__ ${inner}`,
    ...(pool !== 'gevent' && pool !== 'eventlet' && { coroutine: `${plain} tasks` }),
  };
  return {
    ...layers,
    ...Object.fromEntries(Object.entries(layers).map(([task, stack]) => [`late_${task}`, stack])),
    wrapped_in_hook: layers.with_call,
    receiving: `${broker === 'Redis' ? '' : 'parking '}screening arguments hooks`,
    replacing: [
      inThread('late_writes step_endings around_tasks replacement streamed_lists primary_calls open_parts'),
      pool === 'asyncio' ? inThread(`prepared_sending ${inThread('prepared_sending')}`) : 'prepared_sending',
      broker === 'Redis' ? 'retrying_publisher' : 'retrying_publisher alarms retrying_publisher',
    ].join(' '),
    storing: `late_writes step_endings ignored_results ${inThread('late_writes')} base_classes client_ids refused_results one_trip_results`,
  };
}

const otherPools = ['threads', 'solo', 'gevent', 'eventlet', 'asyncio'] as const;

test.for<readonly [Pool, Broker]>([
  ['prefork', 'Redis'],
  ['threads', 'RabbitMQ'],
  ...inFullRun(['prefork', 'RabbitMQ'], ...otherPools.map((pool) => [pool, 'Redis'] as const)),
  ...inFullRun(...otherPools.slice(1).map((pool) => [pool, 'RabbitMQ'] as const)),
])(
  "Arpeggio's wrappers around a Celery task nest in the same order, however early or late the task is registered (%s pool, %s)",
  async ([pool, broker]) => {
    const expected = expectedIn(pool, broker);
    expect(await stacksIn(pool, broker, Object.keys(expected))).toEqual(expected);
  },
);

test.for<readonly [Pool, string, string]>([
  ['prefork', 'fork', 'Sentry capture merged_calls dead_contexts failed_tasks'],
  ...inFullRun(
    ['threads', 'fork', 'capture merged_calls dead_contexts failed_tasks Sentry'],
    ['prefork', 'spawn', 'Sentry capture merged_calls dead_contexts failed_tasks'],
  ),
])(
  "Sentry's Celery integration wraps Arpeggio's task wrappers, so that it sees their errors (%s pool, start method %s)",
  async ([pool, START_METHOD, aroundTracer]) => {
    // A spawned process does not get the signal in which the late task is registered.
    const tasks = START_METHOD === 'spawn' ? ['coroutine'] : ['coroutine', 'late_coroutine'];
    const expected = tasks.map((task) => [task, `${aroundTracer} tracer Sentry ${outer} ${inner} tasks`]);
    expect(await stacksIn(pool, 'Redis', tasks, { SENTRY: '1', START_METHOD })).toEqual(Object.fromEntries(expected));
  },
);

describe('in the local runner `arpeggio run`', () => {
  const { workflows } = localCeleryFixture(redis, '5.7.0', app);

  test.for([
    ['plain', 'failed_tasks tracer around_tasks errbacks arguments halves'],
    ['with_call', 'failed_tasks tracer around_tasks __call__ errbacks arguments halves'],
    ['coroutine', 'failed_tasks tracer around_tasks errbacks arguments halves tasks'],
    ['before_start', 'calls around_tasks'],
    ['storing', 'late_writes ignored_results late_writes base_classes results'],
    ['replacing', 'late_writes around_tasks replacement streamed_lists'],
  ])("Arpeggio's wrappers around a Celery task nest in the expected order (task %s)", async ([task, expected]) => {
    expect((await workflows().run({ task })).result).toBe(JSON.stringify(expected));
  });
});
