import { useNow } from '../connection/use-now.ts';
import { agoWords, inWords, timeOf } from '../text/time-words.ts';

/**
 * Shows a timestamp relative to now, in the past or the future, and updates every second. The tooltip has the exact
 * time.
 */
export function Ago({ time }: { readonly time: string | undefined }) {
  const now = useNow();
  const at = timeOf(time);
  if (at === undefined) return null;
  return (
    <time dateTime={time} title={new Date(at).toLocaleString()}>
      {at > now + 1_000 ? inWords(at - now) : agoWords(now - at)}
    </time>
  );
}
