// Formats the text that tells a user where a task waits and why: its position, the tasks ahead of it, its key and its
// expected wait. Used in the columns of `kubectl get` and by `kubectl arpeggio why`.
import { formatDuration } from '../../base/format-duration.ts';
import type { Parked } from '../../resources/queue-contents/parked.ts';
import type { QueuedTaskFields } from '../../resources/queue-contents/queued-task.ts';
import type { NameCount } from './name-counts.ts';

/** Formats a count with thousands separators: `5,800`. */
export function numberText(count: number): string {
  return String(count).replaceAll(/\B(?=(\d{3})+$)/g, ',');
}

/** Formats counts by task name: `5,000 nap, 799 echo, 12 others`. `tasks` is the total. */
export function namesText(names: readonly NameCount[], tasks: number): string {
  const others = tasks - names.reduce((sum, { count }) => sum + count, 0);
  const named = names.map(({ task, count }) => `${numberText(count)} ${task === '' ? 'without a name' : task}`);
  const othersText = named.length === 0 ? numberText(others) : `${numberText(others)} other${others === 1 ? '' : 's'}`;
  return [...named, ...(others > 0 ? [othersText] : [])].join(', ');
}

/** Formats a wait: `about 24m`. A minute or more is rounded to minutes, because the estimate is no more precise. */
export function waitText(seconds: number): string {
  return `about ${formatDuration((seconds < 60 ? Math.max(1, seconds) : Math.round(seconds / 60) * 60) * 1_000)}`;
}

/** Formats a key for a sentence: `key "acme"`, or `a key` if the reader may not see its value. */
export function keyText({ line, key }: Pick<Parked, 'line' | 'key'>): string {
  if (line === 'Key') return key === undefined ? 'a key' : `key "${key}"`;
  return line === 'NoKey' ? 'the tasks without a key' : 'the unreadable tasks';
}

/** Formats a key for a table: `"acme"`. The quotes distinguish it from placeholders such as `(no key)`. */
export function keyCell({ line, key }: Pick<Parked, 'line' | 'key'>): string {
  if (line === 'Key') return key === undefined ? '(hidden)' : `"${key}"`;
  return line === 'NoKey' ? '(no key)' : '(unreadable)';
}

const keyPositionText = (parked: Parked): string =>
  `${parked.ahead === 0 ? 'as the next' : `behind ${numberText(parked.ahead ?? 0)}`} of ${keyText(parked)}`;
const soonest = ({ soonestSeconds = 0 }: Parked): string => `${waitText(soonestSeconds)} at the soonest`;

const parkedReasonTexts: Readonly<Record<Parked['reason'], (parked: Parked) => string>> = {
  Turn: (parked) => `for its turn, ${keyPositionText(parked)}`,
  MaxInFlight: (parked) =>
    `for its key, ${keyPositionText(parked)}: perKey.maxInFlight lets ${parked.limit ?? ''} run at once, and workers have ${parked.running ?? 0}`,
  RateLimit: (parked) =>
    `for its key, ${keyPositionText(parked)}: perKey.rateLimit lets ${parked.limit ?? 'few'} begin, this one in ${soonest(parked)}`,
  Debounce: (parked) => `for its debounce, which ends in ${soonest(parked)}`,
  Eta: (parked) => `for its eta, which comes in ${waitText(parked.soonestSeconds ?? 0)}`,
  StrictOrder: (parked) =>
    `for the retry of task ${parked.survivor ?? ''}, ${keyPositionText(parked)}: perKey.strictOrder lets no task overtake it`,
  EqualTask: ({ survivor = '' }) => `for the end of the equal task ${survivor}`,
  Merged: ({ survivor = '' }) => `for the outcome of task ${survivor}, into which it is merged`,
  Suspended: () => 'until its Workflow is resumed',
  Outcome: () => 'for a worker to store the outcome of the task into which it is merged',
};

/** Describes what a parked task waits for: `for its turn, behind 12 of key "acme"`. */
export function parkedText(parked: Parked): string {
  const text = parkedReasonTexts[parked.reason](parked);
  return parked.ahead === undefined && parked.line === 'Key' ? `${text}, with ${keyText(parked)}` : text;
}

function aheadOfParked(parked: Parked): string {
  if (parked.ahead !== undefined) return `${numberText(parked.ahead)} of ${keyText(parked)}`;
  if (parked.reason === 'Suspended') return 'its Workflow is suspended';
  if (parked.reason === 'Debounce') return 'its debounce';
  if (parked.reason === 'Eta') return 'its eta';
  return `${parked.reason === 'EqualTask' ? 'the equal task' : 'merged into'} ${parked.survivor ?? 'a task that has ended'}`;
}

export function aheadText({ ahead = [], position, scheduled, parked }: QueuedTaskFields): string | undefined {
  if (parked !== undefined) return aheadOfParked(parked);
  return scheduled === true || position === 1 ? undefined : namesText(ahead, position - 1);
}

/**
 * Describes where a task waits: `waits at place 5,800 of TaskQueue default, behind 5,000 nap, 799 echo; it begins in
 * about 24m`.
 */
export function positionText(task: QueuedTaskFields): string {
  const { queue, position, parked } = task;
  if (task.stray !== undefined) return `waits at place ${numberText(position)} of queue ${queue}`;
  return parked === undefined ? fifoPositionText(task) : `waits in TaskQueue ${queue} ${parkedText(parked)}`;
}

function fifoPositionText(task: QueuedTaskFields): string {
  const { queue, position, scheduled, eta, expectedWaitSeconds: seconds } = task;
  const ahead = aheadText(task);
  const where =
    scheduled === true
      ? `waits in the schedule of TaskQueue ${queue} until ${eta ?? 'its eta'}`
      : `waits at place ${numberText(position)} of TaskQueue ${queue}${ahead === undefined ? '' : `, behind ${ahead}`}`;
  const notBefore = scheduled !== true && eta !== undefined ? `, and has the eta ${eta}` : '';
  const when = seconds === undefined ? 'when it begins is not known' : `it begins in ${waitText(seconds)}`;
  return `${where}${notBefore}; ${when}`;
}
