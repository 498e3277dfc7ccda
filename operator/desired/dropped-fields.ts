// Detects pod template fields that the API server silently removed because their feature gate is disabled, so that the
// WorkerPool reports that instead of running incomplete pods.
import type { PoolProblem } from '../conditions/pool-ready-facts.ts';
import type { Deployment } from '../observed/observed-objects.ts';

type WithPods = Pick<Deployment, 'spec'>;
type PodSpec = NonNullable<NonNullable<NonNullable<Deployment['spec']>['template']>['spec']>;

/** The fields that a pool may request and that depend on a feature gate. */
const gatedFields: readonly {
  readonly path: string;
  readonly gate: string;
  readonly onSince: string;
  readonly instead: string;
  readonly isIn: (pod: PodSpec) => boolean;
}[] = [
  {
    path: 'spec.resourceClaims',
    gate: 'DynamicResourceAllocation',
    onSince: '1.34',
    instead: 'request the device with spec.accelerator',
    isIn: ({ resourceClaims = [] }) => resourceClaims.length > 0,
  },
  {
    path: 'spec.volumes[].image',
    gate: 'ImageVolume',
    onSince: '1.35',
    instead: 'copy the files into an emptyDir with spec.initContainers',
    isIn: ({ volumes = [] }) => volumes.some(({ image }) => image !== undefined),
  },
  {
    path: 'spec.sidecars',
    gate: 'SidecarContainers',
    onSince: '1.29',
    instead: 'run these containers outside the pool',
    isIn: ({ initContainers = [] }) => initContainers.some(({ restartPolicy }) => restartPolicy === 'Always'),
  },
];

/** Names the fields that the desired pods have and the stored ones lack. Undefined if there are none. */
export function findDroppedFields(desired: WithPods, stored: WithPods | undefined): PoolProblem | undefined {
  const [desiredPod = {}, storedPod = {}] = [desired, stored].map((each) => each?.spec?.template?.spec);
  const texts = gatedFields
    .filter(({ isIn }) => isIn(desiredPod) && !isIn(storedPod))
    .map(
      ({ path, gate, onSince, instead }) =>
        `the API server drops ${path} from the pod template, so the pool runs no pods: enable the feature gate ` +
        `${gate}, which is on by default since Kubernetes ${onSince}, or ${instead}`,
    );
  return texts.length === 0 ? undefined : { reason: 'FieldDropped', message: texts.join('. Also, ') };
}
