import { progressWords, type Counts } from '../text/counts.ts';

/** The progress bar of a run or group, with segments for the succeeded, failed, cancelled and running tasks. */
export function ProgressBar({ done, total, running, failed, cancelled = 0 }: Counts) {
  const denominator = Math.max(total, 1);
  const part = (count: number) => ({ width: `${(100 * Math.max(0, count)) / denominator}%` });
  return (
    <span className="bar" role="img" aria-label={progressWords({ done, total, running, failed })}>
      <span className="bar-good" style={part(done - failed - cancelled)} />
      <span className="bar-bad" style={part(failed)} />
      <span className="bar-quiet" style={part(cancelled)} />
      <span className="bar-busy" style={part(Math.min(running, total - done))} />
    </span>
  );
}
