// Reads the live worker-driven runs of format 4, which are stored outside the engine. Their migration waits for the
// engine's capacity, so readers show them until `operator/migrations/adopt-legacy-runs.ts` has moved them.
import type { JsonText } from '#core/base/json-text.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { planVersion } from '#core/runs/canvas/plan.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { firstRoundOf, statusOfStored, type RunDetails } from '#core/runs/worker-driven/stored-status.ts';
import type { AttemptReport } from '#core/runs/workflow/decide/observation.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { outlinedSpec, unpackSentCanvas } from '../compression/packed-canvas.ts';
import { parseCanvasRun } from '../canvas-runs/canvas-run-codec.ts';

/** The prefix of such a run's stored head. */
export const legacyHeadPrefix = 'small ';

export interface LegacyRunRecord {
  readonly name: string;
  readonly uid: string;
  /** As `headText` and `specText` write them, without a status. */
  readonly head: string;
  readonly spec: string;
  /** The packed canvas if it hides arguments, and otherwise empty. */
  readonly offloadedCanvas: string;
  /** `StoredState` as JSON. */
  readonly state: string;
}

/** Methods throw `BrokerUnavailable`. */
export interface LegacyRunStore {
  /** The records of up to `count` runs, oldest first, after skipping `offset`. */
  scanLegacy(offset: number, count: number): Promise<readonly LegacyRunRecord[]>;
  readLegacy(name: string): Promise<LegacyRunRecord | undefined>;
  /** Deletes their backlog counts, for which pools would otherwise stay scaled up forever. */
  clearLegacyBacklogCounts(): Promise<void>;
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

export interface LegacyRunState extends RunDetails {
  readonly stored: StoredRun;
  /** Redis had lost the run, including what was in flight. The engine has to begin a new round. */
  readonly isLost: boolean;
  /** When its next task is due. Undefined while a task is in flight. */
  readonly dueAtMs: number | undefined;
}

/** Returns undefined for corrupt text, and for a run with another plan version. */
export function parseLegacyRunState({
  uid,
  state,
}: Pick<LegacyRunRecord, 'uid' | 'state'>): LegacyRunState | undefined {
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

/**
 * Converts a legacy record into the CanvasRun that readers see. Undefined for a record that no operator has written.
 */
export function legacyRunAsCanvasRun(record: LegacyRunRecord, nowMs: number): StoredCanvasRun | undefined {
  const run = parseCanvasRun(record.head, record.spec);
  const state = parseLegacyRunState(record);
  if (run === undefined || state === undefined) return undefined;
  const { metadata, objectless } = run;
  try {
    const plan = planOf(unpackSentCanvas((outlinedSpec(run.spec) as WorkflowSpec).celeryCanvas ?? ''));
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

/** Returns the record without the prefix of its head, or undefined if it is not a legacy one. */
export function asLegacyRecord(texts: LegacyRunRecord): LegacyRunRecord | undefined {
  return texts.head.startsWith(legacyHeadPrefix)
    ? { ...texts, head: texts.head.slice(legacyHeadPrefix.length) }
    : undefined;
}
