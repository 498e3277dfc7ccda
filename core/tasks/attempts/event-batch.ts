// The format of the batches in which workers write attempt events (workers' reports of task starts and ends) to the
// attempt record (a Redis list), and the defensive parser with which the operator reads them.
import { truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { fieldsOf, jsonIn } from '#core/base/json-fields.ts';
import { parseGpuSamples, type GpuSample } from '#core/pools/gpu-use.ts';
import { eventTtlMs, eventLimits, type AttemptBatch, type AttemptEvent } from './attempt-event.ts';
import { parseCanvasLinks } from './jobs/canvas-links.ts';

/**
 * An empty batch that the reader leaves as the oldest element of the list. Workers drop the oldest elements of a full
 * list, so nothing was dropped as long as the sentinel is there.
 */
export const sentinelBatch = '[]';

/** The worker process that wrote a batch. */
export interface EventBatchWriter {
  /** The worker's Celery nodename, which ends with the name of its pod. */
  readonly worker: string;
  /** Empty outside Kubernetes. Several namespaces may share one attempt record. */
  readonly namespace: string;
  readonly podUid: string;
  /** Distinguishes the restarts of one container. */
  readonly startedAtMs: number;
}

/** The memory of a worker's container, with all its processes. */
export interface MemoryReading {
  /** Anonymous and shared memory. The file cache does not count, because the kernel reclaims it at the limit. */
  readonly usedBytes: number;
  readonly limitBytes: number;
}

/**
 * One element of the attempt record. Both runtimes write it as JSON, with `atMs` first. Those that early releases stored
 * have only the array `notes`.
 */
export interface AttemptEventBatch extends EventBatchWriter {
  readonly atMs: number;
  /**
   * The sequence number of the batch, from 1 for each writer. It reveals a batch that a Redis client sent twice. 0 if
   * the writer does not number its batches.
   */
  readonly serial: number;
  /** Set if the worker has dropped events since this time, because Redis was unavailable. */
  readonly lostSinceMs?: number;
  /** A snapshot of all attempts that were running at `atMs`. */
  readonly running?: readonly AttemptEvent[];
  /** Read at `atMs`. Absent without a memory limit, and in batches that follow closely. */
  readonly memory?: MemoryReading;
  /** The samples since the last batch, if the worker measures its GPUs. */
  readonly gpu?: readonly GpuSample[];
  /** Keyed by task id. */
  readonly tracebacks?: Readonly<Record<string, string>>;
  readonly notes: readonly AttemptEvent[];
}

const maxNameLength = 253;
/** The year 5000. Every time up to this one can be formatted as a date. */
const maxTimeMs = 95_617_584_000_000;

/**
 * Parses a batch and skips invalid parts, because whoever owns the Redis may have written anything. Returns undefined
 * if the text is not a batch.
 */
export function decodeEventBatch(text: string): AttemptEventBatch | undefined {
  const parsed = jsonIn(text);
  const fields = Array.isArray(parsed) ? { notes: parsed } : fieldsOf(parsed);
  const events = parseEvents(fields['notes']);
  const worker = textOf(fields['worker']) || events?.[0]?.worker;
  if (events === undefined || worker === undefined) return undefined;
  const number = (key: string): number => integerOf(fields[key]) ?? 0;
  return {
    worker,
    namespace: textOf(fields['namespace']),
    podUid: textOf(fields['podUid']),
    notes: events,
    atMs: number('atMs'),
    startedAtMs: number('startedAtMs'),
    serial: number('serial'),
    ...defined({
      lostSinceMs: integerOf(fields['lostSinceMs']),
      running: parseEvents(fields['running']),
      memory: parseMemory(fields['memory']),
      gpu: parseGpuSamples(fields['gpu']),
    }),
    tracebacks: Object.fromEntries(
      Object.entries(fieldsOf(fields['tracebacks'])).map(([id, each]) => [
        id,
        textOf(each, eventLimits.tracebackCharacters),
      ]),
    ),
  };
}

/** Extracts the name of the pod from a Celery nodename. */
export function podNameOf(worker: string): string {
  return worker.slice(worker.lastIndexOf('@') + 1);
}

function parseMemory(value: unknown): MemoryReading | undefined {
  const fields = fieldsOf(value);
  const usedBytes = integerOf(fields['usedBytes']) ?? 0;
  const limitBytes = integerOf(fields['limitBytes']) ?? 0;
  return usedBytes > 0 && limitBytes > 0 ? { usedBytes, limitBytes } : undefined;
}

function parseEvents(list: unknown): readonly AttemptEvent[] | undefined {
  return Array.isArray(list) ? list.map(parseEvent).filter((event) => event !== undefined) : undefined;
}

function parseEvent(value: unknown): AttemptEvent | undefined {
  const fields = fieldsOf(value);
  const attempt = textOf(fields['attempt']);
  const beganAtMs = integerOf(fields['beganAtMs']);
  if (!Object.hasOwn(eventTtlMs, attempt) || beganAtMs === undefined) return undefined;
  const event: { -readonly [Key in keyof AttemptEvent]: AttemptEvent[Key] } = {
    attempt: attempt as AttemptEvent['attempt'],
    id: textOf(fields['id']),
    task: textOf(fields['task']),
    queue: textOf(fields['queue']),
    worker: textOf(fields['worker']),
    retries: integerOf(fields['retries']) ?? 0,
    beganAtMs,
  };
  for (const key of ['endedAtMs', 'dueAtMs', 'untilMs', 'groupIndex'] as const) {
    const number = integerOf(fields[key]);
    if (number !== undefined) event[key] = number;
  }
  for (const key of ['stepId', 'parentId', 'mergedInto'] as const)
    if (fields[key] !== undefined) event[key] = textOf(fields[key]);
  if (fields['error'] !== undefined) event.error = textOf(fields['error'], eventLimits.errorCharacters);
  if (fields['canvas'] !== undefined) event.canvas = parseCanvasLinks(fields['canvas']);
  return withBatch(event, fields['batch']);
}

function withBatch(event: AttemptEvent, value: unknown): AttemptEvent {
  if (value === undefined) return event;
  const fields = fieldsOf(value);
  const [size = 0, limit = 0, heldMs = 0, reducedTo] = ['size', 'limit', 'heldMs', 'reducedTo'].map((key) =>
    integerOf(fields[key]),
  );
  if (size === 0 || limit === 0) return event;
  const batch: AttemptBatch = { size, limit, heldMs, reducedTo };
  return { ...event, batch: fields['isSplit'] === true ? { ...batch, isSplit: true } : batch };
}

function textOf(value: unknown, characters = maxNameLength): string {
  return typeof value === 'string' ? truncateText(value, characters).toWellFormed() : '';
}

function integerOf(value: unknown): number | undefined {
  return typeof value === 'number' && value >= 0 && value <= maxTimeMs ? Math.floor(value) : undefined;
}
