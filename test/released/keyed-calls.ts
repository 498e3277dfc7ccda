/** The queues with `perKey` or `unique` of the recording `format-4`, and how its recorder and its test send calls to them. */
import type { ConnectionLab } from './connection-lab.ts';

/** Each of these connections has all of `keyedQueues`. */
export const keyedConnections = ['redis', 'rabbit'] as const;
export type KeyedConnection = (typeof keyedConnections)[number];

/** The specs of the TaskQueues, each of which is named `<connection>-<key here>`. */
export const keyedQueues = {
  mutex: { perKey: { key: 'args[0]', maxInFlight: 1 } },
  rated: { perKey: { key: 'headers.tenant', rateLimit: '1/h' } },
  unique: {
    unique: [{ task: 'gate', key: 'args[0]' }, { task: 'reporting', key: 'args[0]', keep: 'Last' }, { task: 'fickle' }],
  },
  debounced: {
    unique: [
      { task: 'gate', key: 'args[0]', keep: 'Last', debounce: '30s' },
      { task: 'fickle', key: 'args[0]', keep: 'Last', debounce: '1h' },
    ],
  },
} as const;

/** Keys as Python expressions. kombu writes a UUID and a Decimal as objects with a `__type__`. */
export const keys = {
  uuid: "UUID('6f1d3c52-8a47-4b0e-9c35-d2e7a1b04f68')",
  uuidText: "'6f1d3c52-8a47-4b0e-9c35-d2e7a1b04f68'",
  decimal: "Decimal('1.50')",
  number: '7',
  numberText: "'7'",
} as const;

/** A call of a Celery client. Its id is `<connection>-<name>`. */
export interface KeyedCall {
  readonly name: string;
  readonly queue: string;
  /** Default: `gate`. */
  readonly task?: string;
  /** The first argument, as a Python expression. */
  readonly key?: string;
  /** The last argument is `<connection>-<gate>`, which the task returns. Default: `name`. */
  readonly gate?: string;
  /** The value of the application's header `tenant`. */
  readonly tenant?: string;
}

/** Sends the calls in this order. */
export async function sendCalls(
  lab: ConnectionLab,
  connection: KeyedConnection,
  calls: readonly KeyedCall[],
): Promise<void> {
  const lines = calls.map(({ name, queue, task = 'gate', key, gate = name, tenant }) => {
    const args = [...(key === undefined ? [] : [key]), `'${connection}-${gate}'`].join(', ');
    const options = `queue='${connection}-${queue}', task_id='${connection}-${name}', headers=${JSON.stringify({ tenant })}`;
    return `app.send_task('${task}', [${args}], ${options})`;
  });
  await lab.client(connection, ['from decimal import Decimal', 'from uuid import UUID', ...lines].join('\n'));
}
