// Part of `kubectl arpeggio why` and `doctor`: explains that a pod of a WorkerPool is loading the user's code, such as a
// model, or that something failed while it loaded.
import { formatDuration } from '#core/base/format-duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import { troubleOf } from '../doctor/root-cause.ts';
import { logOptionsOf, podsCommand } from '../suggested-commands.ts';
import type { Cause, ObservedPool, Trouble, WhyContext } from '../why.ts';
import { withPreforkAdvice } from './prefork-advice.ts';

/** No load is cut short, so one that may hang gets a warning after this time. */
const longLoadMs = 600_000;

interface StartingPod {
  readonly pod: string;
  readonly since: string;
  /** Follows "has been". */
  readonly activity: string;
  readonly command: string;
}

export function startingPodCause(
  { metadata, status: { replicas = 0, readyReplicas = 0 } = {} }: ObservedPool,
  { pod, since, activity, command }: StartingPod,
  { nowMs }: WhyContext,
): Cause {
  const seconds = nowMs === undefined ? undefined : Math.max(1, Math.round((nowMs - msOf(since)) / 1000));
  const time = seconds === undefined ? `since ${since}` : `for ${formatDuration(seconds * 1000)}`;
  return {
    cause: 'PodsStarting',
    pool: metadata.name,
    sentence: `pod ${pod} of WorkerPool ${metadata.name} has been ${activity} ${time}; ${readyReplicas} of ${replicas} ready`,
    command,
  };
}

export function loadingCause(pool: ObservedPool, context: WhyContext): Cause | undefined {
  const { loading, waiting } = { ...pool.status?.startup };
  // A worker may start before its server is ready. The server is then what the pod waits for.
  if (loading === undefined || loading.pod === waiting?.pod) return undefined;
  const activity = loading.isConnected ? 'loading' : 'loading its code or connecting';
  const command = `kubectl logs -n ${pool.metadata.namespace} ${loading.pod} ${logOptionsOf(pool)}`.trim();
  return startingPodCause(pool, { ...loading, activity, command }, context);
}

export function startupErrorTroubles(pool: ObservedPool): readonly Trouble[] {
  const { metadata, status } = pool;
  const error = status?.startup?.error;
  if (error === undefined) return [];
  const sentence = withPreforkAdvice(`in pod ${error.pod} of WorkerPool ${metadata.name}, ${error.message}`);
  return [troubleOf({ sentence, command: podsCommand('logs', metadata, logOptionsOf(pool, '--tail=-1 --prefix')) })];
}

export function longLoadTroubles(pool: ObservedPool, context: WhyContext): readonly Trouble[] {
  const { since = '', isConnected } = { ...pool.status?.startup?.loading };
  const cause = loadingCause(pool, context);
  const isLong = isConnected === true && (context.nowMs ?? 0) - msOf(since) >= longLoadMs;
  return cause !== undefined && isLong ? [{ ...troubleOf(cause), level: 'Warning' }] : [];
}
