// Completes the Deployment of a WorkerPool's workers or beat with the pod that the pool takes from the user's Deployment.
import { defined } from '#core/base/defined.ts';
import { canonicalJson } from '#core/base/json-text.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { DeploymentInputs, DesiredDeployment } from '../deployment.ts';
import { lacksToken, type FollowedPod } from './follow-workload.ts';
import { templateHashAnnotation, workloadAnnotation, type Container, type PodSpec } from './workload-template.ts';

/** Returns what `build` returns for the pool, with the followed pod if there is one. */
export function buildWithWorkload(
  build: (pool: WorkerPool, inputs: DeploymentInputs) => DesiredDeployment,
  pool: WorkerPool,
  followed: FollowedPod | undefined,
  inputs: DeploymentInputs,
): DesiredDeployment {
  if (followed === undefined) return build(pool, inputs);
  const { metadata, spec } = build(followed.pool, inputs);
  const { template } = followed;
  const built = spec.template.metadata;
  const annotations = { ...followed.annotations, ...built?.annotations, [templateHashAnnotation]: template.hash };
  return {
    metadata: { ...metadata, annotations: { ...metadata.annotations, [workloadAnnotation]: canonicalJson(template) } },
    spec: {
      ...spec,
      template: {
        metadata: { labels: podLabelsOf(followed, built?.labels), annotations },
        spec: mergePod(spec.template.spec as PodSpec, followed, inputs),
      },
    },
  };
}

/** The user's name and instance stay, because NetworkPolicies and monitors select them. `built` are the operator's. */
export function podLabelsOf(
  { labels, pool }: FollowedPod,
  built: Readonly<Record<string, string>> = {},
): Record<string, string> {
  return { ...built, ...labels, ...pool.spec.podLabels };
}

function mergePod(built: PodSpec, followed: FollowedPod, { valuesClaim }: DeploymentInputs): PodSpec {
  const { pod, pool, hasOtherUser } = followed;
  const worker = built.containers[0] as Container;
  // The builder has these from the pool's spec, and leaves them out for a beat.
  const { nodeSelector: _n, tolerations: _t, affinity: _a, runtimeClassName: _r, ...unplaced } = pod;
  const { resourceClaims: _c, topologySpreadConstraints: _s, serviceAccount: _deprecated, ...passed } = unplaced;
  const { automountServiceAccountToken: _token, ...others } = built;
  const hasToken = lacksToken(pool.spec, pod) ? false : pool.spec.automountServiceAccountToken;
  const { fsGroup, runAsUser } = { ...built.securityContext };
  // Another user, and the operator's own claim, need a group that may write to the volumes.
  const needsGroup = hasOtherUser || valuesClaim !== undefined;
  const names = new PodNames(followed, worker.name);
  const ownVolumes = new Set(built.volumes?.map(({ name }) => name));
  return {
    ...passed,
    ...others,
    ...defined({ automountServiceAccountToken: hasToken }),
    securityContext: {
      ...(needsGroup && defined({ fsGroup, fsGroupChangePolicy: 'OnRootMismatch' })),
      ...pod.securityContext,
    },
    initContainers: [
      ...(pod.initContainers ?? []).map((each) => names.inContainer(each)),
      ...(built.initContainers ?? []).map((each) => ({
        ...each,
        securityContext: {
          ...defined({ runAsUser: pod.securityContext?.runAsUser || runAsUser }),
          ...each.securityContext,
        },
      })),
    ],
    containers: [mergeWorker(worker, followed, names)],
    volumes: [
      ...(built.volumes ?? []),
      ...(pod.volumes ?? []).map((each) => names.inVolume(each)).filter(({ name }) => !ownVolumes.has(name)),
    ],
  };
}

function mergeWorker(
  built: Container,
  { worker, pool: { spec }, hasOtherUser }: FollowedPod,
  names: PodNames,
): Container {
  const { livenessProbe: _liveness, readinessProbe: _readiness, ports: _ports, ...given } = names.inContainer(worker);
  const isGiven = (variable: string): boolean => spec.env?.some(({ name }) => name === variable) === true;
  // The image has a name for its own user.
  const env = built.env?.filter(({ name }) => hasOtherUser || !['USER', 'LOGNAME'].includes(name) || isGiven(name));
  const isDefault = (volume: string): boolean =>
    volume === 'tmp' || (volume === 'arpeggio-shm' && spec.sharedMemory === undefined);
  const { volumeMounts: ours = [] } = built;
  // Of two mounts at one path, the later one counts.
  const mounts = [
    ...ours.filter(({ name }) => isDefault(name)),
    ...(given.volumeMounts ?? []),
    ...ours.filter(({ name }) => !isDefault(name)),
  ];
  return {
    ...given,
    ...built,
    ...defined({ env: names.inVariables(env), securityContext: given.securityContext }),
    ...((given.lifecycle ?? built.lifecycle) && { lifecycle: { ...given.lifecycle, ...built.lifecycle } }),
    volumeMounts: [...new Map(mounts.map((mount) => [mount.mountPath, mount])).values()],
  };
}

/** Gives the user's worker the name that the operator looks for, and renames what has one of the operator's names. */
class PodNames {
  readonly #given: string;
  readonly #wanted: string;

  constructor({ worker }: FollowedPod, wanted: string) {
    this.#given = worker.name;
    this.#wanted = wanted;
  }

  inContainer({ name, env, volumeMounts, volumeDevices, ...others }: Container): Container {
    const mounts = {
      volumeMounts: volumeMounts?.map(withVolumeName),
      volumeDevices: volumeDevices?.map(withVolumeName),
    };
    return { ...others, name: this.#containerName(name), ...defined({ env: this.inVariables(env), ...mounts }) };
  }

  /** Server-side apply refuses a variable that is listed twice. Kubernetes uses the last one. */
  inVariables(env: Container['env']): Container['env'] {
    return env && this.#inReferences([...new Map(env.map((variable) => [variable.name, variable])).values()]);
  }

  inVolume<T extends { readonly name: string }>(volume: T): T {
    return this.#inReferences(withVolumeName(volume));
  }

  #containerName(name: string): string {
    if (name === this.#given) return this.#wanted;
    return name === this.#wanted ? `app-${name}` : name;
  }

  /** A `resourceFieldRef` names a container. */
  #inReferences<T>(value: T): T {
    return JSON.parse(JSON.stringify(value), (key, item: unknown) =>
      key === 'containerName' && typeof item === 'string' ? this.#containerName(item) : item,
    ) as T;
  }
}

function withVolumeName<T extends { readonly name: string }>(named: T): T {
  return { ...named, name: named.name.replace(/^(?=tmp$|connection$|arpeggio-)/, 'app-') };
}
