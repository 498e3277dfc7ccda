import { unknownCause, type DeathCause } from '../../deaths/death-cause.ts';
import type { TaskAttemptState } from '../../resources/queue-contents/task-attempt.ts';
import { noteLimits, type AttemptNote, type AttemptState } from '../attempt-note.ts';
import { podOf, type NoteBatch } from '../note-batch.ts';
import {
  attemptName,
  type AttemptPod,
  type BegunAttempt,
  type EndedAttempt,
  type Release,
} from './recorded-attempt.ts';
import { countedOutcomeOf } from './tally.ts';

/** What is known of the worker in one pod. */
export interface FollowedWorker {
  readonly at: AttemptPod;
  readonly podUid: string;
  readonly startedAtMs: number;
  readonly serial: number;
  /** By the operator's clock. */
  readonly heardAtMs: number;
  readonly ended: number;
  readonly failed: number;
  readonly running: readonly BegunAttempt[];
  /** Whether attempts of it are remembered as given up (`late-ends.ts`). */
  readonly hasGivenUp?: true;
  /** Attempts that were lost when it last started again, before the cause was known. */
  readonly unexplained?: Unexplained | undefined;
}

export interface Unexplained {
  /** Of the worker that died. */
  readonly startedAtMs: number;
  readonly attempts: readonly EndedAttempt[];
}

/** What notes do not say, and the operator knows of one namespace. */
export interface ClusterFacts {
  /** Undefined if there is no such pod. */
  readonly podNamed: (pod: string) => (Release & { readonly uid: string }) | undefined;
  /** Why the worker died that began in a pod at this time. Undefined, like the function, if that is not known. */
  readonly causeOf?: (podUid: string, startedAtMs: number) => DeathCause | undefined;
  readonly taskQueueOf: (wireName: string) => string;
  /** How long a message had waited that was taken from the queue at this time. Undefined if that is unknown. */
  readonly estimateWaitMs: (wireName: string, atMs: number) => number | undefined;
}

export interface Followed {
  readonly worker: FollowedWorker;
  readonly ended: readonly EndedAttempt[];
  /** By the name of the attempt. */
  readonly tracebacks: ReadonlyMap<string, string>;
}

const states: Readonly<Record<Exclude<AttemptState, 'Begun'>, TaskAttemptState>> = {
  Returned: 'Succeeded',
  Unstored: 'Succeeded',
  Raised: 'Failed',
  Broken: 'Failed',
  Retrying: 'Retried',
  Stopped: 'Revoked',
  Rejected: 'Rejected',
  Requeued: 'Requeued',
  Ignored: 'Ignored',
  Replaced: 'Replaced',
};

/** A worker may note the start of an attempt while it makes a roll call. */
export const rollCallTakesMs = 2_000;

/** Applies the batches of one worker, the oldest first. Each attempt ends once. */
export function followWorker(
  before: FollowedWorker | undefined,
  batches: readonly [NoteBatch, ...NoteBatch[]],
  { cluster, nowMs }: { readonly cluster: ClusterFacts; readonly nowMs: number },
): Followed {
  const known = withPod(before ?? newWorker(batches[0]), cluster);
  const attempts = new WorkerAttempts(known.at, known.running, cluster);
  let { startedAtMs, serial, unexplained } = known;
  for (const batch of batches) {
    if (batch.startedAtMs !== startedAtMs) {
      const cause = cluster.causeOf?.(known.podUid, startedAtMs);
      const lost = attempts.giveUp(Infinity, lostWith(startedAgain, batch.startedAtMs, cause));
      if (cause === undefined && lost.length > 0) unexplained = { startedAtMs, attempts: lost };
    } else if (batch.serial !== 0 && batch.serial <= serial) continue;
    ({ startedAtMs, serial } = batch);
    attempts.read(batch);
  }
  const { ended, tracebacks } = attempts;
  const failed = ended.filter(({ state }) => countedOutcomeOf(state) === 'failed').length;
  const counts = { ended: known.ended + ended.length, failed: known.failed + failed };
  const running = [...attempts.running.values()].slice(0, noteLimits.inRollCall);
  const worker = { ...known, startedAtMs, serial, heardAtMs: nowMs, ...counts, running, unexplained };
  return { worker, ended, tracebacks };
}

function newWorker({ worker, podUid, startedAtMs }: NoteBatch): FollowedWorker {
  const at = { pod: podOf(worker), pool: '', revision: '', image: '' };
  return { at, podUid, startedAtMs, serial: 0, heardAtMs: 0, ended: 0, failed: 0, running: [] };
}

/** What was known of a pod stays when it is gone. */
function withPod(worker: FollowedWorker, cluster: ClusterFacts): FollowedWorker {
  const found = cluster.podNamed(worker.at.pod);
  if (found === undefined) return worker;
  const { uid: podUid, ...release } = found;
  return { ...worker, podUid, at: { pod: worker.at.pod, ...release } };
}

type End = Pick<EndedAttempt, 'state' | 'endedAtMs' | 'error' | 'untilMs'>;

export const startedAgain = 'started again';

/** The end of the attempts whose worker has gone. */
export function lostWith(what: string, atMs: number, cause: DeathCause = unknownCause): End {
  return { state: 'Lost', endedAtMs: atMs, error: `WorkerLost('${cause}: its worker ${what}')`, untilMs: undefined };
}

export function endedAttempt(begun: BegunAttempt, at: AttemptPod, end: End): EndedAttempt {
  const { id, stepId, task, queue, retries, beganAtMs, waitedMs, isWaitEstimated } = begun;
  const { state, error, untilMs } = end;
  const endedAtMs = Math.max(beganAtMs, end.endedAtMs);
  return {
    id,
    stepId,
    task,
    queue,
    retries,
    beganAtMs,
    waitedMs,
    isWaitEstimated,
    at,
    state,
    endedAtMs,
    error,
    untilMs,
  };
}

class WorkerAttempts {
  readonly running: Map<string, BegunAttempt>;
  readonly ended: EndedAttempt[] = [];
  readonly tracebacks = new Map<string, string>();
  readonly #at: AttemptPod;
  readonly #cluster: ClusterFacts;

  constructor(at: AttemptPod, running: readonly BegunAttempt[], cluster: ClusterFacts) {
    this.#at = at;
    this.#cluster = cluster;
    this.running = new Map(running.map((attempt) => [keyOf(attempt), attempt]));
  }

  read({ notes, running, tracebacks = {}, atMs }: NoteBatch): void {
    // The roll call also brings attempts whose first note was lost.
    for (const note of running ?? []) this.running.set(keyOf(note), this.#begun(note));
    for (const note of notes) {
      if (note.attempt === 'Begun') this.running.set(keyOf(note), this.#begun(note));
      else this.#end(note, states[note.attempt], tracebacks);
    }
    if (running === undefined) return;
    const end = { state: 'Unknown', endedAtMs: atMs, error: undefined, untilMs: undefined } as const;
    this.giveUp(atMs - rollCallTakesMs, end, new Set(running.map(keyOf)));
  }

  /** Ends the attempts that began before this time, except those that are `spared`, and returns them. */
  giveUp(beforeMs: number, end: End, spared: ReadonlySet<string> = new Set()): readonly EndedAttempt[] {
    const before = this.ended.length;
    for (const [key, attempt] of this.running) {
      if (attempt.beganAtMs >= beforeMs || spared.has(key)) continue;
      this.running.delete(key);
      this.ended.push(endedAttempt(attempt, this.#at, end));
    }
    return this.ended.slice(before);
  }

  #end(note: AttemptNote, state: TaskAttemptState, tracebacks: Readonly<Record<string, string>>): void {
    const { endedAtMs = note.beganAtMs, error, untilMs, id, mergedInto } = note;
    const ended = endedAttempt(this.#begun(note), this.#at, { state, endedAtMs, error, untilMs });
    // One run counts as one success or failure, and only its time and wait say something about the task.
    const isMerged = mergedInto !== undefined && state !== 'Revoked';
    this.ended.push(isMerged ? { ...ended, state: 'Merged', mergedInto, waitedMs: undefined } : ended);
    this.running.delete(keyOf(note));
    const traceback = error !== undefined && Object.hasOwn(tracebacks, id) ? tracebacks[id] : undefined;
    if (traceback !== undefined) this.tracebacks.set(attemptName(note), traceback);
  }

  #begun(note: AttemptNote): BegunAttempt {
    const known = this.running.get(keyOf(note));
    if (known !== undefined) return known;
    const { id, stepId, task, retries, beganAtMs, dueAtMs } = note;
    const isWaitEstimated = dueAtMs === undefined;
    const waitedMs = isWaitEstimated
      ? this.#cluster.estimateWaitMs(note.queue, beganAtMs)
      : Math.max(0, beganAtMs - dueAtMs);
    const queue = this.#cluster.taskQueueOf(note.queue);
    return { id, stepId, task, queue, retries, beganAtMs, waitedMs, isWaitEstimated };
  }
}

function keyOf({ id, retries, beganAtMs }: Pick<BegunAttempt, 'id' | 'retries' | 'beganAtMs'>): string {
  return `${beganAtMs} ${retries} ${id}`;
}
