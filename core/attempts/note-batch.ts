import { cutText } from '../base/cut-text.ts';
import { defined } from '../base/defined.ts';
import { fieldsOf, jsonIn } from '../base/json-fields.ts';
import { keptMs, noteLimits, type AttemptNote } from './attempt-note.ts';

/** The worker process that wrote a batch. */
export interface NoteWriter {
  /** Its nodename, which ends with the name of its pod. */
  readonly worker: string;
  /** Empty outside Kubernetes. Namespaces may share one record. */
  readonly namespace: string;
  readonly podUid: string;
  /** Tells the starts of one container apart. */
  readonly startedAtMs: number;
}

/**
 * One element of the record. Both runtimes write it as JSON, with `atMs` first. Workers of earlier builds write only the
 * array `notes`.
 */
export interface NoteBatch extends NoteWriter {
  readonly atMs: number;
  /** Counts the batches of a writer from 1, so a batch that a client sent twice is known. 0 if they are not counted. */
  readonly serial: number;
  /** Set if the worker has dropped notes since this time, because Redis was away. */
  readonly lostSinceMs?: number;
  /** The roll call: all attempts that ran at `atMs`. */
  readonly running?: readonly AttemptNote[];
  /** By the id of the task. */
  readonly tracebacks?: Readonly<Record<string, string>>;
  readonly notes: readonly AttemptNote[];
}

const nameCharacters = 253;
/** The year 5000. Every time up to here can be written as a date. */
const latestMs = 95_617_584_000_000;

/** Reads what can be read: whoever owns the Redis may have written anything. Undefined if the text is no batch. */
export function decodeBatch(text: string): NoteBatch | undefined {
  const parsed = jsonIn(text);
  const fields = Array.isArray(parsed) ? { notes: parsed } : fieldsOf(parsed);
  const notes = notesIn(fields['notes']);
  const worker = textOf(fields['worker']) || notes?.[0]?.worker;
  if (notes === undefined || worker === undefined) return undefined;
  const number = (key: string): number => wholeOf(fields[key]) ?? 0;
  return {
    ...{ worker, namespace: textOf(fields['namespace']), podUid: textOf(fields['podUid']), notes },
    ...{ atMs: number('atMs'), startedAtMs: number('startedAtMs'), serial: number('serial') },
    ...defined({ lostSinceMs: wholeOf(fields['lostSinceMs']), running: notesIn(fields['running']) }),
    tracebacks: Object.fromEntries(
      Object.entries(fieldsOf(fields['tracebacks'])).map(([id, each]) => [
        id,
        textOf(each, noteLimits.tracebackCharacters),
      ]),
    ),
  };
}

/** The name of the pod in a nodename. */
export function podOf(worker: string): string {
  return worker.slice(worker.lastIndexOf('@') + 1);
}

function notesIn(list: unknown): readonly AttemptNote[] | undefined {
  return Array.isArray(list) ? list.map(noteOf).filter((note) => note !== undefined) : undefined;
}

function noteOf(value: unknown): AttemptNote | undefined {
  const fields = fieldsOf(value);
  const [attempt, beganAtMs] = [textOf(fields['attempt']), wholeOf(fields['beganAtMs'])];
  if (!Object.hasOwn(keptMs, attempt) || beganAtMs === undefined) return undefined;
  const note: { -readonly [Key in keyof AttemptNote]: AttemptNote[Key] } = {
    attempt: attempt as AttemptNote['attempt'],
    id: textOf(fields['id']),
    task: textOf(fields['task']),
    queue: textOf(fields['queue']),
    worker: textOf(fields['worker']),
    retries: wholeOf(fields['retries']) ?? 0,
    beganAtMs,
  };
  for (const key of ['endedAtMs', 'dueAtMs', 'untilMs'] as const) {
    const atMs = wholeOf(fields[key]);
    if (atMs !== undefined) note[key] = atMs;
  }
  for (const key of ['stepId', 'mergedInto'] as const) if (fields[key] !== undefined) note[key] = textOf(fields[key]);
  if (fields['error'] !== undefined) note.error = textOf(fields['error'], noteLimits.errorCharacters);
  return note;
}

function textOf(value: unknown, characters = nameCharacters): string {
  return typeof value === 'string' ? cutText(value, characters).toWellFormed() : '';
}

function wholeOf(value: unknown): number | undefined {
  return typeof value === 'number' && value >= 0 && value <= latestMs ? Math.floor(value) : undefined;
}
