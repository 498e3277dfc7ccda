// Part of `kubectl arpeggio why`: explains what is wrong with the Deployment that a WorkerPool follows, and how the
// pool's pods differ from it.
import { troubleOf } from '../doctor/root-cause.ts';
import { describeCommand } from '../suggested-commands.ts';
import { conditionOf, type ObservedPool, type Trouble, type Why } from '../why.ts';

/** Leaves out a problem that the condition `Ready` has, because that is explained already. */
export function workloadTroubles(pool: ObservedPool): readonly Trouble[] {
  const { name, namespace } = pool.metadata;
  const { name: deployment, problems = [] } = { ...pool.status?.workload };
  const ready = conditionOf(pool, 'Ready')?.reason;
  return problems
    .filter(({ reason }) => reason !== ready)
    .map(({ reason, message }) => {
      const command =
        reason === 'WorkloadRunning'
          ? `kubectl scale deployment/${deployment} --replicas=0 -n ${namespace}`
          : describeCommand('workerpools', pool.metadata);
      return troubleOf({ cause: 'WorkloadDiffers', sentence: `WorkerPool ${name}: ${message}`, command }, message);
    });
}

/** These are no findings of `doctor`, because a healthy pool has them too. */
export function describeWorkload(pool: ObservedPool): readonly Why[] {
  const { name, changes = [], services = [] } = { ...pool.status?.workload };
  const command = describeCommand('workerpools', pool.metadata);
  // A pod that cannot start may lack something that the Deployment's pods had.
  const ready = conditionOf(pool, 'Ready');
  const showsChanges = changes.length > 0 && ready?.status === 'False' && ready.reason !== 'Progressing';
  return [
    showsChanges && `its pods differ from those of Deployment ${name}: ${changes.slice(0, 3).join('. Also, ')}`,
    services.length > 0 &&
      `these Services select its pods, which have the labels of Deployment ${name}: ${services.join(', ')}`,
  ].flatMap((sentence) => (sentence === false ? [] : [{ sentence, command }]));
}
