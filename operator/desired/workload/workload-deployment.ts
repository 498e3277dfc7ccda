// Completes the Deployment of a WorkerPool's workers or beat with the pod that the pool takes from the user's Deployment.
import { defined } from '#core/base/defined.ts';
import { canonicalJson } from '#core/base/json-text.ts';
import { attachContainer } from '#core/celery/launcher-protocol.ts';
import { isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import { volumeNameInPool } from '#core/resources/worker-pool/pod-volume-sources.ts';
import { defaultContainerAnnotation } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { workloadKindOf } from '#core/resources/worker-pool/workload-ref.ts';
import { withOneVolumePerClaim } from '../claim-volumes.ts';
import type { DeploymentInputs, DesiredDeployment } from '../deployment.ts';
import { lacksToken, type FollowedPod } from './follow-workload.ts';
import { withStopHooks } from './stop-hooks.ts';
import { findOwnCode, unchangedPodAnnotation } from './workload-security.ts';
import { templateHashAnnotation, workloadAnnotation, type Container, type PodSpec } from './workload-template.ts';

/** Returns what `build` returns for the pool, with the followed pod if there is one. */
export function buildWithWorkload(
  build: (pool: WorkerPool, inputs: DeploymentInputs) => DesiredDeployment,
  pool: WorkerPool,
  followed: FollowedPod | undefined,
  inputs: DeploymentInputs,
): DesiredDeployment {
  if (followed === undefined) return withOneVolumePerClaim(build(pool, inputs));
  const { metadata, spec } = build(followed.pool, inputs);
  const { template } = followed;
  const built = spec.template.metadata;
  const annotations = {
    ...followed.annotations,
    ...built?.annotations,
    [templateHashAnnotation]: template.hash,
    [defaultContainerAnnotation]: followed.worker.name,
    ...(findOwnCode(pool.ownSpec ?? pool.spec) === undefined && { [unchangedPodAnnotation]: 'true' }),
  };
  const copy = canonicalJson({ ...template, kind: workloadKindOf(pool.spec) });
  return withOneVolumePerClaim({
    metadata: { ...metadata, annotations: { ...metadata.annotations, [workloadAnnotation]: copy } },
    spec: {
      ...spec,
      template: {
        metadata: { labels: podLabelsOf(followed, built?.labels), annotations },
        spec: withStopHooks(mergePod(spec.template.spec as PodSpec, followed, inputs), followed),
      },
    },
  });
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
  const worker = withImageTmp(built, followed);
  // The builder has these from the pool's spec, and leaves them out for a beat.
  const { nodeSelector: _n, tolerations: _t, affinity: _a, runtimeClassName: _r, ...unplaced } = pod;
  const { resourceClaims: _c, topologySpreadConstraints: _s, serviceAccount: _deprecated, ...passed } = unplaced;
  const { automountServiceAccountToken: _token, ...others } = built;
  const hasToken = lacksToken(pool.spec, pod) ? false : pool.spec.automountServiceAccountToken;
  const { fsGroup, runAsUser } = { ...built.securityContext };
  // Another user, and the operator's own claim, need a group that may write to the volumes.
  const needsGroup = hasOtherUser || valuesClaim !== undefined;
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
      ...(pod.initContainers ?? []).map((each) => withClaimsOf(built, forPool(each))),
      ...(built.initContainers ?? []).map((each) => ({
        ...each,
        // With the worker's context, the launcher's container passes the same policies.
        securityContext:
          each.name === attachContainer
            ? { ...followed.worker.securityContext }
            : { ...defined({ runAsUser: pod.securityContext?.runAsUser || runAsUser }), ...each.securityContext },
      })),
    ],
    containers: [withClaimsOf(built, mergeWorker(worker, followed))],
    volumes: [
      ...(built.volumes ?? []),
      ...(pod.volumes ?? []).map(withVolumeName).filter(({ name }) => !ownVolumes.has(name)),
    ],
  };
}

/**
 * Returns the built worker, without the volume at /tmp if it is attached and need not share that. A volume would hide
 * the image's files, and after a restart the command would fail on its own pidfile or `mkdir`.
 */
function withImageTmp({ containers, initContainers = [] }: PodSpec, { pool, worker }: FollowedPod): Container {
  const built = containers[0] as Container;
  const isShared = initContainers.some(({ volumeMounts = [] }) => volumeMounts.some(({ name }) => name === 'tmp'));
  if (!isAttached(pool.spec) || isShared || worker.securityContext?.readOnlyRootFilesystem === true) return built;
  const { volumeMounts = [] } = built;
  return {
    ...built,
    volumeMounts: volumeMounts.filter(({ name, mountPath }) => name !== 'tmp' || mountPath !== '/tmp'),
  };
}

function mergeWorker(built: Container, { worker, pool: { spec, ownSpec }, hasOtherUser }: FollowedPod): Container {
  const { livenessProbe: _liveness, readinessProbe: _readiness, ports: _ports, ...given } = forPool(worker);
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
    // Annotations for Vault, OpenTelemetry and Datadog name the container.
    name: given.name,
    ...defined({ env: lastOfEachName(env), securityContext: given.securityContext }),
    ...(ownSpec?.resourceClaims === undefined && {
      resources: { ...built.resources, claims: given.resources?.claims ?? [] },
    }),
    ...((given.lifecycle ?? built.lifecycle) && { lifecycle: { ...given.lifecycle, ...built.lifecycle } }),
    volumeMounts: [...new Map(mounts.map((mount) => [mount.mountPath, mount])).values()],
  };
}

function forPool({ env, volumeMounts, volumeDevices, ...others }: Container): Container {
  const mounts = { volumeMounts: volumeMounts?.map(withVolumeName), volumeDevices: volumeDevices?.map(withVolumeName) };
  return { ...others, ...defined({ env: lastOfEachName(env), ...mounts }) };
}

/** Server-side apply refuses a variable that is listed twice. Kubernetes uses the last one. */
function lastOfEachName(env: Container['env']): Container['env'] {
  return env && [...new Map(env.map((variable) => [variable.name, variable])).values()];
}

/** A container may name only claims of its pod. A beat's pod has none, and the pool's own replace the followed ones. */
function withClaimsOf({ resourceClaims = [] }: PodSpec, container: Container): Container {
  if (container.resources === undefined) return container;
  const { claims = [], ...resources } = container.resources;
  const kept = claims.filter(({ name }) => resourceClaims.some((each) => each.name === name));
  return { ...container, resources: { ...resources, ...(kept.length > 0 && { claims: kept }) } };
}

function withVolumeName<T extends { readonly name: string }>(named: T): T {
  return { ...named, name: volumeNameInPool(named.name) };
}
