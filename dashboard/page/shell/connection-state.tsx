// Shows whether the dashboard is receiving live updates from its server: an indicator in the sidebar, and a banner
// while it is disconnected.
import { useCell } from '../connection/cell.ts';
import { connection } from '../connection/live.ts';
import { useNow } from '../connection/use-now.ts';
import { agoWords } from '../text/time-words.ts';

const SLOW_MS = 20_000;

/** Shows "Live", or how long ago the last data arrived. */
export function ConnectionState() {
  const { phase, heardAtMs } = useCell(connection);
  const now = useNow();
  const isStale = heardAtMs !== undefined && now - heardAtMs > SLOW_MS;
  const lastUpdate = heardAtMs === undefined ? '' : `Last heard ${agoWords(now - heardAtMs)}`;
  const text =
    phase === 'Live' ? (isStale ? lastUpdate : 'Live') : phase === 'Connecting' ? 'Connecting…' : lastUpdate || 'Not connected';
  return <span className={`connection connection-${phase === 'Live' && !isStale ? 'live' : 'off'}`}>{text}</span>;
}

/** A banner above the page, which warns that its data may be stale and says why. */
export function LostBanner() {
  const { phase, heardAtMs, problem } = useCell(connection);
  const now = useNow();
  if (phase !== 'Lost') return null;
  return (
    <p className="lost" role="status">
      <strong>Not connected.</strong> {problem?.message}{' '}
      {heardAtMs === undefined ? null : `What you see is from ${agoWords(now - heardAtMs)}.`}
    </p>
  );
}
