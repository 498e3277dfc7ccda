import { useNow } from '../connection/use-now.ts';
import { formatTimeAgo, formatTimeUntil, parseTimestamp } from '../text/format-time.ts';

/**
 * Shows a timestamp relative to now, in the past or the future, and updates every second. The tooltip has the exact
 * time.
 */
export function RelativeTime({ time }: { readonly time: string | undefined }) {
  const now = useNow();
  const at = parseTimestamp(time);
  if (at === undefined) return null;
  return (
    <time dateTime={time} title={new Date(at).toLocaleString()}>
      {at > now + 1_000 ? formatTimeUntil(at - now) : formatTimeAgo(now - at)}
    </time>
  );
}
