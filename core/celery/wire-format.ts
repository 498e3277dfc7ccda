// The wire format of a Celery app, as the workers of its pools report it (`app_reports/app_report.py` of the launcher).
import { fieldsOf, jsonIn, objectOf, type Fields } from '../base/json-fields.ts';
import type { PriorityLists } from './queue-key.ts';

/** How often a worker repeats its report. */
export const APP_REPORT_SECONDS = 30;
/** How many distinct reports a broker retains. The pods of a pool all make the same one. */
export const MAX_WIRE_FORMATS = 500;

/** Routes messages from a RabbitMQ exchange to a queue (`settings/wire_format.py` of the launcher). */
export interface QueueBinding {
  readonly exchange: string;
  readonly key: string;
  readonly arguments?: Fields;
  /** How to declare the exchange if it is missing. Absent if the app does not declare it. */
  readonly declare?: {
    readonly type: string;
    readonly durable: boolean;
    readonly autoDelete: boolean;
    readonly arguments: Fields;
  };
}

/** By queue. A queue is absent if no worker has reported its bindings. */
export type AppBindings = ReadonlyMap<string, readonly QueueBinding[]>;

export interface WireFormat {
  readonly queues: readonly string[];
  /** Undefined on RabbitMQ. */
  readonly lists: PriorityLists | undefined;
  readonly acceptsJson: boolean;
  /** Absent on Redis, and in reports of formats up to 8. */
  readonly bindings?: AppBindings;
  /** When a worker last reported it. */
  readonly atSeconds: number;
}

/** Reads a report. What is malformed in it counts as not reported. */
export function parseWireFormat(text: string, atSeconds: number): WireFormat {
  const { queues, separator, steps, accept, bindings } = fieldsOf(jsonIn(text));
  const usable = listIn(steps).filter((step): step is number => typeof step === 'number' && /^\d$/.test(String(step)));
  return {
    queues: listIn(queues).filter((queue) => typeof queue === 'string'),
    lists: typeof separator === 'string' && usable.length > 0 ? { separator, steps: usable } : undefined,
    acceptsJson: accept === undefined || listIn(accept).includes('json'),
    ...(objectOf(bindings) && { bindings: bindingsIn(fieldsOf(bindings)) }),
    atSeconds,
  };
}

/**
 * The formats of the workers that served each queue last, the newest first. A queue has several during a rollout, or
 * if its pools differ. Age is relative to the newest report, so that a pool without pods keeps its format.
 */
export function currentFormats(all: readonly WireFormat[]): ReadonlyMap<string, readonly WireFormat[]> {
  const byQueue = new Map<string, WireFormat[]>();
  for (const format of all.toSorted((one, other) => other.atSeconds - one.atSeconds)) {
    for (const queue of format.queues) {
      const newer = byQueue.get(queue) ?? [];
      const ageSeconds = (newer[0] ?? format).atSeconds - format.atSeconds;
      if (ageSeconds <= 2 * APP_REPORT_SECONDS) byQueue.set(queue, [...newer, format]);
    }
  }
  return byQueue;
}

/** The bindings that the last workers of each queue have reported, without duplicates. */
export function currentBindings(all: readonly WireFormat[]): AppBindings {
  const reported = [...new Set([...currentFormats(all).values()].flat())].flatMap(({ bindings = [] }) => [...bindings]);
  const byQueue = new Map<string, readonly QueueBinding[]>();
  for (const [queue, lists] of Map.groupBy(reported, ([name]) => name)) {
    const byText = new Map(lists.flatMap(([, list]) => list).map((each) => [JSON.stringify(each), each]));
    byQueue.set(
      queue,
      [...byText].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, each]) => each),
    );
  }
  return byQueue;
}

function bindingsIn(reported: Fields): AppBindings {
  const isBinding = (value: unknown): value is QueueBinding =>
    typeof fieldsOf(value)['exchange'] === 'string' && typeof fieldsOf(value)['key'] === 'string';
  return new Map(Object.entries(reported).map(([queue, list]) => [queue, listIn(list).filter(isBinding)]));
}

function listIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
