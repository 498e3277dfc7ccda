// Part of `kubectl arpeggio why`: explains that a worker of a WorkerPool keeps exiting, although its pod is ready in
// between. The operator notes that in the pool's condition Ready.
import { defined } from '#core/base/defined.ts';
import { commandOfCauses, describeCause, findCause } from '../status-causes.ts';
import { conditionOf, type Cause, type ObservedPool } from '../why.ts';

export function restartsCause(pool: ObservedPool): Cause | undefined {
  const { name, namespace } = pool.metadata;
  const restarts = findCause(conditionOf(pool, 'Ready'), 'WorkerRestarts');
  if (restarts === undefined) return undefined;
  const sentence = `in WorkerPool ${name}, ${describeCause(restarts)}`;
  const command = commandOfCauses({ causes: [restarts] }, namespace, { pool });
  return { cause: 'WorkerRestarts', pool: name, sentence, ...defined({ command }) };
}
