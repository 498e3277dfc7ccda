// Handles the `celery inspect` commands that list a worker's tasks: `active`, `reserved`, `scheduled` and `query_task`.
import { errorText } from '#core/base/error-text.ts';
import { isoOf, msOf } from '#core/base/iso-date.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { parseKeepingNumbers } from '#core/base/python-json.ts';
import { heldOnlyArgument } from '#core/celery/control/inspection.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { decodeMessage } from '../runtime/intake/decode-message.ts';
import type { WorkerSettings } from '../runtime/worker-ports.ts';
import type { ControlCommand, ControlledWorker } from './controlled-worker.ts';

/** The running tasks. */
export const active: ControlCommand = ({ arguments: args }, { runs, settings }) => {
  const read = args['safe'] === true ? truncated : parseKeepingNumbers;
  return runs.running.map(({ message, startedMs }) => ({
    ...taskInfo(message, settings, read),
    time_start: startedMs / 1_000,
    worker_pid: process.pid,
  }));
};

/** The calls that wait for their batch. Every other message that this worker holds is running or scheduled. */
export const reserved: ControlCommand = (_request, { batches, settings }) =>
  batches.calls.map(({ message }) => taskInfo(message, settings));

/**
 * The tasks that wait for their eta in this worker and, unless the request comes from the operator, the first ones in
 * the schedule of its queues.
 */
export const scheduled: ControlCommand = ({ arguments: args }, worker) => {
  const entryOf = (text: string, dueMs?: number): readonly object[] => {
    const message = messageOf({ text });
    if (message === undefined) return [];
    return [{ eta: isoOf(dueMs ?? msOf(message.eta ?? '')), priority: 6, request: taskInfo(message, worker.settings) }];
  };
  const held = worker.delayed.held.flatMap(({ delivery, dueMs }) => entryOf(delivery.text, dueMs));
  if (args[heldOnlyArgument] === true) return held;
  return worker
    .listScheduled()
    .then((texts) => [...held, ...texts.flatMap((text) => entryOf(text))])
    .catch((error: unknown) => ({ error: `the scheduled tasks cannot be read: ${errorText(error)}` }));
};

/** For each of the given ids that this worker knows: its state, and its details. */
export const queryTask: ControlCommand = ({ arguments: args }, worker) => {
  const { ids } = args;
  const requestedIds = new Set<unknown>(Array.isArray(ids) ? (ids as unknown[]) : [ids]);
  const inBatches = worker.batches.calls
    .filter(({ message }) => requestedIds.has(message.id))
    .map(({ message }): TaskEntry => [message.id, ['reserved', taskInfo(message, worker.settings)]]);
  return Object.fromEntries([...runningOf(worker, requestedIds), ...inBatches, ...waitingOf(worker, requestedIds)]);
};

type TaskEntry = readonly [id: string, [state: string, info: object]];

function runningOf({ runs, settings }: ControlledWorker, requestedIds: ReadonlySet<unknown>): readonly TaskEntry[] {
  return runs.running
    .filter(({ message }) => requestedIds.has(message.id))
    .map(({ message, startedMs }) => {
      const times = { time_start: startedMs / 1_000, worker_pid: process.pid };
      return [message.id, ['active', { ...taskInfo(message, settings), ...times }]];
    });
}

function waitingOf({ delayed, settings }: ControlledWorker, requestedIds: ReadonlySet<unknown>): readonly TaskEntry[] {
  return delayed.held
    .filter(({ id }) => requestedIds.has(id))
    .flatMap(({ delivery }) => {
      const message = messageOf(delivery);
      return message === undefined ? [] : [[message.id, ['scheduled', taskInfo(message, settings)]]];
    });
}

/** Celery truncates `argsrepr` to the same length. */
const maxArgsLength = 1_024;

function truncated(text: string): string {
  return text.length > maxArgsLength ? `${text.slice(0, maxArgsLength)}…` : text;
}

/**
 * `read` converts the text of the arguments into what the reply shows. Parsing large arguments would block the worker's
 * tasks, so the caller may pass something cheaper.
 */
function taskInfo(
  message: TaskMessage,
  { hostname }: WorkerSettings,
  read: (text: JsonText) => unknown = parseKeepingNumbers,
): object {
  const { id, task, routingKey, priority, redelivered } = message;
  return {
    id,
    name: task,
    args: read(message.argsText),
    kwargs: read(message.kwargsText),
    type: task,
    hostname,
    time_start: null,
    acknowledged: false,
    delivery_info: { exchange: '', routing_key: routingKey, priority, redelivered },
    worker_pid: null,
  };
}

function messageOf({ text }: Pick<Delivery, 'text'>): TaskMessage | undefined {
  const decoded = decodeMessage(text);
  return decoded.ok ? decoded.value : undefined;
}
