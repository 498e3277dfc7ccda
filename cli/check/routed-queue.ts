import { largeValueThresholdOf } from '#core/resources/task-queue/large-values.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import type { RoutedQueue } from '#core/queues/routing/route-table.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';

/** Extracts the routing settings from a TaskQueue manifest, with defaults applied. The manifest need not be valid. */
export function routedQueueOf({ name, value }: Manifest): RoutedQueue {
  const { queueName, connection, routes, largeValues } = fieldsOf(fieldsOf(value)['spec']);
  return {
    name,
    queueName: typeof queueName === 'string' ? queueName : name,
    connection: typeof connection === 'string' ? connection : defaultConnectionName,
    routes: Array.isArray(routes) ? routes.filter((route) => typeof route === 'string') : [],
    valuesAbove: largeValueThresholdOf(largeValues),
  };
}
