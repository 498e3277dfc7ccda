// Benchmark row `throttle`: prompts of varying size from two pods, against a local API whose budget of tokens the queue
// is not told. The row fails if a prompt does.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { ROOT } from '../../../scripts/command.ts';
import { plainConnection, withBroker, type TestConnection } from '../../../test/support/connection.ts';
import { startLaunched } from '../../../test/support/launched-celery.ts';
import { amqpAddressOf, brokerAddressOf } from '../../../test/support/redis/clients.ts';
import { startWorker } from '../../../test/support/worker-process.ts';
import type { BenchOptions } from '../bench-options.ts';
import { launcherOf } from '../celery-pool.ts';
import { timedDrain } from '../drain-rate.ts';
import { withRabbit } from '../on-broker.ts';
import { startBenchRedis } from '../round-trip.ts';
import type { Figure, Row, Values } from '../row.ts';
import { formatCount, sized } from '../size.ts';
import type { WorkerQueue } from '../staged-queue.ts';
import { promptTokens, TokenBudget, type BudgetOptions } from '../token-budget.ts';

const basePrompts = 1_000;
const warmUpPrompts = 1_000;
const slots = 16;
const answerMs = 300;
/** About 20 prompts a second, of the 100 that the slots could send. */
const budget = { tokens: 105_000, periodMs: 5_000 };
const queue = 'bench-throttle';
const tasksFolder = join(ROOT, 'test', 'integration', 'queues', 'throttle-tasks');

const budgets = { bucket: 'a refilling bucket', window: 'a fixed window' } as const;
const cases = (['Redis', 'RabbitMQ'] as const).flatMap((broker) =>
  (['Python', 'TypeScript'] as const).flatMap((runtime) =>
    (['bucket', 'window'] as const).map((kind) => ({ broker, runtime, kind, key: `${runtime}-${broker}-${kind}` })),
  ),
);
type Case = (typeof cases)[number];

export const throttleRow: Row = {
  id: 'throttle',
  isHeavy: true,
  figures: (options) =>
    cases.flatMap(({ broker, runtime, kind, key }): readonly Figure[] => {
      const what = `${formatCount(sized(options, basePrompts))} prompts, ${budgets[kind]}, ${runtime} on ${broker}`;
      return [
        { key: `${key}-refused`, what: `${what}: refused`, unit: '', better: 'Lower', target: 99 },
        {
          key: `${key}-time`,
          what: `${what}: time ÷ what the budget allows`,
          unit: '×',
          better: 'Lower',
          target: 1.15,
        },
      ];
    }),
  alone: (options, { measureRounds }) =>
    measureRounds(async () => {
      const values: Record<string, number | undefined> = {};
      for (const each of cases) Object.assign(values, await measureCase(each, options));
      return values as Values;
    }, 1),
};

async function measureCase({ broker, runtime, kind, key }: Case, options: BenchOptions): Promise<Values> {
  // No operator serves this Redis, and plain tasks need none.
  const redis = await startBenchRedis(options);
  const measure = async (amqpUrl?: string): Promise<Values> => {
    const connection = withBroker(plainConnection(redis.url), amqpUrl);
    await prepareQueue(connection);
    const pods = await Promise.all(['one', 'two'].map((podUid) => startPod(runtime, { connection, podUid }, options)));
    try {
      const rabbit = amqpUrl === undefined ? {} : { rabbit: { url: amqpUrl, workerPid: pods[0]?.pid ?? 0 } };
      const workerQueue = { name: queue, redisUrl: redis.url, ...rabbit };
      // A TypeScript worker starts its threads on demand, and the start of a pod is not what this row measures.
      await sendPrompts(workerQueue, { ...budget, kind, tokens: 1e9 }, sized(options, warmUpPrompts));
      const { refused, time } = await sendPrompts(workerQueue, { ...budget, kind }, sized(options, basePrompts));
      return { [`${key}-refused`]: refused, [`${key}-time`]: time };
    } finally {
      await Promise.all(pods.map((pod) => pod.stop()));
    }
  };
  return (broker === 'Redis' ? measure() : withRabbit(options, measure)).finally(() => redis.stop());
}

/** Does what the operator does for a TaskQueue. */
async function prepareQueue(connection: TestConnection): Promise<void> {
  const address = amqpAddressOf(connection);
  const transport = address && openAmqp({ address, name: 'benchmark' });
  try {
    await transport?.prepare({ queue });
  } finally {
    await transport?.close();
  }
  const { url, prefix } = brokerAddressOf(connection);
  const client = new Redis(url);
  try {
    await new RedisBroker({ client, prefix }).setRules(new Map([[queue, trafficRulesOf({ throttle: {} })]]));
  } finally {
    client.disconnect();
  }
}

async function startPod(
  runtime: Case['runtime'],
  pod: { readonly connection: TestConnection; readonly podUid: string },
  options: BenchOptions,
): Promise<{ readonly pid: number; stop(): Promise<unknown> }> {
  if (runtime === 'Python') {
    const worker = { app: join(tasksFolder, 'hosted_api.py'), queues: [queue], args: ['-l', 'ERROR'] };
    return startLaunched({
      ...pod,
      ...worker,
      pool: 'threads',
      concurrency: slots,
      launcher: await launcherOf(options),
    });
  }
  const main = join(options.checkout, 'worker-image', 'main.ts');
  const worker = await startWorker({
    ...pod,
    main,
    tasks: join(tasksFolder, 'tasks.ts'),
    queues: queue,
    concurrency: slots,
  });
  return { pid: worker.child.pid ?? 0, stop: () => worker.stop('SIGTERM') };
}

/** The time counts from the first request to the last result. */
async function sendPrompts(workerQueue: WorkerQueue, limits: BudgetOptions, prompts: number) {
  const tokens = new TokenBudget(limits);
  let firstMs: number | undefined;
  let accepted = 0;
  const server = createServer(({ url = '' }, response) => {
    firstMs ??= performance.now();
    const wanted = Number(url.slice(1));
    const seconds = tokens.spend(wanted, performance.now());
    if (seconds !== undefined) return void response.writeHead(429, { 'Retry-After': seconds }).end();
    accepted += wanted;
    setTimeout(() => response.end('ok'), answerMs);
  });
  // A connection that the server closes during a pause may just be getting its next request.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  try {
    const kwargsOf = (nth: number): object => ({ url: `http://127.0.0.1:${port}/${promptTokens(nth)}` });
    await timedDrain(workerQueue, { task: 'ask', tasks: prompts, kwargsOf });
    const time = (performance.now() - (firstMs ?? 0)) / (tokens.shortestMs(accepted) + answerMs);
    return { refused: tokens.refusals, time };
  } finally {
    server.close();
  }
}
