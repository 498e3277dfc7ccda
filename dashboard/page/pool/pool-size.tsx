// The parts of a pool's page that show what the adaptive scaling policy achieves, and why the pool has its size.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { describeScalingDecision } from '#core/reports/why/pools/scaling-decision-text.ts';

/** Labels and values for the page's row of figures. Empty for other policies. */
export function adaptiveFigures({ status }: WorkerPool): readonly (readonly [string, string])[] {
  if (status?.adaptive === undefined) return [];
  const { targetWait, p95Wait = '–', busyPercent } = status.adaptive;
  return [
    ['p95 wait', `${p95Wait} (target ${targetWait})`],
    ['Busy pod time', busyPercent === undefined ? '–' : `${busyPercent}%`],
  ];
}

export function PoolSize({ pool: { status = {} } }: { readonly pool: WorkerPool }) {
  const { adaptive, lastDecision } = status;
  if (adaptive === undefined || lastDecision === undefined) return null;
  return (
    <p>
      {describeScalingDecision(lastDecision, true)}
      {adaptive.obstacle === undefined ? null : ` The target cannot be kept: ${adaptive.obstacle}.`}
    </p>
  );
}
