// Warns when the pools of different Celery apps serve one queue. Either worker may take any task, and fails those of
// the other app with `NotRegistered`. `why`, `doctor`, `init` and the dashboard's Overview show the warning.
import { troubleOf } from '../doctor/root-cause.ts';
import { poolsByQueue, queueLocationOf, queuesByLocation, queuesByName } from '../object-indexes.ts';
import type { ObservedPool, ObservedQueue, Trouble, WhyContext } from '../why.ts';

/** Returns one warning for each queue of the pool that another app serves too. It is the same for all those pools. */
export function sharedQueueTroubles(pool: ObservedPool, { queues = [], pools = [] }: WhyContext): readonly Trouble[] {
  if (appOf(pool) === undefined) return [];
  return pool.spec.queues.flatMap((name): Trouble[] => {
    const [queue] = queuesByName(queues, [name]);
    const aliases = queue === undefined ? [] : queuesByLocation(queues, [queueLocationOf(queue)]);
    const names = [name, ...aliases.map(({ metadata }) => metadata.name)].toSorted();
    const serving = poolsByQueue(pools, names).filter((each) => appOf(each) !== undefined);
    if (new Set(serving.map(appOf)).size < 2) return [];
    const sentence = describeSharedQueue(names[0] ?? name, queue, serving);
    const command = `kubectl arpeggio pools -o wide -n ${pool.metadata.namespace}`;
    return [{ ...troubleOf({ cause: 'QueueSharedByApps', sentence, command }), level: 'Warning' }];
  });
}

/** Module names that tutorials and project templates use, so that unrelated apps share them. */
const commonModules =
  /^(?:api|app|backend|celery_app|celery_worker|config|core|main|mysite|proj|project|server|src|tasks|web|worker)$/;

/**
 * Identifies the app of a Celery pool that takes tasks. `celery -A` finds the same app as `shop`, `shop.celery` and
 * `shop.celery:app`. Apps with a common module name are told apart by their images.
 */
function appOf({ metadata, spec }: ObservedPool): string | undefined {
  if (spec.paused === true || spec.replicas === 0 || metadata.deletionTimestamp !== undefined) return undefined;
  const app = spec.celery?.app?.replace(/(?:[.:](?:celery|app))+$/, '');
  const isCommon = app?.split(/[.:]/).every((name) => commonModules.test(name)) === true;
  return isCommon ? `${app} ${repositoryOf(spec.image ?? '')}` : app;
}

/** Omits what differs between the builds of one app: the registry, the tag, the digest and a suffix for hardware. */
function repositoryOf(image: string): string {
  return image
    .replace(/^(?:[^/]*[.:][^/]*|localhost)\//, '')
    .replace(/[:@].*/, '')
    .replace(/[-_/](?:cpu|gpu|cuda[\d.]*|rocm|amd64|arm64)$/, '');
}

function describeSharedQueue(name: string, queue: ObservedQueue | undefined, pools: readonly ObservedPool[]): string {
  const differByName = new Set(pools.map(({ spec }) => spec.celery?.app)).size > 1;
  const apps = pools
    .map(({ metadata, spec }) => `${metadata.name} (app ${spec.celery?.app}${differByName ? '' : ` in ${spec.image}`})`)
    .toSorted();
  const inBroker = queue?.spec.queueName === undefined ? '' : ` (${queue.spec.queueName} in the broker)`;
  return (
    `TaskQueue ${name}${inBroker} is served by WorkerPools of ${differByName ? '' : 'what seem to be '}different Celery apps: ${apps.join(', ')}. A task ` +
    'fails with NotRegistered when a worker of the wrong app takes it. Give each app its own queue, with ' +
    'task_default_queue in the app and a TaskQueue for it, or its own namespace and connection'
  );
}
