// Builds the desired Deployment of a WorkerPool, including its pod template. It is pure, and the WorkerPool controller
// applies the result.
import type {
  V1DeploymentSpec,
  V1OwnerReference,
  V1PodSecurityContext,
  V1PodSpec,
  V1PodTemplateSpec,
  V1Container,
} from '@kubernetes/client-node';
import { apiVersion } from '#core/resources/api-group.ts';
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import { serverNamesOf } from '#core/resources/worker-pool/servers.ts';
import { labelsOfPool, selectorOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { kueueQueueLabel } from '../observed/kueue.ts';
import type { Desired } from './desired.ts';
import type { ConnectionMounts } from './connection-volume.ts';
import { buildAffinity, buildResources, buildSpread, buildTolerations } from './placement.ts';
import { restrictedContainer, type PodRuntime } from './pod-runtime.ts';
import { buildVolumes } from './pod-volumes.ts';
import { celeryRuntime } from './runtimes/celery.ts';
import { typescriptRuntime } from './runtimes/typescript.ts';

const variable = 'ARPEGGIO_STOP_MARKER';

/** What a Deployment depends on besides its pool. */
export interface DeploymentInputs extends ConnectionMounts {
  readonly replicas: number;
  /** The image for pools that name none. */
  readonly defaultImage: string;
  /** Whether pods leave their user unset, because their namespace assigns one. */
  readonly namespaceChoosesUser?: boolean;
  /** The UID of the pool's namespace. Empty if the operator may not read it. Only Celery pools need it. */
  readonly namespaceUid?: string;
  /** The broker names of the queues to serve. */
  readonly queueNames: readonly string[];
  /** The queues with `inFlightRecord: Synchronous`. */
  readonly synchronousQueues?: readonly string[];
  /** The name of the connection Secret. */
  readonly connection: string;
  /** The version of that Secret. Pods are replaced when it changes. Absent until the Secret was first read. */
  readonly connectionVersion?: string;
  /** The keyed digest of the Secret's data at that version. Absent if the operator has no key. */
  readonly connectionDigest?: string;
  /** Whether Kueue admits the pods, even if the pool does not ask for that. Default: false. */
  readonly isUnderKueue?: boolean;
  /** Whether Celery pods get the launcher from the pool's ConfigMap. Default: it is embedded in their command. */
  readonly mountsLauncher?: boolean;
  /** Where a draining worker asks whether its namespace is being deleted. Default: it does not ask. */
  readonly operatorAddress?: string | undefined;
}

export interface DesiredDeployment {
  readonly metadata: {
    readonly name: string;
    readonly namespace: string;
    readonly labels: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly ownerReferences: readonly Desired<V1OwnerReference>[];
  };
  readonly spec: Desired<V1DeploymentSpec>;
}

/** The pod annotation with the version of the connection Secret that the pod was created for. */
export const connectionVersionAnnotation = 'arpeggio.dev/connection-version';
/** The annotation of the Deployment with `connectionDigest`. It is not on the pods, so adding it replaces none. */
export const connectionDigestAnnotation = 'arpeggio.dev/connection-digest';

/** All fields that the operator sets in a pool's Deployment. Fields that are not listed belong to the cluster. */
export function buildDeployment(pool: WorkerPool, inputs: DeploymentInputs): DesiredDeployment {
  const { name, namespace, uid } = pool.metadata;
  const { connectionDigest } = inputs;
  const runtime = runtimeOf(pool, inputs);
  return {
    metadata: {
      name,
      namespace,
      labels: labelsOf(pool),
      ...(connectionDigest === undefined ? {} : { annotations: { [connectionDigestAnnotation]: connectionDigest } }),
      ownerReferences: [{ apiVersion, kind: 'WorkerPool', name, uid, controller: true, blockOwnerDeletion: true }],
    },
    spec: {
      replicas: inputs.replicas,
      // Restarts and releases that did not work must not displace the ReplicaSet to restore.
      revisionHistoryLimit: pool.spec.undoFailingRelease === true ? 10 : 3,
      selector: { matchLabels: selectorOfPool(name) },
      strategy: { type: 'RollingUpdate', rollingUpdate: rollingUpdateOf(pool, inputs) },
      ...defined({ minReadySeconds: runtime.minReadySeconds }),
      template: buildTemplate(pool, inputs, runtime),
    },
  };
}

function labelsOf({ metadata, spec }: WorkerPool): Record<string, string> {
  return { ...spec.podLabels, ...labelsOfPool(metadata.name) };
}

/**
 * A new pod that waits for the device of an old pod, or for its quota in Kueue, would wait forever. In those cases old
 * pods are removed first.
 */
export function removesOldPodsFirst(pool: WorkerPool, isUnderKueue: boolean): boolean {
  const { spec } = pool;
  return (
    isUnderKueue || (acceleratorOf(pool) ?? spec.resourceClaims ?? spec.podLabels?.[kueueQueueLabel]) !== undefined
  );
}

function rollingUpdateOf(
  pool: WorkerPool,
  { isUnderKueue = false }: DeploymentInputs,
): Record<'maxSurge' | 'maxUnavailable', number | string> {
  return removesOldPodsFirst(pool, isUnderKueue)
    ? { maxSurge: 0, maxUnavailable: 1 }
    : { maxSurge: '25%', maxUnavailable: '25%' };
}

function buildTemplate(pool: WorkerPool, inputs: DeploymentInputs, runtime: PodRuntime): Desired<V1PodTemplateSpec> {
  const { connectionVersion } = inputs;
  const annotations = { ...pool.spec.podAnnotations, ...defined({ [connectionVersionAnnotation]: connectionVersion }) };
  return {
    metadata: {
      labels: labelsOf(pool),
      ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
    },
    spec: buildPodSpec(pool, inputs, runtime),
  };
}

function buildPodSpec(pool: WorkerPool, inputs: DeploymentInputs, runtime: PodRuntime): Desired<V1PodSpec> {
  const { spec } = pool;
  const { serviceAccountName, priorityClassName, runtimeClassName, nodeSelector, imagePullSecrets } = spec;
  const { schedulerName, hostAliases, dnsPolicy, dnsConfig, workingDir, readinessProbe } = spec;
  const tolerations = buildTolerations({ ...spec, ...defined({ accelerator: acceleratorOf(pool) }) });
  const affinity = buildAffinity(spec);
  const { volumes, volumeMounts } = buildVolumes(spec, { ...inputs, folders: runtime.folders });
  return {
    // Tasks get no access to the Kubernetes API unless the pool names a service account.
    automountServiceAccountToken: spec.automountServiceAccountToken ?? serviceAccountName !== undefined,
    enableServiceLinks: spec.enableServiceLinks === true,
    // As process 1 of its container, the worker would miss a SIGTERM that arrives before it listens for signals. Node
    // needs 100 ms until then, and the pod would go on taking tasks for its whole grace period (pid_namespaces(7)).
    shareProcessNamespace: spec.shareProcessNamespace !== false,
    terminationGracePeriodSeconds: runtime.graceSeconds,
    securityContext: buildSecurityContext(pool, inputs, runtime),
    ...defined({ serviceAccountName, priorityClassName, runtimeClassName, nodeSelector, imagePullSecrets, affinity }),
    ...defined({ schedulerName, hostAliases, dnsPolicy, dnsConfig }),
    ...defined({
      topologySpreadConstraints: buildSpread(pool),
      resourceClaims: spec.resourceClaims,
      initContainers: buildSideContainers(spec, runtime),
    }),
    ...(tolerations.length === 0 ? {} : { tolerations }),
    containers: [
      {
        name: 'worker',
        image: spec.image ?? inputs.defaultImage,
        ...defined({
          imagePullPolicy: spec.imagePullPolicy,
          resources: buildResources(spec),
          envFrom: spec.envFrom,
        }),
        ...withStopMarker(runtime.container, spec),
        securityContext: {
          ...runtime.container.securityContext,
          ...defined({ readOnlyRootFilesystem: spec.securityContext?.readOnlyRootFilesystem }),
        },
        ...defined({ workingDir, readinessProbe }),
        ...defined({
          ports: spec.ports && [...(runtime.container.ports ?? []), ...spec.ports],
          livenessProbe: spec.livenessProbe,
        }),
        volumeMounts,
      },
    ],
    volumes,
  };
}

function runtimeOf(pool: WorkerPool, inputs: DeploymentInputs): PodRuntime {
  const { queueNames, synchronousQueues, connection, namespaceUid = '', mountsLauncher = false } = inputs;
  const environment = { queueNames, drainSeconds: drainSecondsOf(pool), operatorAddress: inputs.operatorAddress };
  return pool.spec.runtime === 'Celery'
    ? celeryRuntime(pool, { ...environment, synchronousQueues, connection, namespaceUid, mountsLauncher })
    : typescriptRuntime(pool, environment, synchronousQueues);
}

function buildSecurityContext(
  { spec }: WorkerPool,
  { namespaceChoosesUser, valuesClaim }: DeploymentInputs,
  { user }: PodRuntime,
): Desired<V1PodSecurityContext> {
  const { readOnlyRootFilesystem: _ofContainers, ...given } = spec.securityContext ?? {};
  return {
    runAsNonRoot: true,
    ...(namespaceChoosesUser === true ? defined({ runAsUser: spec.runAsUser }) : user),
    ...defined({ supplementalGroups: spec.supplementalGroups }),
    // Kubernetes would otherwise change the ownership of every file of a claim at each start, which takes minutes with
    // many files.
    ...(spec.volumes === undefined && valuesClaim === undefined ? {} : { fsGroupChangePolicy: 'OnRootMismatch' }),
    seccompProfile: { type: 'RuntimeDefault' },
    ...given,
  };
}

/** The admission rules ensure that `drainTimeout` is a duration. */
function drainSecondsOf({ spec }: WorkerPool): number {
  return Math.ceil((parseDurationMs(spec.drainTimeout) ?? 0) / 1000);
}

type SideContainer = NonNullable<WorkerPoolSpec['sidecars']>[number];

/**
 * Sidecars are init containers that always restart. Kubernetes keeps them running until the worker has exited, so a
 * draining worker still has its proxy. They come first, because the other init containers may need them too.
 * Servers come last, because an init container may fetch their weights.
 */
function buildSideContainers(
  spec: WorkerPoolSpec,
  { initContainer }: PodRuntime,
): readonly Desired<V1Container>[] | undefined {
  const { sidecars = [], initContainers = [], securityContext = {} } = spec;
  const inherited = defined({ readOnlyRootFilesystem: securityContext.readOnlyRootFilesystem });
  const started = sidecars.map((each) => ({ ...containerOf(each, inherited), restartPolicy: 'Always' }));
  const servers = started.filter(({ name }) => serverNamesOf(spec).includes(name));
  const all = [
    ...started.filter((each) => !servers.includes(each)),
    ...initContainers.map((each) => containerOf(each, inherited)),
    ...(initContainer === undefined ? [] : [initContainer]),
    ...servers,
  ];
  return all.length === 0 ? undefined : all;
}

function containerOf(
  { runAsUser, resources, ...given }: SideContainer,
  inherited: SideContainer['securityContext'],
): Desired<V1Container> {
  return {
    ...given,
    ...defined({ resources: buildResources(defined({ resources })) }),
    securityContext: { ...restrictedContainer, ...inherited, ...given.securityContext, ...defined({ runAsUser }) },
    terminationMessagePolicy: 'FallbackToLogsOnError',
  };
}

/**
 * Lets a worker stop on an early SIGTERM in a pod without a shared process namespace. The kernel discards a signal to
 * process 1 until it has a handler (pid_namespaces(7)). So a preStop hook creates a file before the kubelet sends the
 * signal, and the worker looks for that file once it has its handler.
 */
function withStopMarker(
  container: PodRuntime['container'],
  { shareProcessNamespace, celery }: WorkerPoolSpec,
): PodRuntime['container'] {
  // The hook of an attached pod does this too.
  if (shareProcessNamespace !== false || container.lifecycle !== undefined) return container;
  const command =
    celery === undefined
      ? ['/usr/local/bin/node', '-e', `fs.writeFileSync(process.env.${variable}, '')`]
      : [...(celery.command ?? ['python']), '-S', '-c', `import os; open(os.environ['${variable}'], 'w')`];
  return {
    ...container,
    // Pods may share the volume at /tmp.
    env: [...(container.env ?? []), { name: variable, value: '/tmp/arpeggio-stopping-$(ARPEGGIO_POD_UID)' }],
    lifecycle: { preStop: { exec: { command } } },
  };
}
