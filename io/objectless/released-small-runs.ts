// Reads the live small runs that operators of 0.4.0 drove in a loop of their own. Nothing writes such records any more:
// readers show them until the operator has handed them to the engine.
import type { JsonText } from '#core/base/json-text.ts';
import { planOf } from '#core/canvas/compile.ts';
import { planVersion } from '#core/canvas/plan.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { WorkflowSpec } from '#core/resources/workflow.ts';
import { firstRoundOf, statusOfStored, type RunDetails } from '#core/sent-canvases/stored-status.ts';
import type { AttemptReport } from '#core/workflow/decide/observation.ts';
import type { StoredRun } from '#core/workflow/state/advance.ts';
import { outlinedSpec, sentCanvasIn } from '../compression/packed-canvas.ts';
import { parseRun } from './objectless-text.ts';

/** Stands before the head of such a run. */
export const smallMark = 'small ';

export interface SmallRecord {
  readonly name: string;
  readonly uid: string;
  /** As `headText` and `specText` write them, without a status. */
  readonly head: string;
  readonly spec: string;
  /** The packed canvas if it hides arguments, and otherwise empty. */
  readonly apart: string;
  /** `StoredState` as JSON. */
  readonly state: string;
}

/** Methods throw `BrokerUnavailable`. */
export interface ReleasedSmallStore {
  /** The records of up to `count` runs, the oldest first, after skipping `offset`. */
  scanSmall(offset: number, count: number): Promise<readonly SmallRecord[]>;
  readSmall(name: string): Promise<SmallRecord | undefined>;
  /** Deletes their numbers of held tasks, for which pools would scale for ever. */
  clearSmallLedger(): Promise<void>;
}

interface StoredState {
  readonly rev: number;
  readonly plan: number;
  readonly at: number;
  readonly slots: string;
  readonly kept?: readonly (readonly [number, JsonText])[];
  readonly outbox?: readonly string[];
  readonly queues?: readonly (readonly [number, string])[];
  readonly workers?: readonly (readonly [number, { attempt: number; worker: string }])[];
  readonly reports?: readonly (readonly [number, AttemptReport])[];
  readonly lost?: true;
  /** Present if no task is in flight. */
  readonly waits?: {
    readonly tasks: readonly (readonly [task: string, queue: string | null, priority: unknown, isDue: boolean])[];
    readonly alarmAtMs?: number;
  };
}

export interface SmallState extends RunDetails {
  readonly stored: StoredRun;
  /** Redis had lost the run, and with it what was in flight. The engine has to begin a new round. */
  readonly isLost: boolean;
  /** When its next task is due. Undefined while a task is in flight. */
  readonly dueAtMs: number | undefined;
}

/** Undefined for a damaged text, and for a run that another version has planned. */
export function parseSmallState({ uid, state }: Pick<SmallRecord, 'uid' | 'state'>): SmallState | undefined {
  try {
    const { rev, plan, at, slots, kept, outbox = [], waits, ...more } = JSON.parse(state) as StoredState;
    if (plan !== planVersion || !Number.isFinite(rev + at)) return undefined;
    const run = { uid, rev, begunAtMs: at, slots: new Uint8Array(Buffer.from(slots, 'hex')), kept: new Map(kept) };
    const isDue = waits?.tasks.some((task) => task[3]) === true;
    return {
      stored: { ...firstRoundOf(run), outbox },
      queues: new Map(more.queues),
      workers: new Map(more.workers),
      reports: new Map(more.reports),
      isLost: more.lost === true,
      dueAtMs: waits && (isDue ? at : (waits.alarmAtMs ?? at)),
    };
  } catch {
    return undefined;
  }
}

/** Such a run as readers get it. Undefined for what no operator has written. */
export function shownSmallRun(record: SmallRecord, nowMs: number): ObjectlessRun | undefined {
  const [run, state] = [parseRun(record.head, record.spec), parseSmallState(record)];
  if (run === undefined || state === undefined) return undefined;
  const { metadata, objectless } = run;
  try {
    const plan = planOf(sentCanvasIn((outlinedSpec(run.spec) as WorkflowSpec).celeryCanvas ?? ''));
    const status = statusOfStored({ ...state, plan }, { nowMs, showResult: state.reports.size > 0 });
    return {
      ...run,
      metadata: { ...metadata, resourceVersion: String(state.stored.head.rev + 1) },
      status: { ...status, home: { connection: objectless.connection, runId: '' } },
      objectless: { ...objectless, isSmall: true },
    };
  } catch {
    return undefined;
  }
}
