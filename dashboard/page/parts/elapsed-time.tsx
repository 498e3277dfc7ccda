import { useNow } from '../connection/use-now.ts';
import { formatTimeSpan, parseTimestamp } from '../text/format-time.ts';

interface ElapsedTimeProps {
  readonly from: string | undefined;
  readonly to: string | undefined;
}

/** Shows the time between two timestamps. Without an end, it counts up to now. */
export function ElapsedTime({ from, to }: ElapsedTimeProps) {
  const now = useNow();
  const begun = parseTimestamp(from);
  if (begun === undefined) return null;
  const ended = parseTimestamp(to);
  const durationMs = (ended ?? now) - begun;
  // Kubernetes timestamps have a resolution of one second, so a shorter duration is unknown.
  return <span>{durationMs < 1_000 ? '< 1 s' : formatTimeSpan(durationMs)}</span>;
}
