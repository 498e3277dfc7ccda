// Formats the text that tells a user where a task waits and why: its position, the tasks ahead of it, its key and its
// expected wait. Used in the columns of `kubectl get` and by `kubectl arpeggio why`.
import { formatDuration } from '#core/base/format-duration.ts';
import type { Parked } from '#core/resources/queue-contents/parked.ts';
import type { QueuedTaskFields } from '#core/resources/queue-contents/queued-task.ts';
import type { NameCount } from './name-counts.ts';

/** Formats a count with thousands separators: `5,800`. */
export function numberText(count: number): string {
  return String(count).replaceAll(/\B(?=(\d{3})+$)/g, ',');
}

/** Formats counts by task name: `nap (5,000), echo (799), 12 others`. `tasks` is the total. */
export function namesText(names: readonly NameCount[], tasks: number): string {
  const others = tasks - names.reduce((sum, { count }) => sum + count, 0);
  const named = names.map(({ task, count }) => `${task === '' ? 'unnamed' : task} (${numberText(count)})`);
  const othersText = named.length === 0 ? numberText(others) : `${numberText(others)} other${others === 1 ? '' : 's'}`;
  return [...named, ...(others > 0 ? [othersText] : [])].join(', ');
}

/** Formats a wait: `about 24m`. A minute or more is rounded to minutes, because the estimate is no more precise. */
export function waitText(seconds: number): string {
  return `about ${formatDuration((seconds < 60 ? Math.max(1, seconds) : Math.round(seconds / 60) * 60) * 1_000)}`;
}

/** Formats a key for a sentence: `key "acme"`, or `its key` if the reader may not see its value. */
export function keyText({ line, key }: Pick<Parked, 'line' | 'key'>): string {
  if (line === 'Key') return key === undefined ? 'its key' : `key "${key}"`;
  return line === 'NoKey' ? 'no key' : 'an unreadable key';
}

/** Formats a key for a table: `"acme"`. The quotes distinguish it from placeholders such as `(no key)`. */
export function keyCell({ line, key }: Pick<Parked, 'line' | 'key'>): string {
  if (line === 'Key') return key === undefined ? '(hidden)' : `"${key}"`;
  return line === 'NoKey' ? '(no key)' : '(unreadable)';
}

const keyPositionText = (parked: Parked): string =>
  `it is ${parked.ahead === 0 ? 'the next task' : `behind ${numberText(parked.ahead ?? 0)} task${parked.ahead === 1 ? '' : 's'}`} ` +
  `with ${keyText(parked)}`;
const soonest = ({ soonestSeconds = 0 }: Parked): string => `${waitText(soonestSeconds)} at the earliest`;

const parkedReasonTexts: Readonly<Record<Parked['reason'], (parked: Parked) => string>> = {
  Turn: (parked) => `for its round-robin turn among the keys; ${keyPositionText(parked)}`,
  MaxInFlight: (parked) =>
    `because its key is at the concurrency limit (perKey.maxInFlight is ${parked.limit ?? 'reached'}, with ` +
    `${parked.running ?? 0} in flight); ${keyPositionText(parked)}`,
  RateLimit: (parked) =>
    `because its key is at the rate limit (perKey.rateLimit is ${parked.limit ?? 'reached'}); ` +
    `${keyPositionText(parked)}, and starts in ${soonest(parked)}`,
  Debounce: (parked) => `for its debounce period, which ends in ${soonest(parked)}`,
  Eta: (parked) => `for its eta, which is in ${waitText(parked.soonestSeconds ?? 0)}`,
  Throttled: (parked) =>
    `because an API has refused a call of its key (throttle); ${keyPositionText(parked)}, and starts in ${soonest(parked)}`,
  StrictOrder: (parked) =>
    `for the retry of task ${parked.survivor ?? ''}, because perKey.strictOrder runs the tasks of a key in ` +
    `order; ${keyPositionText(parked)}`,
  EqualTask: ({ survivor = '' }) => `for task ${survivor} to finish, because it is a duplicate of that call`,
  Merged: ({ survivor = '' }) => `for the result of task ${survivor}, into which it was merged as a duplicate`,
  Suspended: () => 'until its Workflow is resumed',
  Outcome: () => 'for a worker to store its result, from the task into which it was merged as a duplicate',
};

/** Describes what a parked task waits for: `for its eta, which is in about 5m`. */
export function parkedText(parked: Parked): string {
  const text = parkedReasonTexts[parked.reason](parked);
  return parked.ahead === undefined && parked.line === 'Key'
    ? `${text}${parked.key === undefined ? '' : ` (${keyText(parked)})`}`
    : text;
}

function aheadOfParked(parked: Parked): string {
  if (parked.ahead !== undefined) return `${numberText(parked.ahead)} with ${keyText(parked)}`;
  if (parked.reason === 'Suspended') return 'its Workflow is suspended';
  if (parked.reason === 'Debounce') return 'its debounce period';
  if (parked.reason === 'Eta') return 'its eta';
  return `${parked.reason === 'EqualTask' ? 'duplicate of' : 'merged into'} ${parked.survivor ?? 'a task that has ended'}`;
}

export function aheadText({ ahead = [], position, scheduled, parked }: QueuedTaskFields): string | undefined {
  if (parked !== undefined) return aheadOfParked(parked);
  return scheduled === true || position === 1 ? undefined : namesText(ahead, position - 1);
}

/**
 * Describes where a task waits: `waits at position 5,800 in TaskQueue default; tasks ahead of it: nap (5,000), echo
 * (799); it starts in about 24m`.
 */
export function positionText(task: QueuedTaskFields): string {
  const { queue, position, parked } = task;
  if (task.stray !== undefined) return `waits at position ${numberText(position)} in queue ${queue}`;
  return parked === undefined ? fifoPositionText(task) : `waits in TaskQueue ${queue} ${parkedText(parked)}`;
}

function fifoPositionText(task: QueuedTaskFields): string {
  const { queue, position, scheduled, eta, expectedWaitSeconds: seconds } = task;
  const ahead = aheadText(task);
  const where =
    scheduled === true
      ? `is scheduled in TaskQueue ${queue} and waits until ${eta ?? 'its eta'}`
      : `waits at position ${numberText(position)} in TaskQueue ` +
        `${queue}${ahead === undefined ? '' : `; tasks ahead of it: ${ahead}`}`;
  const notBefore = scheduled !== true && eta !== undefined ? `; its eta is ${eta}` : '';
  const when = seconds === undefined ? 'its start time cannot be estimated' : `it starts in ${waitText(seconds)}`;
  return `${where}${notBefore}; ${when}`;
}
