// Selects the records of one job: all tasks that are connected to a given id by their parents, roots, groups, chains
// and chords. A job has no id of its own, because each member of a group that a client sends is its own root.
import type { TaskAttemptState } from '#core/resources/queue-contents/task-attempt.ts';
import {
  hasJobLinks,
  unpackAttempts,
  type AttemptPod,
  type BegunAttempt,
  type EndedAttempt,
} from '../aggregate/recorded-attempt.ts';
import { leavesOf, type CanvasLinks } from './canvas-links.ts';

/** An attempt of a task, or its message in a queue, or one that was dropped from it. */
export interface JobRecord
  extends
    Pick<BegunAttempt, 'id' | 'parentId' | 'canvas' | 'groupIndex' | 'task' | 'queue' | 'retries'>,
    Partial<Pick<EndedAttempt, 'at' | 'endedAtMs' | 'error' | 'untilMs'>> {
  readonly state: TaskAttemptState | 'Queued';
  /** For a message: when it was seen. */
  readonly beganAtMs: number;
  /** Whether this is a message whose body only a worker can read, so that the steps after it are unknown. */
  readonly isUnread?: boolean;
}

export function recordOfRunning(attempt: BegunAttempt, at: AttemptPod): JobRecord {
  return { ...attempt, at, state: 'Running', parentId: hasJobLinks(attempt) ? attempt.parentId : undefined };
}

/** Whether a task is linked to another one. */
export function isLinked({ id, parentId = id, canvas }: JobRecord): boolean {
  return parentId !== id || canvas?.groups?.[0] !== undefined || canvas?.next?.[0] !== undefined;
}

/** Root ids connect most jobs in two or three rounds. After this many, it is cheaper to unpack all that is left. */
const maxRounds = 6;

/**
 * The records of the job that has a task or a group with this id, oldest first. `packed` are entries of the task history.
 * Only those that mention the job are unpacked, because all of them would take tens of megabytes.
 */
export function recordsOfJob(
  known: readonly JobRecord[],
  id: string,
  packed: readonly string[] = [],
): readonly JobRecord[] {
  const remaining = new Set(packed);
  for (let all = known, round = 1; ; round += 1) {
    const { ids, found } = connectedTo(id, all);
    const quoted = new Set([...ids].map((each) => JSON.stringify(each)));
    const mentionsJob = (text: string): boolean => text.match(jsonStrings)?.some((each) => quoted.has(each)) === true;
    const entries = [...remaining].filter((text) => round > maxRounds || mentionsJob(text));
    if (entries.length === 0)
      return withoutRepeats([...found]).sort(
        (one, other) => one.beganAtMs - other.beganAtMs || one.retries - other.retries,
      );
    for (const text of entries) remaining.delete(text);
    all = all.concat(entries.flatMap(unpackAttempts));
  }
}

const jsonStrings = /"[^"\\]*(?:\\.[^"\\]*)*"/g;

function connectedTo(id: string, all: readonly JobRecord[]): { ids: Set<string>; found: Set<JobRecord> } {
  const idsOf = idReader();
  const byId = new Map<string, JobRecord[]>();
  for (const record of all) {
    for (const each of idsOf(record)) {
      const records = byId.get(each);
      if (records === undefined) byId.set(each, [record]);
      else records.push(record);
    }
  }
  const ids = new Set([id]);
  const found = new Set<JobRecord>();
  for (const next of ids) {
    for (const record of byId.get(next)?.filter((each) => !found.has(each)) ?? []) {
      for (const each of idsOf(record)) ids.add(each);
      found.add(record);
    }
  }
  return { ids, found };
}

/** Returns a function that lists the ids in a record. Many records share their links, which it reads only once. */
function idReader(): (record: JobRecord) => readonly string[] {
  const known = new Map<CanvasLinks, readonly string[]>();
  const idsIn = (canvas: CanvasLinks): readonly string[] => {
    const { next, groups = [], rootId } = canvas;
    return known.getOrInsertComputed(canvas, () => [
      ...leavesOf(next).flatMap((leaf) => (typeof leaf === 'number' ? [] : leaf[1])),
      ...groups,
      ...(rootId === undefined ? [] : [rootId]),
    ]);
  };
  return ({ id, parentId, canvas }) => [id, ...(parentId ? [parentId] : []), ...(canvas ? idsIn(canvas) : [])];
}

/**
 * An attempt that ends while it is read is found twice, and one that was given up as lost may report its real end
 * later. The most definite record wins.
 */
function withoutRepeats(records: readonly JobRecord[]): JobRecord[] {
  const certaintyOf = ({ state }: JobRecord): number =>
    state === 'Running' ? 0 : state === 'Lost' || state === 'Unknown' ? 1 : 2;
  const ordered = records.toSorted((one, other) => certaintyOf(one) - certaintyOf(other));
  return [...new Map(ordered.map((each) => [`${each.beganAtMs} ${each.retries} ${each.id}`, each])).values()];
}
