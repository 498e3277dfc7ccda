// Shows whether the dashboard is receiving live updates from its server: an indicator in the sidebar, and a banner
// while it is disconnected.
import { useObservable } from '../connection/observable.ts';
import { connection } from '../connection/live-lists.ts';
import { useNow } from '../connection/use-now.ts';
import { formatTimeAgo } from '../text/format-time.ts';

const STALE_AFTER_MS = 20_000;

/** Shows "Live", or how long ago the last data arrived. */
export function ConnectionState() {
  const { phase, heardAtMs } = useObservable(connection);
  const now = useNow();
  const isStale = heardAtMs !== undefined && now - heardAtMs > STALE_AFTER_MS;
  const lastUpdate = heardAtMs === undefined ? '' : `Last update ${formatTimeAgo(now - heardAtMs)}`;
  const text =
    phase === 'Live'
      ? isStale
        ? lastUpdate
        : 'Live'
      : phase === 'Connecting'
        ? 'Connecting…'
        : lastUpdate || 'Not connected';
  return <span className={`connection connection-${phase === 'Live' && !isStale ? 'live' : 'off'}`}>{text}</span>;
}

/** A banner above the page, which warns that its data may be stale and says why. */
export function DisconnectedBanner() {
  const { phase, heardAtMs, problem } = useObservable(connection);
  const now = useNow();
  if (phase !== 'Lost') return null;
  return (
    <p className="lost" role="status">
      <strong>Not connected.</strong> {problem?.message}{' '}
      {heardAtMs === undefined ? null : `The data on this page is from ${formatTimeAgo(now - heardAtMs)}.`}
    </p>
  );
}
