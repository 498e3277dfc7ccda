// Translates the size of a workload, or the range of its HorizontalPodAutoscaler or KEDA ScaledObject.
import type { SpecSection } from '../../../manifest/commented-yaml.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import { remark, type WithNotices } from './notices.ts';
import { titleOf, type SourceObject, type Workload } from './workload.ts';

/** A ScaledObject comes first, because KEDA creates a HorizontalPodAutoscaler for it. */
export function scalerOf(workload: Workload, objects: readonly SourceObject[]): SourceObject | undefined {
  return ['ScaledObject', 'HorizontalPodAutoscaler']
    .flatMap((kind) => objects.filter((each) => each.kind === kind))
    .find(({ spec }) => {
      const { kind = 'Deployment', name } = fieldsOf(spec['scaleTargetRef']);
      return kind === workload.kind && name === workload.metadata.name;
    });
}

/** The queues by which KEDA scales a workload. kombu adds a suffix to the Redis list of each priority. */
export function triggerQueuesOf(workload: Workload, objects: readonly SourceObject[]): readonly string[] {
  return [scalerOf(workload, objects)?.spec['triggers'] ?? []].flat().flatMap((trigger) => {
    const { type, metadata } = fieldsOf(trigger);
    const { queueName, listName, useRegex } = fieldsOf(metadata);
    const name = queueName ?? listName;
    const isQueue = /^(rabbitmq|redis)/.test(String(type)) && String(useRegex) !== 'true' && typeof name === 'string';
    return isQueue ? [name.replace(/\p{Cc}.*/u, '')] : [];
  });
}

export function scalingSection(
  workload: Workload,
  objects: readonly SourceObject[],
  isFollowed: boolean,
): WithNotices<readonly SpecSection[]> {
  const scaler = scalerOf(workload, objects);
  // A followed Deployment is kept at zero.
  const replicas = Math.max(isFollowed ? 1 : 0, workload.spec.replicas);
  if (scaler === undefined)
    return {
      value: [
        { fields: { replicas } },
        {
          comments: ['To scale with the queues, replace replicas with:'],
          suggested: { autoscaling: { policy: 'Adaptive', maxReplicas: Math.max(1, replicas) } },
        },
      ],
      notices: [],
    };
  return rangeOf(scaler);
}

function rangeOf(scaler: SourceObject): WithNotices<readonly SpecSection[]> {
  const {
    scaleTargetRef: _target,
    minReplicas = 1,
    maxReplicas,
    minReplicaCount = 0,
    maxReplicaCount = 100,
    idleReplicaCount = minReplicaCount,
    ...others
  } = scaler.spec;
  const [min, max] = scaler.kind === 'ScaledObject' ? [idleReplicaCount, maxReplicaCount] : [minReplicas, maxReplicas];
  const left = [...Object.keys(others), ...(idleReplicaCount === minReplicaCount ? [] : ['minReplicaCount'])].join(
    ', ',
  );
  const fields = {
    autoscaling: { policy: 'Adaptive', minReplicas: Number(min), maxReplicas: Number(max) },
    // A pool at zero would show no fault before the old workers stop.
    ...(Number(min) === 0 && { verifyTemplate: true }),
  };
  const why = 'a pool scales by how long tasks wait';
  return {
    value: [{ fields }],
    notices: remark(`The pool has the range of ${titleOf(scaler)}, but not its ${left || 'metrics'}: ${why}.`),
  };
}
