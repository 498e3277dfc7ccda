import { faultInConditions } from '#core/reports/why/pools/pool-blockers.ts';
import type { PoolRow } from '../../messages.ts';

/** A bar that shows a pool's ready pods and its starting or stuck pods, relative to its maximum size. */
export function PodMeter({ ready = 0, desired, max, seen }: PoolRow) {
  const target = desired ?? ready;
  const widthOf = (count: number) => ({ width: `${(100 * count) / Math.max(max, target, 1)}%` });
  const starting = Math.max(0, target - ready);
  const isStuck = faultInConditions(seen) !== undefined;
  return (
    <span className="pods">
      <span className="bar" aria-hidden="true">
        <span className="bar-pods" style={widthOf(ready)} />
        <span className={isStuck ? 'bar-bad' : 'bar-busy'} style={widthOf(starting)} />
      </span>
      <span className="numbers">
        {ready} of {max}
        {starting === 0 ? null : (
          <span className="faint">
            , {starting} {isStuck ? 'stuck' : 'starting'}
          </span>
        )}
      </span>
    </span>
  );
}
