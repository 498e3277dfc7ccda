// The journal: a ring buffer in a file, into which each thread writes its task's log lines immediately. It is for a
// process that is killed: the file outlives the container, and the next one recovers what the unfinished attempts
// wrote.
import { openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { jsonIn } from '#core/base/json-fields.ts';
import type { StoredLog } from '#core/tasks/logs/stored-log.ts';

export type LoggedAttempt = Pick<StoredLog, 'id' | 'task' | 'retries' | 'beganAtMs'>;

/** An entry with only the first two fields marks the attempt as ended. `order` numbers the lines of a thread. */
type Entry = readonly [
  id: string,
  beganAtMs: number,
  task?: string,
  retries?: number,
  order?: number,
  isFirst?: boolean,
  text?: string,
];

interface RingBuffer {
  readonly file: number;
  /** How many bytes all threads have written. */
  readonly written: Uint32Array;
}

/** A power of two, so that the count may overflow. */
const RING_BYTES = 2 ** 20;
const environmentDataKey = 'arpeggio.journal';
let ring = getEnvironmentData(environmentDataKey) as RingBuffer | undefined;
let order = 0;

/**
 * Starts an empty journal for this thread and those that it starts from now on. Throws if the file cannot be created.
 */
export function openJournal(path: string): void {
  rmSync(path, { force: true });
  ring = { file: openSync(path, 'wx', 0o600), written: new Uint32Array(new SharedArrayBuffer(4)) };
  setEnvironmentData(environmentDataKey, ring);
}

export function journalLine({ id, beganAtMs, task, retries }: LoggedAttempt, text: string, isFirst: boolean): void {
  order += 1;
  append([id, beganAtMs, task, retries, order, isFirst, text]);
}

export function journalEnd({ id, beganAtMs }: LoggedAttempt): void {
  append([id, beganAtMs]);
}

function append(entry: Entry): void {
  if (ring === undefined) return;
  const bytes = Buffer.from(`\n${JSON.stringify(entry)}\n`);
  const at = Atomics.add(ring.written, 0, bytes.length) % RING_BYTES;
  const fitting = Math.min(bytes.length, RING_BYTES - at);
  try {
    writeSync(ring.file, bytes, 0, fitting, at);
    if (fitting < bytes.length) writeSync(ring.file, bytes, fitting, bytes.length - fitting, 0);
  } catch {
    // A full disk must not make a task fail. The worker still has the lines in its memory.
  }
}

export interface RecoveredLog extends LoggedAttempt {
  readonly text: string;
  /** False if its first lines were overwritten. */
  readonly hasStart: boolean;
}

/** Returns the output of the attempts that had not ended when an earlier process died. */
export function readJournal(path: string): readonly RecoveredLog[] {
  const entries = entriesIn(path);
  return [...Map.groupBy(entries, ([id, beganAtMs]) => `${id} ${beganAtMs}`).values()].flatMap((attemptEntries) => {
    if (attemptEntries.some((entry) => entry.length === 2)) return [];
    attemptEntries.sort(([, , , , one = 0], [, , , , other = 0]) => one - other);
    const [id = '', beganAtMs = 0, task = '', retries = 0, , hasStart = false] = attemptEntries[0] ?? [];
    return [{ id, beganAtMs, task, retries, hasStart, text: attemptEntries.map((entry) => entry[6]).join('') }];
  });
}

function entriesIn(path: string): readonly Entry[] {
  try {
    const bytes = readFileSync(path);
    // An entry may wrap around to the start of the file.
    const text = Buffer.concat([bytes, bytes.subarray(0, Math.max(0, bytes.indexOf('\n')))]).toString();
    return text
      .split('\n')
      .map((line) => jsonIn(line))
      .filter(isEntry);
  } catch {
    return [];
  }
}

function isEntry(value: unknown): value is Entry {
  const types = Array.isArray(value) ? value.map((each) => typeof each).join() : '';
  return types === 'string,number' || types === 'string,number,string,number,number,boolean,string';
}
