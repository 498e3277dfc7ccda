import type { Reports } from '../decide/observation.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { readSlot } from '../state/slots.ts';
import type { Summary } from './summary.ts';
import { stepMemberOfSlot } from '../state/expanded-map.ts';

/**
 * Formats a Workflow's `status.detailedProgress`, such as `3/8 40%`: how many of all tasks are finished, and the mean
 * progress that running tasks report with `update_state`. Returns undefined if none does.
 */
export function detailedProgress(
  { done, total }: Pick<Summary, 'done' | 'total'>,
  view: RunView,
  reports: Reports,
): string | undefined {
  const parts = [...reports].flatMap(([at, report]) =>
    report.done === undefined || !report.total || !isRunning(view, at, report.attempt)
      ? []
      : [Math.min(1, report.done / report.total)],
  );
  if (parts.length === 0) return undefined;
  const mean = parts.reduce((sum, part) => sum + part, 0) / parts.length;
  return `${done}/${total} ${Math.floor(mean * 100)}%`;
}

/** Handlers do not count, as in the task counts. */
function isRunning({ plan, state, evaluation }: RunView, at: number, attempt: number): boolean {
  const slot = readSlot(state.slots, at);
  if (slot.state !== 'Running' || slot.attempt !== attempt || evaluation.states[at] !== 'Active') return false;
  return plan.steps[stepMemberOfSlot(state.maps, at).step]?.role === 'Member';
}
