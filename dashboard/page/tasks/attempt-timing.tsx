// Components and formatters for the timing of task attempts: running time, waiting time, rate, percentiles, and the
// change since the last release.
import type { TaskAttemptFields } from '#core/resources/queue-contents/task-attempt.ts';
import type { TaskStatistics, TaskSummaryFields } from '#core/resources/queue-contents/task-summary.ts';
import { ElapsedTime } from '../parts/elapsed-time.tsx';
import { formatRate } from '../text/counts.ts';
import { formatTimeSpan } from '../text/format-time.ts';
import { runTimeChangeOf } from './task-order.ts';

export function formatSeconds(seconds: number | undefined): string {
  return seconds === undefined ? '–' : formatTimeSpan(seconds * 1_000);
}

/** How long an attempt ran. It counts up while the attempt is running. */
export function RunningTime({
  state,
  startTime,
  runSeconds,
}: Pick<TaskAttemptFields, 'state' | 'startTime' | 'runSeconds'>) {
  return state === 'Running' ? (
    <ElapsedTime from={startTime} to={undefined} />
  ) : (
    <span>{formatSeconds(runSeconds)}</span>
  );
}

/** How long an attempt waited before it started. An estimate is marked with `~`. */
export function WaitingTime({ waitSeconds, waitEstimated }: Pick<TaskAttemptFields, 'waitSeconds' | 'waitEstimated'>) {
  if (waitSeconds === undefined || waitEstimated !== true) return <span>{formatSeconds(waitSeconds)}</span>;
  return (
    <span title="Estimated from the oldest message of the queue, because Celery's messages have no timestamp">
      ~ {formatSeconds(waitSeconds)}
    </span>
  );
}

/** Formats a rate of attempts. Low rates are shown per hour or per day. */
export function formatAttemptRate(perMinute: number): string {
  if (perMinute === 0 || perMinute >= 1) return formatRate(perMinute / 60);
  const [count, unit] = perMinute * 60 >= 1 ? [perMinute * 60, 'h'] : [perMinute * 1_440, 'day'];
  return `${count.toLocaleString('en', { maximumSignificantDigits: 2 })}/${unit}`;
}

/** The median and the 95th percentile. Waiting times are marked with `~`, because most of them are estimates. */
export function Percentiles({
  of,
  isWait = false,
}: {
  readonly of: TaskStatistics['runSeconds'];
  readonly isWait?: boolean;
}) {
  if (of === undefined) return <span>–</span>;
  return (
    <span className="spread">
      {isWait ? '~ ' : ''}
      {formatSeconds(of.p50)} <span className="faint">/ {formatSeconds(of.p95)}</span>
    </span>
  );
}

/** How much slower or faster a task runs since the newest release. */
export function ReleaseChange({ sinceRelease }: Pick<TaskSummaryFields, 'sinceRelease'>) {
  if (sinceRelease === undefined) return <span className="faint">–</span>;
  const change = runTimeChangeOf({ sinceRelease });
  if (change === 'same') return <span className="faint">as before</span>;
  const { runRatio } = sinceRelease;
  const factor = change === 'slower' ? runRatio : 1 / runRatio;
  return (
    <strong className={change === 'slower' ? 'change tone-held' : 'change tone-good'}>
      {factor.toLocaleString('en', { maximumFractionDigits: factor < 10 ? 1 : 0 })}× {change}
    </strong>
  );
}
