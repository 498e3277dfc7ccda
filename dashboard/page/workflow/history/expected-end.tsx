import { useNow } from '../../connection/use-now.ts';
import { formatTimeUntil, parseTimestamp } from '../../text/format-time.ts';

/**
 * Shows the estimated time until a run ends. Once that time has passed, it says that the run is taking longer than
 * usual.
 */
export function ExpectedEnd({ time }: { readonly time: string }) {
  const remainingMs = (parseTimestamp(time) ?? 0) - useNow();
  if (remainingMs <= 0) return <span>taking longer than usual</span>;
  return (
    <span>
      probably done{' '}
      <time dateTime={time} title={new Date(time).toLocaleString()}>
        {formatTimeUntil(remainingMs)}
      </time>
    </span>
  );
}
