// Reduces a pod to the fields of the type `Pod` before it is cached, like a transform of a client-go informer. The
// command of a Celery pod with an embedded launcher alone has 300 KB.
import type { ContainerStatus, Pod, TerminatedState } from './observed-objects.ts';

/** `true` keeps a whole value. An object must list every field of the type, so none can be read that was dropped. */
type FieldMask<T> =
  | true
  | (T extends readonly (infer Item)[] ? FieldMask<Item> : { readonly [K in keyof T]-?: FieldMask<NonNullable<T[K]>> });

const terminated: FieldMask<TerminatedState> = {
  exitCode: true,
  signal: true,
  reason: true,
  message: true,
  startedAt: true,
  finishedAt: true,
};

const containerStatus: FieldMask<ContainerStatus> = {
  name: true,
  image: true,
  restartCount: true,
  started: true,
  ready: true,
  state: { waiting: true, running: true, terminated },
  lastState: { terminated },
  allocatedResourcesStatus: true,
};

const podFields: FieldMask<Pod> = {
  apiVersion: true,
  kind: true,
  metadata: true,
  spec: {
    nodeName: true,
    schedulingGates: true,
    nodeSelector: true,
    initContainers: { name: true, restartPolicy: true },
    containers: { name: true, image: true, resources: { limits: { memory: true } } },
  },
  status: {
    phase: true,
    startTime: true,
    reason: true,
    message: true,
    conditions: { type: true, status: true, reason: true, message: true, lastTransitionTime: true },
    extendedResourceClaimStatus: { resourceClaimName: true },
    initContainerStatuses: containerStatus,
    containerStatuses: containerStatus,
  },
};

export function trimPod(pod: Pod): Pod {
  return pick(pod, podFields) as Pod;
}

function pick(value: unknown, mask: true | object): unknown {
  if (mask === true || typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => pick(item, mask));
  const picked: Record<string, unknown> = {};
  for (const [name, inner] of Object.entries(mask))
    if (name in value) picked[name] = pick(Reflect.get(value, name), inner as true | object);
  return picked;
}
