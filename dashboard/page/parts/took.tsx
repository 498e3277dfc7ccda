import { useNow } from '../connection/use-now.ts';
import { spanWords, timeOf } from '../text/time-words.ts';

interface TookProps {
  readonly from: string | undefined;
  readonly to: string | undefined;
}

/** Shows the time between two timestamps. Without an end, it counts up to now. */
export function Took({ from, to }: TookProps) {
  const now = useNow();
  const begun = timeOf(from);
  if (begun === undefined) return null;
  const ended = timeOf(to);
  const span = (ended ?? now) - begun;
  // Kubernetes timestamps have a resolution of one second, so a shorter duration is unknown.
  return <span>{span < 1_000 ? '< 1 s' : spanWords(span)}</span>;
}
