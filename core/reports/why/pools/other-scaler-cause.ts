// Part of `kubectl arpeggio why`: explains that another program keeps resizing the Deployment of a WorkerPool.
import { defined } from '#core/base/defined.ts';
import { commandOfCauses } from '../status-causes.ts';
import { conditionOf, type Cause, type ObservedPool } from '../why.ts';

export function otherScalerCauses(pool: ObservedPool): readonly Cause[] {
  const limited = conditionOf(pool, 'ScalingLimited');
  if (limited?.reason !== 'OtherScaler') return [];
  const { name, namespace } = pool.metadata;
  const sentence = `WorkerPool ${name} does not control its size: ${limited.message}`;
  return [
    { cause: 'PoolCannotGrow', pool: name, sentence, ...defined({ command: commandOfCauses(limited, namespace) }) },
  ];
}
