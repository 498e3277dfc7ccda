import { formatProgress, type ProgressCounts } from '../text/counts.ts';

/** The progress bar of a run or group, with segments for the succeeded, failed, cancelled and running tasks. */
export function ProgressBar({ done, total, running, failed, cancelled = 0 }: ProgressCounts) {
  const denominator = Math.max(total, 1);
  const widthOf = (count: number) => ({ width: `${(100 * Math.max(0, count)) / denominator}%` });
  return (
    <span className="bar" role="img" aria-label={formatProgress({ done, total, running, failed })}>
      <span className="bar-good" style={widthOf(done - failed - cancelled)} />
      <span className="bar-bad" style={widthOf(failed)} />
      <span className="bar-quiet" style={widthOf(cancelled)} />
      <span className="bar-busy" style={widthOf(Math.min(running, total - done))} />
    </span>
  );
}
