// Decides whether Redis has lost state of a run, and how to rebuild it. It compares what is stored with two other
// sources: the checkpoint (a compact copy of the state) in the Workflow's status, and what an earlier engine had in
// memory. It does no IO.
import { planVersion, type Plan } from '#core/runs/canvas/plan.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { Checkpoint } from '#core/runs/workflow/recovery/checkpoint.ts';
import { recoverValues, withSurvivingTexts } from '#core/runs/workflow/recovery/recover-values.ts';
import { recoveredRun, recoverFromStatus, type RecoveredRun } from '#core/runs/workflow/recovery/recover.ts';
import { ticksSince } from '#core/runs/workflow/state/slots.ts';
import type { RunKey } from '#io/runs/run-store.ts';

/** What a Workflow's status says about its run. An operator that never drove the run has only this. */
export interface RunInStatus {
  readonly run48: string;
  readonly rev: number;
  readonly round: number;
  /** The number of tasks that were in flight. */
  readonly running: number;
  readonly checkpoint: Checkpoint | undefined;
}

/** A run as an engine knew it when it closed. */
export interface RememberedRun {
  readonly key: RunKey;
  readonly stored: StoredRun;
  /** False if the run was resumed from a possibly stale status, and has not continued since. */
  readonly wasReleased?: boolean;
}

/** What this operator knows about a run, apart from what the store has. */
export interface KnownRun {
  readonly uid: string;
  readonly plan: Plan;
  readonly digest: string;
  readonly shown?: RunInStatus | undefined;
  readonly remembered?: RememberedRun | undefined;
}

/**
 * `Whole`: nothing that is needed was lost. `Lost`: too much was lost to continue. Otherwise: the run to write back.
 */
export type Recovery = 'Whole' | 'Lost' | RecoveredRun;

/**
 * Determines what the store lost of a run. Every change increments the revision, so a revision lower than a known one
 * shows a loss. At the right revision, only individual values can be missing.
 */
export function recoveryOf(known: KnownRun, found: StoredRun | undefined, nowMs: number): Recovery {
  if (found !== undefined && !isOfSpec(known, found)) return 'Whole';
  if (found !== undefined && hasLatestRevision(known, found)) return recoveryOfValues(known, found, nowMs);
  const { plan, shown, remembered } = known;
  const shownRev = shown?.rev ?? 0;
  // An operator that drove the run knows all of it. Others know only what the status says.
  if (remembered !== undefined && remembered.stored.head.rev >= shownRev) {
    return recoveryOfMemory(plan, withSurvivingTexts(remembered.stored, found), nowMs);
  }
  return shown === undefined ? 'Lost' : recoveryFromStatus(known, shown, found, nowMs);
}

function recoveryOfMemory(plan: Plan, stored: StoredRun, nowMs: number): Recovery {
  return recoveredRun(plan, stored, ticksSince(stored.head.begunAtMs, nowMs)) ?? 'Lost';
}

/** Whether the stored run has this spec and this planner version. Any other run is left as it is. */
function isOfSpec({ digest }: KnownRun, { head }: StoredRun): boolean {
  return head.digest === digest && head.planVersion === planVersion;
}

/** The revision is right, but a value may have been deleted or evicted. */
function recoveryOfValues({ plan, remembered }: KnownRun, found: StoredRun, nowMs: number): Recovery {
  const { rev, begunAtMs } = found.head;
  const loss = { nowTicks: ticksSince(begunAtMs, nowMs), remembered: remembered?.stored };
  return (rev === 0 ? undefined : recoverValues(plan, found, loss)) ?? 'Whole';
}

function hasLatestRevision({ shown, remembered }: KnownRun, { head }: StoredRun): boolean {
  return !isStatusAhead(shown, head) && head.rev >= (remembered?.stored.head.rev ?? 0);
}

/**
 * Whether the status knows of a change that the stored run lacks. A run that was recovered from an older status used
 * the next revision for a new round, so the same revision in an earlier round is a different change.
 */
export function isStatusAhead(shown: RunInStatus | undefined, { rev, round }: StoredRun['head']): boolean {
  return shown !== undefined && (shown.rev > rev || (shown.rev === rev && shown.round < round));
}

function recoveryFromStatus(
  { plan, uid, digest }: KnownRun,
  { rev, round, running, checkpoint }: RunInStatus,
  stored: StoredRun | undefined,
  nowMs: number,
): Recovery {
  const begunAtMs = checkpoint?.begunAtMs ?? stored?.head.begunAtMs ?? nowMs;
  const nowTicks = ticksSince(begunAtMs, nowMs);
  return recoverFromStatus(plan, { uid, digest, rev, round, running, checkpoint, stored, nowTicks }) ?? 'Lost';
}
