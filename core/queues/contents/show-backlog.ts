// Builds the Backlog objects of the data API, which count the waiting, scheduled and dead messages of a queue, and
// defines the columns of Backlogs and KeyBacklogs in `kubectl get`.
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { Stray } from '#core/resources/queue-contents/stray.ts';
import type { Requirement } from './selector.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { ApiObject } from './api-object.ts';
import type { Column } from './table.ts';
import { keyCell } from './waiting/waiting-messages.ts';

export type Backlog = ApiObject<'Backlog'> & BacklogFields;
export type KeyBacklog = ApiObject<'KeyBacklog'> & BacklogFields;

/** A list request for Backlogs that selects this label returns only stray queues: those without a TaskQueue. */
export const strayLabel = 'arpeggio.dev/stray';

/** Builds the Backlog of a TaskQueue, with the TaskQueue's name and labels. */
export function showBacklog({ metadata }: TaskQueue, fields: BacklogFields): Backlog {
  const { name, namespace, uid, creationTimestamp, labels = {} } = metadata;
  return {
    apiVersion: dataApiGroupVersion,
    kind: 'Backlog',
    metadata: { name, namespace, uid, creationTimestamp, labels: { ...labels, queue: name } },
    ...fields,
  };
}

/** Returns the name of a stray queue's Backlog. */
export function strayBacklogName(queueName: string): string {
  return `stray:${queueName.replaceAll(/[^\w.-]/g, '_')}`;
}

/** Returns the stray queues that a field selector names. Only names that `strayBacklogName` leaves unchanged work. */
export function strayQueuesNamedBy(fields: readonly Requirement[]): readonly string[] {
  const named = fields.find(({ key, operator }) => key === 'metadata.name' && operator === 'In');
  return named?.values.slice(0, 1).flatMap((name) => /^stray:([\w.-]{1,255})$/.exec(name)?.[1] ?? []) ?? [];
}

/** Builds the Backlog of a stray queue. No TaskQueue can have its name, so deleting it cannot purge a TaskQueue. */
export function showStrayBacklog(namespace: string, queueName: string, stray: Stray): Backlog {
  const name = strayBacklogName(queueName);
  return {
    apiVersion: dataApiGroupVersion,
    kind: 'Backlog',
    metadata: { name, namespace, uid: '', creationTimestamp: null, labels: { [strayLabel]: 'true' } },
    queueName,
    waiting: stray.waiting,
    scheduled: 0,
    dead: 0,
    stray,
  };
}

const keyedColumns: readonly Column<BacklogFields>[] = [
  {
    name: 'Parked',
    type: 'integer',
    description:
      'Waiting tasks that were moved to per-key queues in Redis, because the TaskQueue sets perKey or unique.',
    cell: ({ parked }) => parked,
  },
  {
    name: 'Merged',
    type: 'integer',
    description: 'Duplicate task calls that spec.unique of the TaskQueue merged into an equal call.',
    cell: ({ merged }) => merged,
  },
];

export const keyBacklogColumns: readonly Column<KeyBacklog>[] = [
  ...keyedColumns,
  {
    name: 'Keys',
    type: 'integer',
    description: 'How many values of perKey.key, such as tenants, have waiting or running tasks.',
    cell: ({ keys }) => keys,
  },
  {
    name: 'Busiest',
    description:
      'The three values of perKey.key, such as tenants, with the most tasks, each with its number of waiting ' +
      'tasks.',
    cell: ({ busiestKeys }) =>
      busiestKeys
        ?.slice(0, 3)
        .map((each) => `${keyCell(each)} ${each.waiting}`)
        .join(', '),
  },
];

export const backlogColumns: readonly Column<Backlog>[] = [
  {
    name: 'Waiting',
    type: 'integer',
    description:
      'Tasks that are waiting for a worker, in the broker or not yet sent to it by the operator (backpressure).',
    cell: ({ waiting }) => waiting,
  },
  {
    name: 'Dead',
    type: 'integer',
    description: 'Dead letters: messages that failed or could not be handled, kept with the reason.',
    cell: ({ dead }) => dead,
  },
  {
    name: 'Queue',
    priority: 1,
    description: 'The name of the queue in the broker.',
    cell: ({ queueName }) => queueName,
  },
  {
    name: 'Scheduled',
    priority: 1,
    type: 'integer',
    description: 'Messages that wait for their eta.',
    cell: ({ scheduled }) => scheduled,
  },
  {
    name: 'Held',
    priority: 1,
    type: 'integer',
    description: 'Waiting tasks that the operator has not sent to the broker yet (backpressure).',
    cell: ({ held }) => held,
  },
  ...keyedColumns.map((column) => ({ ...column, priority: 1 as const })),
];
