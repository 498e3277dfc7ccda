// A hook that tells the tabs and panels of a run's page when they can stop polling.
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { useNow } from '../connection/use-now.ts';
import { hasEnded } from '../text/state-styles.ts';
import { parseTimestamp } from '../text/format-time.ts';

/** The attempt events of a run's last tasks arrive some seconds after the run has ended. */
const FINAL_AFTER_MS = 60_000;

/** Whether the run ended so long ago that no more data about its tasks will arrive. */
export function useIsRunFinal({ status }: Workflow): boolean {
  const nowMs = useNow();
  return hasEnded(status?.state ?? '') && nowMs - (parseTimestamp(status?.finishedAt) ?? 0) > FINAL_AFTER_MS;
}
