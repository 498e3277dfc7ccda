// Collects the state of each element of a run for display on a terminal, and maps each state to a symbol and a colour.
import { defined } from '#core/base/defined.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { formatStageCounts, shownStagesOf } from '#core/runs/workflow/status/describe-stage.ts';
import type { CacheFields } from '#core/tasks/cache/describe-cache-use.ts';

/** The state of one element, as displayed to the user. */
export interface ShownState extends CacheFields {
  readonly state: string;
  readonly attempt?: number;
  /** The progress of a map, or the progress that a task reports, such as `12/100`. Within `each`, its counts. */
  readonly progress?: string;
  readonly pass?: number;
  readonly maxPasses?: number;
  readonly message?: string;
}

type Row = Omit<ShownState, 'message'> & { readonly path: string };

/**
 * Returns the state of every element by path. The status has the most detail but lists only a hundred steps, so
 * `elements` supplies the others.
 */
export function shownStates(
  elements: ReadonlyMap<string, ShownState>,
  status: WorkflowStatus,
): ReadonlyMap<string, ShownState> {
  const { steps = [], handlers = [], failures = [] } = status;
  const shown = new Map<string, ShownState>(elements);
  for (const { path, ...row } of [...steps, ...handlers] as readonly Row[]) {
    // A map or wait with `retry` has two rows, of which the first has its pass.
    const { pass, maxPasses } = shown.get(path) ?? {};
    shown.set(path, { ...defined({ pass, maxPasses }), ...row });
  }
  recordStages(shown, status);
  for (const { path, type, message } of failures) {
    const known = shown.get(path) ?? { state: 'Failed' };
    shown.set(path, {
      ...known,
      message: plainLine(`${type}${message === undefined ? '' : `: ${message.replaceAll(/\s+/g, ' ')}`}`),
    });
  }
  return shown;
}

function recordStages(shown: Map<string, ShownState>, status: WorkflowStatus): void {
  for (const [path, stage] of shownStagesOf(status)) {
    const ofMap = status.steps?.find((row) => row.path === path)?.progress;
    const progress = [ofMap, formatStageCounts(stage)].filter(Boolean).join('  ');
    // `Active` is not printed to a pipe, which would otherwise get a line for each change of the counts.
    const state = isEnded(stage.state) || stage.state === 'Waiting' ? stage.state : 'Active';
    shown.set(path, { ...shown.get(path), state, ...(progress === '' ? {} : { progress }) });
  }
}

type Tone = 'good' | 'bad' | 'busy' | 'quiet';

const marks: Readonly<Record<string, { readonly mark: string; readonly tone: Tone }>> = {
  Succeeded: { mark: '✔', tone: 'good' },
  Failed: { mark: '✘', tone: 'bad' },
  Lost: { mark: '✘', tone: 'bad' },
  Continued: { mark: '✘', tone: 'bad' },
  Cancelled: { mark: '■', tone: 'bad' },
  Skipped: { mark: '–', tone: 'quiet' },
  PassedOver: { mark: '»', tone: 'quiet' },
  Running: { mark: '●', tone: 'busy' },
  Active: { mark: '●', tone: 'busy' },
  Queued: { mark: '◌', tone: 'busy' },
  Retrying: { mark: '↻', tone: 'busy' },
  Scheduled: { mark: '◷', tone: 'busy' },
  WaitingForSignal: { mark: '◷', tone: 'busy' },
  Held: { mark: '◌', tone: 'quiet' },
  Waiting: { mark: '○', tone: 'quiet' },
  Pending: { mark: '◌', tone: 'quiet' },
  Rejected: { mark: '✘', tone: 'bad' },
  Revoked: { mark: '■', tone: 'bad' },
  Ignored: { mark: '–', tone: 'quiet' },
  Replaced: { mark: '»', tone: 'quiet' },
};

const colours = { good: 'green', bad: 'red', busy: 'yellow', quiet: 'dim' } as const;

export function markOf(state: string): { readonly mark: string; readonly colour: (typeof colours)[Tone] } {
  const { mark, tone } = marks[state] ?? { mark: '?', tone: 'quiet' };
  return { mark, colour: colours[tone] };
}

const finalStates: ReadonlySet<string> = new Set([
  'Succeeded',
  'Failed',
  'Lost',
  'Continued',
  'Cancelled',
  'Skipped',
  'PassedOver',
]);

export function isEnded(state: string): boolean {
  return finalStates.has(state);
}
