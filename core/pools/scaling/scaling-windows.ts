// Finds which of a pool's `autoscaling.windows` are open, and raises its minimum of pods accordingly.
import { fail, ok, type Result } from '#core/base/result.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import type { ScalingWindow } from '#core/resources/worker-pool/scaling-window.ts';
import { readTimetable } from '#core/runs/schedules/timetable.ts';
import type { ScalingSpec, WindowState } from './decide-replicas.ts';

type StateAt = (nowMs: number) => { readonly isOpen: boolean; readonly recheckAtMs: number };

const dayMs = 86_400_000;
const fieldsByPath: Readonly<Record<string, string>> = { 'spec.cron[0]': 'start', 'spec.cron[1]': 'end' };

/** The problems that the API server cannot detect. */
export function problemsOfWindows(windows: readonly ScalingWindow[]): readonly SpecProblem[] {
  return windows.map(readWindow).flatMap((each) => (each.ok ? [] : each.error));
}

export function withWindows(spec: ScalingSpec, windows: readonly ScalingWindow[], nowMs: number): ScalingSpec {
  if (spec.kind === 'Fixed' || windows.length === 0) return spec;
  let { minReplicas } = spec;
  let state: WindowState = { recheckAtMs: Infinity };
  for (const [index, window] of windows.entries()) {
    const read = readWindow(window, index);
    if (!read.ok) {
      state = { problem: read.error.map(({ path, message }) => `${path} ${message}`).join('. Also, '), ...state };
      continue;
    }
    const { isOpen, recheckAtMs } = read.value(nowMs);
    state = { ...state, recheckAtMs: Math.min(state.recheckAtMs, recheckAtMs) };
    if (!isOpen || window.minReplicas <= minReplicas) continue;
    ({ minReplicas } = window);
    state = { ...state, raisedBy: describeWindow(window) };
  }
  return { ...spec, minReplicas, windows: state };
}

function describeWindow({ start, end, timeZone = 'UTC', minReplicas }: ScalingWindow): string {
  return `the window from "${start}" to "${end}" in ${timeZone} is open, and raises minReplicas to ${minReplicas}`;
}

/**
 * The expressions are compared with the time that the zone's clock shows, as if that were UTC. Otherwise a start that
 * daylight saving skips would be missing, and the window would be open since its previous end.
 */
function readWindow(window: ScalingWindow, index: number): Result<StateAt, readonly SpecProblem[]> {
  const { start, end, timeZone = 'UTC' } = window;
  const checked = readTimetable({ cron: [start, end], timeZone, days: 'Either' });
  if (!checked.ok)
    return fail(
      checked.error.map(({ path, message }) => ({
        path: `spec.autoscaling.windows[${index}].${fieldsByPath[path] ?? 'timeZone'}`,
        message,
      })),
    );
  const { zone } = checked.value;
  return ok((nowMs) => {
    const offsetMs = zone.offsetMsAt(nowMs);
    const startsAtMs = nextClockTime(start, nowMs + offsetMs) - offsetMs;
    const endsAtMs = nextClockTime(end, nowMs + offsetMs) - offsetMs;
    const offsetHoldsUntilMs = zone.changeIn(nowMs, nowMs + dayMs)?.atMs ?? nowMs + dayMs;
    return { isOpen: endsAtMs <= startsAtMs, recheckAtMs: Math.min(startsAtMs, endsAtMs, offsetHoldsUntilMs) };
  });
}

function nextClockTime(expression: string, clockMs: number): number {
  const timetable = readTimetable({ cron: [expression], days: 'Either' });
  return (timetable.ok ? timetable.value.after(clockMs) : undefined) ?? Infinity;
}
