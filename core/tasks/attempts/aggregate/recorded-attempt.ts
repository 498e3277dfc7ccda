// The types of running and ended task attempts as the operator records them, and the compact encoding in which ended
// attempts are stored in Redis.
import { defined } from '#core/base/defined.ts';
import { jsonIn } from '#core/base/json-fields.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { attemptStates, type TaskAttemptState } from '#core/resources/queue-contents/task-attempt.ts';
import type { AttemptBatch } from '../attempt-event.ts';
import { parseCanvasLinks, type CanvasLinks } from '../jobs/canvas-links.ts';
import type { MemoryTrend } from './memory-history.ts';

/** A release: the pods of one pod template of a pool. A field is empty if it is unknown. */
export interface Release {
  readonly pool: string;
  readonly revision: string;
  readonly image: string;
  /** The pool's `status.template.hash` for these pods, which a restart does not change. `packAttempts` omits it. */
  readonly release?: string;
}

/** Where an attempt ran. */
export interface AttemptPod extends Release {
  readonly pod: string;
}

export interface BegunAttempt {
  readonly id: string;
  /** As in `AttemptEvent`. Once the attempt has ended, `packAttemptsWithLinks` stores only its run, as `run48`. */
  readonly stepId?: string | undefined;
  readonly run48?: string;
  /** As in `AttemptEvent`. Once the attempt has ended, these three are stored only by `packAttemptsWithLinks`. */
  readonly parentId?: string | undefined;
  readonly canvas?: CanvasLinks | undefined;
  readonly groupIndex?: number | undefined;
  readonly task: string;
  /** The name of the TaskQueue, if there is one. */
  readonly queue: string;
  readonly retries: number;
  readonly beganAtMs: number;
  readonly waitedMs: number | undefined;
  readonly isWaitEstimated: boolean;
  /** As in `AttemptEvent`. `reducedTo` is not stored once the attempt has ended. */
  readonly batch?: Omit<AttemptBatch, 'heldMs'> | undefined;
  /** How its worker's memory had developed when it began, if that is known. Not stored once the attempt has ended. */
  readonly memory?: MemoryTrend | undefined;
}

export interface EndedAttempt extends BegunAttempt {
  readonly at: AttemptPod;
  readonly state: TaskAttemptState;
  /** Never before `beganAtMs`. */
  readonly endedAtMs: number;
  readonly error: string | undefined;
  readonly untilMs: number | undefined;
  readonly mergedInto?: string;
  /** Set if its traceback, which has the causes of a Python exception, shows a network error. Not stored. */
  readonly hasNetworkCause?: true;
}

export function hasExpired({ state, error }: EndedAttempt): boolean {
  return state === 'Revoked' && error === 'expired';
}

/** The name of the attempt's TaskAttempt object. It stays the same when the attempt ends. */
export function attemptName({ id, retries, beganAtMs }: Pick<BegunAttempt, 'id' | 'retries' | 'beganAtMs'>): string {
  return `${id.replaceAll(/[^\w.-]/g, '_')}.${retries}.${beganAtMs}`;
}

type Source = readonly [
  task: string,
  queue: string,
  pod: string,
  pool: string,
  revision: string,
  image: string,
  /** Formats up to 11 lack it. */
  batch?: Pick<AttemptBatch, 'size' | 'limit' | 'isSplit'>,
];

type Row = readonly [
  source: number,
  id: string,
  state: number,
  retries: number,
  beganAtMs: number,
  ranMs: number,
  waitedMs: number | null,
  isWaitEstimated: number,
  error?: string | null,
  untilMs?: number | null,
  mergedInto?: string,
];

/**
 * Encodes attempts as one string, at about 70 bytes each. Names that attempts have in common are stored once, and a
 * state is stored as its index in `attemptStates`.
 */
export function packAttempts(attempts: readonly EndedAttempt[]): string {
  const sourceIndexes = new Map<string, number>();
  const sources: Source[] = [];
  const rows = attempts.map((attempt): Row => {
    const { task, queue, at, id, retries, beganAtMs, error, untilMs, mergedInto, batch } = attempt;
    const key = `${task}\n${queue}\n${at.pod}\n${at.revision}\n${batch ? [batch.size, batch.limit, batch.isSplit].join() : ''}`;
    const source = sourceIndexes.get(key) ?? sources.push(sourceOf(attempt)) - 1;
    sourceIndexes.set(key, source);
    const state = attemptStates.indexOf(attempt.state);
    const ranMs = attempt.endedAtMs - beganAtMs;
    const wait = [attempt.waitedMs ?? null, Number(attempt.isWaitEstimated)] as const;
    const row = [source, id, state, retries, beganAtMs, ranMs, ...wait] as const;
    const longer = [...row, error ?? null, untilMs ?? null] as const;
    if (mergedInto !== undefined) return [...longer, mergedInto];
    return error === undefined && untilMs === undefined ? row : longer;
  });
  return JSON.stringify([sources, rows]);
}

function sourceOf({ task, queue, at, batch }: EndedAttempt): Source {
  const names = [task, queue, at.pod, at.pool, at.revision, at.image] as const;
  if (batch === undefined) return names;
  const { size, limit, isSplit } = batch;
  return [...names, isSplit ? { size, limit, isSplit } : { size, limit }];
}

/** Whether the attempt is of a task that may belong to a job: one that has links, and is not a step of a run. */
export function hasJobLinks({ id, stepId, parentId, canvas }: BegunAttempt): boolean {
  return (parentId ?? canvas) !== undefined && stepId === undefined && decodeTaskId(id) === undefined;
}

/** The run that sent the task, by the start of its UID. */
export function runIdOfAttempt({ id, stepId = id, run48 }: BegunAttempt): string | undefined {
  return run48 ?? decodeTaskId(stepId)?.run48;
}

/** `parentId` and `canvas` are indexes into the lists of distinct values, or -1. */
type LinkRow = readonly [row: number, parentId: number, canvas: number, groupIndex?: number];
type Links = readonly [rows: readonly LinkRow[], parentIds: readonly string[], canvases: readonly CanvasLinks[]];
type Runs = readonly (readonly [run48: string, rows: readonly number[]])[];

/**
 * Like `packAttempts`, with the links between the tasks of jobs in a third list, which formats up to 7 lack.
 * The members of a group have equal links, which are stored once. A fourth list, which formats up to 10 lack, has the
 * runs of steps with client ids.
 */
export function packAttemptsWithLinks(attempts: readonly EndedAttempt[]): string {
  const parentIds = new Map<string, number>();
  const canvases = new Map<string, number>();
  const rows: LinkRow[] = [];
  for (const [at, attempt] of attempts.entries()) {
    if (!hasJobLinks(attempt)) continue;
    const { parentId, canvas, groupIndex } = attempt;
    const row = [at, indexIn(parentIds, parentId), indexIn(canvases, canvas && JSON.stringify(canvas))] as const;
    rows.push(groupIndex === undefined ? row : [...row, groupIndex]);
  }
  const packed = packAttempts(attempts);
  const runs = Map.groupBy(attempts.keys(), (at) => decodeTaskId(attempts[at]?.stepId ?? '')?.run48);
  runs.delete(undefined);
  if (rows.length === 0 && runs.size === 0) return packed;
  const links = [JSON.stringify(rows), JSON.stringify([...parentIds.keys()]), `[${[...canvases.keys()].join(',')}]`];
  return `${packed.slice(0, -1)},[${links.join(',')}]${runs.size === 0 ? '' : `,${JSON.stringify([...runs])}`}]`;
}

function indexIn(indexes: Map<string, number>, text: string | undefined): number {
  if (text !== undefined && !indexes.has(text)) indexes.set(text, indexes.size);
  return text === undefined ? -1 : (indexes.get(text) ?? -1);
}

/** Inverse of `packAttempts` and `packAttemptsWithLinks`. Returns an empty list for any other text. */
export function unpackAttempts(text: string | undefined): readonly EndedAttempt[] {
  try {
    const [sources, rows, links, runs = []] = jsonIn(text) as readonly [
      readonly Source[],
      readonly Row[],
      Links?,
      Runs?,
    ];
    const known = sources.map(([task, queue, pod, pool, revision, image, batch]) => {
      return { task, queue, at: { pod, pool, revision, image }, batch };
    });
    const attempts = rows.map(
      ([
        source,
        id,
        state,
        retries,
        beganAtMs,
        ranMs,
        waitedMs,
        estimated,
        error,
        untilMs,
        mergedInto,
      ]): EndedAttempt => {
        const { task, queue, at, batch } = known[source] as (typeof known)[number];
        return {
          task,
          queue,
          at,
          id,
          retries,
          beganAtMs,
          state: attemptStates[state] ?? 'Unknown',
          endedAtMs: beganAtMs + ranMs,
          waitedMs: waitedMs ?? undefined,
          isWaitEstimated: estimated === 1,
          error: error ?? undefined,
          untilMs: untilMs ?? undefined,
          ...defined({ mergedInto, batch }),
        };
      },
    );
    if (links !== undefined) addLinks(attempts, links);
    for (const [run48, own] of runs) for (const at of own) Object.assign(attempts[at] ?? {}, { run48 });
    return attempts;
  } catch {
    return [];
  }
}

function addLinks(attempts: readonly EndedAttempt[], [rows, parentIds, canvases]: Links): void {
  const parsed = canvases.map(parseCanvasLinks);
  for (const [at, parentId, canvas, groupIndex] of rows)
    Object.assign(attempts[at] ?? {}, { parentId: parentIds[parentId], canvas: parsed[canvas], groupIndex });
}

/** Returns the `limit` attempts that ended last, newest first. */
export function latestAttemptsOf(attempts: readonly EndedAttempt[], limit: number): readonly EndedAttempt[] {
  return attempts
    .toReversed()
    .sort((one, other) => other.endedAtMs - one.endedAtMs)
    .slice(0, limit);
}
