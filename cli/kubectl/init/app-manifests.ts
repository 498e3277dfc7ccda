// Generates the YAML that `kubectl arpeggio init` prints: TaskQueues and WorkerPools for an existing Celery app.
import { chunksOf } from '#core/base/chunks.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { describeUnsafeSettings } from '#core/celery/settings/setting-concerns.ts';
import { noticesOf } from '#core/celery/settings/setting-notices.ts';
import { taskQueuesOfApp } from '#core/runs/from-celery/app/task-queues-of-app.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import { priorityKeysOf, type AppDescription } from './app-description.ts';
import { formatYamlComment, formatObjectYaml } from '../../manifest/commented-yaml.ts';
import type { InitOptions } from './init-options.ts';
import { imagePoolSections } from './image-pool.ts';
import { commentsOf, remark, type Notice } from './notices.ts';
import type { InspectedApp } from './pool-sections.ts';
import { lockComments, uniqueSections } from './unique-sections.ts';
import { withoutSizedBatches } from './batching.ts';

/** Maximum number of queues that one pool may serve. */
const maxQueuesPerPool = 64;
/** The queue to which `arpeggio_celery` sends canvases by default. */
const defaultCanvasQueue = 'workflows';

type Options = InitOptions & { readonly namespace: string; readonly isApplied?: true };
type Queue = AppDescription['queues'][number];

/** Returns the YAML, with a comment wherever the user has to make a choice. */
export function appManifests(found: InspectedApp, options: Options): string {
  const selected =
    options.queues &&
    [...new Set(options.queues)]
      .filter((name) => found.app.broadcastQueues?.includes(name) !== true)
      .map(
        (name) =>
          found.app.queues.find((each) => each.name === name) ?? {
            name,
            arguments: {},
            exchanges: [],
            isTransient: false,
          },
      );
  const app = { ...found.app, queues: selected ?? found.app.queues };
  const leftOut: string[] = [];
  const routed = app.queues.map((queue) => ({ ...queue, routes: routesOf(queue, app) }));
  const queues = taskQueuesOfApp(routed, { ...app, leftOut: (sentence) => leftOut.push(`CHOOSE: ${sentence}.`) }).map(
    ({ name, spec }) => {
      const queue = app.queues.find((each) => each.name === (spec['queueName'] ?? name));
      return { name, spec, queue, isServed: queue === undefined || !isDeadLetterQueue(queue, app) };
    },
  );
  const connection = options.connection === defaultConnectionName ? undefined : options.connection;
  const served = queues.filter(({ isServed }) => isServed).map(({ name }) => name);
  const brokerNamesOf = (names: readonly string[]) =>
    queues.filter(({ name }) => names.includes(name)).map(({ queue }) => queue?.name);
  const objects = [
    ...queues.map(({ name, spec, ...about }) => {
      const unique = uniqueSections(about.queue?.name, app);
      // Forces one field, because the user could not uncomment the suggested fields below `spec: {}`.
      const needsField = unique.length > 0 && Object.keys(spec).length === 0;
      const fields = { connection: needsField ? options.connection : connection, ...spec };
      return formatObjectYaml('TaskQueue', name, [{ comments: queueComments(about), fields }, ...unique]);
    }),
    canvasQueueYaml(connection, [...queues.map(({ name }) => name), ...app.queues.map(({ name }) => name)]),
    ...poolsFor(served, options).map(({ name, names }, at) =>
      // Only the first pool runs beat, because one beat sends to all queues.
      formatObjectYaml(
        'WorkerPool',
        name,
        imagePoolSections(names, at === 0 ? found : withoutSchedule(found), options, brokerNamesOf(names)),
      ),
    ),
  ];
  return (
    formatYamlComment([...headComments(app, options), ...(found.files?.comments ?? []), ...leftOut]) +
    objects.join('---\n')
  );
}

export function withoutSchedule(found: InspectedApp): InspectedApp {
  return { ...found, app: { ...found.app, hasSchedule: false } };
}

/** Returns the TaskQueue that receives sent canvases. Its name avoids `taken`, the names of the app's queues. */
function canvasQueueYaml(connection: string | undefined, taken: readonly string[]): string {
  let name = defaultCanvasQueue;
  while (taken.includes(name)) name = `arpeggio-${name}`;
  const install = `arpeggio_celery.install(app${name === defaultCanvasQueue ? '' : `, queue='${name}'`})`;
  const comments = [
    `After ${install}, the app sends its chains, groups and chords here.`,
    'A run gets a Workflow object when its tasks have run for workflowAfter, when it fails, or on request.',
  ];
  return formatObjectYaml('TaskQueue', name, [
    { comments, fields: { connection, canvases: { workflowAfter: '10s' } } },
  ]);
}

/** Returns the routes of a TaskQueue, which the tasks of YAML Workflows follow. The default queue needs none. */
export function routesOf({ name }: Queue, { tasks, defaultQueue }: AppDescription): readonly string[] {
  return name === defaultQueue ? [] : Object.keys(tasks).filter((task) => tasks[task]?.queue === name);
}

/**
 * Whether the queue only receives the RabbitMQ dead letters of another queue. A worker on it would run tasks that
 * expired or were rejected.
 */
function isDeadLetterQueue({ name, exchanges }: Queue, { queues, tasks, defaultQueue }: AppDescription): boolean {
  if (name === defaultQueue || Object.values(tasks).some(({ queue }) => queue === name)) return false;
  return queues.some(
    ({ name: source, arguments: { 'x-dead-letter-exchange': exchange, 'x-dead-letter-routing-key': key } }) => {
      if (source === name || typeof exchange !== 'string') return false;
      return (
        key === name || (key === undefined && exchanges.includes(exchange)) || isOnlyQueueOf(exchange, name, queues)
      );
    },
  );
}

function isOnlyQueueOf(exchange: string, name: string, queues: readonly Queue[]): boolean {
  const bound = queues.filter(({ exchanges }) => exchanges.includes(exchange));
  return bound.length === 1 && bound[0]?.name === name;
}

export function queueComments({
  queue,
  isServed,
}: {
  readonly queue: Queue | undefined;
  readonly isServed: boolean;
}): string[] {
  const dead =
    'CHOOSE: this queue receives the dead letters of another queue, so no pool consumes it. To run them, add ' +
    'it to a pool.';
  const transient =
    `CHOOSE: the app declares this queue with ${queue?.transientOptions?.join(', ') ?? 'transient options'}, but a ` +
    "pool needs a queue that outlasts its pods. On RabbitMQ, remove that from the app's Queue, or clients cannot " +
    'send to the queue that the operator creates.';
  return [...(isServed ? ttlComments(queue) : [dead]), ...(queue?.isTransient === true ? [transient] : [])];
}

/** How long a pod takes to start is not known yet. On a new node it often takes this long. */
const slowPodStartMs = 120_000;

function ttlComments(queue: Queue | undefined): readonly string[] {
  const ttlMs = queue?.arguments['x-message-ttl'];
  if (typeof ttlMs !== 'number' || ttlMs > slowPodStartMs) return [];
  if (queue?.arguments['x-dead-letter-exchange'] !== undefined)
    return [
      `CHOOSE: RabbitMQ dead-letters a task that waits here for ${formatDuration(ttlMs)} (x-message-ttl). If this queue ` +
        'only delays tasks, remove it from the pool. Otherwise raise that TTL, or give the pool ' +
        'autoscaling.minReplicas: 1, because a pod may take longer to start.',
    ];
  return [
    `CHOOSE: RabbitMQ drops a task that waits here for ${formatDuration(ttlMs)} (x-message-ttl), and a pod may take ` +
      'longer to start. Raise that TTL, or give the pool autoscaling.minReplicas: 1.',
  ];
}

function poolsFor(queues: readonly string[], { name, hasPoolPerQueue }: Options) {
  const size = hasPoolPerQueue ? 1 : maxQueuesPerPool;
  const taken = new Set<string>();
  return chunksOf(queues, size).map((names, at) => {
    const stem = hasPoolPerQueue
      ? `${name}-${names.join().replaceAll('.', '-')}`.slice(0, 48).replace(/-+$/, '')
      : name;
    const uniqueName = taken.has(stem) ? `${stem}-${at + 1}` : stem;
    taken.add(uniqueName);
    return { name: uniqueName, names };
  });
}

function headComments(app: AppDescription, options: Options): readonly string[] {
  const doubts = Map.groupBy(Object.entries(app.tasks), ([, { doubt }]) => doubt);
  return [
    `The Celery app ${options.app} of ${options.pod.image}. Tasks: ${Object.keys(app.tasks).length}. Queues: ${app.queues.length}.`,
    'init cannot detect queues that are named only in calls, as in apply_async(queue=…). If there are any, list all queues with --queue.',
    ...connectionComments(app, options),
    ...commentsOf(settingNotices(app)),
    ...queueOrderComments(app, options),
    ...lockComments(app),
    ...[...doubts].flatMap(([doubt, tasks]) => {
      const names = `${tasks
        .slice(0, 5)
        .map(([name]) => name)
        .join(', ')}${tasks.length > 5 ? ` and ${tasks.length - 5} more` : ''}`;
      return doubt === undefined ? [] : [`CHOOSE: ${names} may also be routed to other queues, because ${doubt}.`];
    }),
  ];
}

export function settingNotices(app: AppDescription): readonly Notice[] {
  return [...describeUnsafeSettings(withoutSizedBatches(app)), ...noticesOf(app.settings)].flatMap(({ sentence }) =>
    remark(`NOTE: ${sentence}.`),
  );
}

function queueOrderComments({ wireFormat, queues }: AppDescription, { hasPoolPerQueue }: Options): readonly string[] {
  if (wireFormat?.queueOrder !== 'priority' || queues.length < 2 || hasPoolPerQueue) return [];
  return [
    "CHOOSE: the app's queue_order_strategy is priority, so a worker empties the pool's queues in their order. It is " +
      'that of task_queues. If your worker has -Q, use its order.',
  ];
}

function connectionComments(app: AppDescription, { connection, namespace, isApplied }: Options): readonly string[] {
  const isKnown = ['', 'redis', 'rediss', 'sentinel', 'amqp', 'amqps', 'pyamqp'].includes(app.broker);
  const prefixes = (['keyPrefix', 'resultKeyPrefix'] as const).filter((key) => (app[key] ?? '') !== '');
  return [
    isApplied
      ? `The queues use the connection in the Secret ${connection}. The app's clients must send to its broker.`
      : `The queues need the Secret ${connection} in namespace ${namespace}, of type arpeggio.dev/connection. ` +
        `Its key "broker" is the URL to which the app's clients send tasks, and its key "results" is the URL of ` +
        `a Redis: the app's result backend, if that is a Redis.`,
    ...prefixes.map(
      (key) => `CHOOSE: the app has a global_keyprefix, so that Secret needs the key ${key}: ${app[key]}`,
    ),
    ...priorityKeysOf(app).map(
      (line) =>
        `CHOOSE: for priorities to work before a pod has reported the app's settings, add to that Secret ${line}`,
    ),
    ...(isKnown
      ? []
      : [
          `CHOOSE: the app's broker is ${app.broker}, but pools need Redis or RabbitMQ. Point the app's clients to ` +
            'one of those.',
        ]),
  ];
}
