// Compares a Workflow's settings with its stored run, and derives the write that is still missing: a cancel (by the
// user, the deadline or a failed release), or a new round (another try of the run) for `retryFailed`.
import { staleSignalsOf } from '#core/runs/workflow/signals/signal-use.ts';
import type { AdvanceRequest, Cancelled } from '#core/runs/workflow/state/advance.ts';
import { newRoundSlots, nextRoundAt } from '#core/runs/workflow/recovery/new-round.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { extendedRound } from '#core/runs/workflow/recovery/retry-items.ts';
import { countTasks } from '#core/runs/workflow/status/summary.ts';
import type { PassOutcome } from './pass.ts';
import type { RunStateCache } from './run-state-cache.ts';
import type { RunSettings } from '../ports/run-settings.ts';

const nothing = { records: [], publishes: [], expansions: [], backlogCounts: [] };

/**
 * A requested cancel or new round that is not recorded yet. It is written first, in a call of its own. `nowMs` is the
 * time on the clock of the run's Redis.
 */
export function requestedChange(
  settings: RunSettings,
  { view, head, nowTicks }: RunStateCache,
  nowMs: number,
): Omit<AdvanceRequest, 'fence' | 'rev'> | undefined {
  const cancel = requestedCancel(settings, view, nowMs);
  if (cancel !== undefined) return { ...nothing, cancel };
  if (!mayTryAgain(settings, view, head)) return undefined;
  const atTicks = nextRoundAt(head, nowTicks);
  const slots = newRoundSlots(view);
  const stale = staleSignalsOf(view.plan, view.state, { ...view.state, slots });
  return {
    ...nothing,
    newRound: { slots, atTicks, retried: settings.retryFailed, ...(stale.length === 0 ? {} : { staleSignals: stale }) },
  };
}

/**
 * The outcome of a pass that begins a round with `retryItems` or `retrySetup`, if one is requested. It takes
 * precedence over `requestedChange`.
 */
export function requestedExtendedRound(settings: RunSettings, memory: RunStateCache): PassOutcome | undefined {
  const { retryItems = false, retrySetup = false } = settings;
  if (!(retryItems || retrySetup) || !mayTryAgain(settings, memory.view, memory.head)) return undefined;
  const run = extendedRound(memory.view, memory.remembered, {
    nowTicks: memory.nowTicks,
    retried: settings.retryFailed,
    retryItems,
    retrySetup,
  });
  return { did: 'Lost', recovered: run && { run, sentAgain: 0, runAgain: 0, isAsked: true } };
}

/** Why the run must be cancelled now. Also undefined when its outcome is already final. */
function requestedCancel(
  settings: Pick<RunSettings, 'cancel' | 'releaseFailure' | 'deadlineMs' | 'waitedMs'>,
  view: RunView,
  nowMs: number,
): Exclude<Cancelled, ''> | undefined {
  const { state, evaluation } = view;
  if (state.cancelled !== '' || evaluation.stage !== 'Running') return undefined;
  if (settings.cancel) return 'Cancelled';
  if (settings.releaseFailure !== undefined) return 'ReleaseFailed';
  return msUntilDeadline(settings, view, nowMs) === 0 ? 'DeadlineExceeded' : undefined;
}

/**
 * Whole milliseconds until the deadline cancels the run, on the clock of the run's Redis. Undefined when it cannot. The
 * timer and the decision share this function: if they differed, the run would be woken for nothing again and again.
 */
export function msUntilDeadline(
  { deadlineMs, waitedMs = 0 }: Pick<RunSettings, 'deadlineMs' | 'waitedMs'>,
  { state, evaluation }: RunView,
  nowMs: number,
): number | undefined {
  if (deadlineMs === undefined || state.cancelled !== '' || evaluation.stage !== 'Running') return undefined;
  return Math.max(0, Math.ceil(state.begunAtMs + deadlineMs - waitedMs - nowMs));
}

/**
 * True when the round has ended, another is requested, and no cancel is. `mayRunAgain` is the equivalent for a status.
 */
export function mayTryAgain(
  { cancel, retryFailed, retryItems }: RunSettings,
  view: RunView,
  { retried }: RunStateCache['head'],
): boolean {
  const { stage, states } = view.evaluation;
  if (stage !== 'Ended' || cancel || retryFailed <= retried) return false;
  return states[0] !== 'Succeeded' || (retryItems === true && countTasks(view).failed > 0);
}
