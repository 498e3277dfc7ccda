// Merges the pod template of a Deployment that a WorkerPool follows with the pool's own fields. The result is a pod like
// the user's with the worker of a pool, and a list of all that had to change.
import { posix } from 'node:path';
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { forbiddenKindOf, splitDevices, whyPreStopIsLeftOut, whyProbeFails } from '#core/celery/pod-rules.ts';
import { celeryVariables, isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import { serverNamesOf } from '#core/resources/worker-pool/servers.ts';
import { owningLabels } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { workloadKindOf } from '#core/resources/worker-pool/workload-ref.ts';
import type { Config } from '../../config.ts';
import { findForbiddenAnnotation, isAllowed } from '../pod-annotations.ts';
import { serverCheckOf } from '../servers.ts';
import { needsSharedProcesses } from './stop-hooks.ts';
import {
  findRefusal,
  findOwnCode,
  getsOtherUser,
  lostVolumesOf,
  secureContainer,
  securePod,
  securityPolicyOf,
  type Changed,
  type SecurityConfig,
  type SecurityPolicy,
} from './workload-security.ts';
import {
  commandsOf,
  findWorkerContainer,
  maxParsedLength,
  whyClaimsAreRefused,
  type Container,
  type PodSpec,
  type WorkloadTemplate,
} from './workload-template.ts';

/** Celery reads its options from variables too. These would contradict the pool, which has no option to override them. */
const contradictingVariable =
  /^(ARPEGGIO_.*|REMAP_SIGTERM|CELERY_WORKER_(AUTOSCALE|BEAT|PURGE|EXCLUDE_QUEUES|DETACH))$/;

export type WorkloadConfig = SecurityConfig & Pick<Config, 'allowedPodLabels' | 'allowedPodAnnotations'>;

/** What a pool takes from its Deployment. */
export interface FollowedPod {
  readonly template: WorkloadTemplate;
  /** The pool with those fields of the pod in its spec that the builders of Deployments adapt. */
  readonly pool: WorkerPool;
  /** The rest of the pod, without its worker. All other containers are init containers. */
  readonly pod: Omit<PodSpec, 'containers'>;
  readonly worker: Container;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  /** Whether the worker runs as another user than in the Deployment. */
  readonly hasOtherUser: boolean;
  readonly changes: readonly string[];
}

/** Annotations that name a container, or that `kubectl rollout restart` must be able to set on the pool's Deployment. */
const droppedAnnotation = /^(kubectl\.kubernetes\.io\/|container\.apparmor\.security\.beta\.kubernetes\.io\/)/;

/** Fails with a message if the pool cannot use the template. */
export function followWorkload(
  pool: WorkerPool,
  template: WorkloadTemplate,
  config: WorkloadConfig,
): Result<FollowedPod, string> {
  const own = pool.ownSpec ?? pool.spec;
  const refuse = (problem: string) => fail(`${workloadKindOf(own)} ${template.name} ${problem}`);
  if (template.metadata.labels?.[owningLabels[0]] === 'arpeggio')
    return refuse("belongs to a WorkerPool: name your app's own Deployment in spec.workloadRef");
  const found = findWorkerContainer(template, own.workloadRef?.container);
  if (!found.ok) return refuse(found.error);
  const adapted = adaptWorker(found.value, own);
  const others = sideContainersOf(template.spec, found.value, own);
  const merged = withOwnSecurity({ ...template.spec, containers: [adapted.value], initContainers: others.value }, own);
  const policy = securityPolicyOf(pool.metadata.namespace, config, findOwnCode(own));
  const refusal = [
    whyClaimsAreRefused(template, own),
    whyServersAreRefused(others.value, own),
    findRefusal(merged, own, policy),
  ].find(Boolean);
  if (refusal !== undefined) return refuse(refusal);
  const secured = secure(merged, own, policy);
  const {
    containers: [worker = adapted.value],
    ...pod
  } = secured.value;
  const metadata = metadataOf(template, config);
  const spec = specOf(own, secured.value, worker);
  return ok({
    template,
    pool: { ...pool, spec, ownSpec: own },
    pod,
    worker,
    ...metadata.value,
    hasOtherUser: getsOtherUser({ ...merged.containers[0]?.securityContext }, { ...merged.securityContext }, policy),
    changes: [secured, adapted, others, metadata, { changes: podChangesOf(own, pod, worker) }].flatMap(
      ({ changes }) => changes,
    ),
  });
}

/**
 * The other containers become sidecars, so that a draining worker still has its proxy. As before, they start after the
 * init containers. A second worker or a beat is left out, because it would run once for each pod of the pool.
 */
function sideContainersOf(pod: PodSpec, worker: Container, own: WorkerPoolSpec): Changed<readonly Container[]> {
  const others = pod.containers.filter((each) => each !== worker);
  const ofCelery = others.filter((each) => commandsOf(each).some(({ role }) => role !== undefined));
  const sidecars = others.filter((each) => own.sidecars === undefined && !ofCelery.includes(each));
  const initContainers = (pod.initContainers ?? []).filter(
    ({ restartPolicy }) => (restartPolicy === 'Always' ? own.sidecars : own.initContainers) === undefined,
  );
  // The worker is meant to wait for a server.
  const isServer = ({ name }: Container): boolean => serverNamesOf(own).includes(name);
  const started = sidecars.map((each) => (isServer(each) ? { ...each, restartPolicy: 'Always' } : asSidecar(each)));
  return {
    value: [...initContainers, ...started],
    changes: [
      ...ofCelery.map(({ name }) => `container ${name} is left out, because it runs another Celery worker or a beat`),
      ...sidecars.map(
        (each) =>
          `container ${each.name} is a sidecar${each.startupProbe && !isServer(each) ? ' without its startupProbe' : ''}: ` +
          'it starts before the worker and any init container that a webhook appends, and stops after the worker',
      ),
    ],
  };
}

/** The API server checks the pool's own sidecars. */
function whyServersAreRefused(containers: readonly Container[], own: WorkerPoolSpec): string | undefined {
  if (own.sidecars !== undefined) return undefined;
  const fields = 'spec.neededSidecars or spec.accelerator.container';
  return serverNamesOf(own).flatMap((name) => {
    const server = containers.find((each) => each.name === name && each.restartPolicy === 'Always');
    if (server === undefined) return `has no container ${name} that runs beside the worker: correct ${fields}`;
    const advice = 'give it a TCP port in ports, or a readinessProbe with httpGet, tcpSocket or grpc';
    return serverCheckOf(server) ? [] : `does not show the worker whether container ${name} is ready: ${advice}`;
  })[0];
}

/**
 * Kubernetes would start the worker only after the sidecar's startup probe has passed, which may need the worker. The
 * liveness probe waits instead, for as long as that probe allowed.
 */
function asSidecar({ startupProbe, livenessProbe, ...container }: Container): Container {
  const { initialDelaySeconds: delay = 0, periodSeconds = 10, failureThreshold = 3 } = { ...startupProbe };
  const initialDelaySeconds = Math.max(
    delay + periodSeconds * failureThreshold,
    livenessProbe?.initialDelaySeconds ?? 0,
  );
  const probe = livenessProbe && { ...livenessProbe, ...(startupProbe && { initialDelaySeconds }) };
  return { ...container, ...defined({ livenessProbe: probe }), restartPolicy: 'Always' };
}

function withOwnSecurity(pod: PodSpec, { runAsUser, supplementalGroups, securityContext }: WorkerPoolSpec): PodSpec {
  const { fsGroup, readOnlyRootFilesystem, ...others } = { ...securityContext };
  const shared = { ...others, ...defined({ runAsUser }) };
  return {
    ...pod,
    securityContext: { ...pod.securityContext, ...shared, ...defined({ fsGroup, supplementalGroups }) },
    containers: pod.containers.map((worker) => ({
      ...worker,
      securityContext: { ...worker.securityContext, ...shared, ...defined({ readOnlyRootFilesystem }) },
    })),
  };
}

function secure(pod: PodSpec, own: WorkerPoolSpec, policy: SecurityPolicy): Changed<PodSpec> {
  const lost = lostVolumesOf(pod, own, policy);
  const volumes = {
    value: (pod.volumes ?? []).filter((each) => forbiddenKindOf(each, policy.allowsHostPath) === undefined),
    changes: lost.map(({ kind, name, why }) => `the ${kind} volume ${name} is left out, because ${why}`),
  };
  const context = securePod({ ...pod.securityContext }, policy);
  const secured = (container: Container): Changed<Container> => {
    const { value: securityContext, changes } = secureContainer(container, { ...pod.securityContext }, policy);
    const { name, ports = [], volumeMounts = [] } = container;
    const value = {
      ...container,
      securityContext,
      ports: ports.map(({ hostPort: _port, hostIP: _address, ...port }) => port),
      volumeMounts: volumeMounts
        .filter((mount) => !lost.some((volume) => volume.name === mount.name))
        .map((mount) => ({ ...mount, mountPath: posix.resolve('/', mount.mountPath) })),
    };
    const onHost = ports.filter(({ hostPort = 0 }) => hostPort > 0);
    return {
      value,
      changes: [...changes, ...onHost.map(({ hostPort }) => `container ${name} lacks hostPort ${hostPort}`)],
    };
  };
  const workers = pod.containers.map(secured);
  const others = (pod.initContainers ?? []).map(secured);
  return {
    value: {
      ...pod,
      securityContext: context.value,
      volumes: volumes.value,
      containers: workers.map(({ value }) => value),
      initContainers: others.map(({ value }) => value),
    },
    changes: [...workers, volumes, context, ...others].flatMap(({ changes }) => changes),
  };
}

/**
 * Labels and annotations give a pod an identity. The allowlists do not apply if admission has checked that the author of
 * the pool may update the Deployment, and so could already run pods with them.
 */
function metadataOf(
  { metadata: { labels = {}, annotations = {} } }: WorkloadTemplate,
  { checksPoolAuthors = false, allowedPodLabels = [], allowedPodAnnotations }: WorkloadConfig,
): Changed<Pick<FollowedPod, 'labels' | 'annotations'>> {
  const isReserved = (name: string): boolean =>
    /^(arpeggio\.dev\/.*|pod-template-hash)$/.test(name) || name === owningLabels[0];
  const keptLabels = Object.entries(labels).filter(
    ([name]) => !isReserved(name) && (checksPoolAuthors || isAllowed(name, allowedPodLabels)),
  );
  const allowed = checksPoolAuthors ? ['*'] : allowedPodAnnotations;
  const keptAnnotations = Object.entries(annotations).filter(
    ([name]) => !droppedAnnotation.test(name) && findForbiddenAnnotation({ [name]: '' }, allowed) === undefined,
  );
  const value = { labels: Object.fromEntries(keptLabels), annotations: Object.fromEntries(keptAnnotations) };
  const lost = (kind: string, given: object, kept: object, allowlist: string): readonly string[] => {
    const names = Object.keys(given).filter((name) => !Object.hasOwn(kept, name));
    const orUnlisted = checksPoolAuthors ? '' : `, or the chart's ${allowlist} does not list them`;
    return names.length === 0
      ? []
      : [`these ${kind} are left out, because they are reserved${orUnlisted}: ${names.join(', ')}`];
  };
  const changes = [
    ...lost('labels', labels, value.labels, 'allowedPodLabels'),
    ...lost('annotations', annotations, value.annotations, 'allowedPodAnnotations'),
  ];
  return { value, changes };
}

/** Kubernetes has validated these fields. They have the shape of the pool's own, but not its limits. */
function specOf(own: WorkerPoolSpec, pod: PodSpec, worker: Container): WorkerPoolSpec {
  const { nodeSelector, tolerations, affinity, runtimeClassName, resourceClaims, topologySpreadConstraints } = pod;
  const { image, livenessProbe, readinessProbe, ports, env = [], envFrom = [] } = worker;
  const { celery } = own;
  return {
    ...defined({ nodeSelector, tolerations, affinity, runtimeClassName, resourceClaims, topologySpreadConstraints }),
    ...defined({ image, livenessProbe, readinessProbe, ports }),
    ...splitDevices(worker.resources),
    // The init container of an attached pod needs it too.
    ...defined({ imagePullPolicy: worker.imagePullPolicy }),
    enableServiceLinks: pod.enableServiceLinks !== false,
    shareProcessNamespace: pod.shareProcessNamespace ?? needsSharedProcesses(pod, worker, isAttached(own)),
    // The container runtime's own /dev/shm has served this pod so far.
    ...(isAttached(own) && own.sharedMemory === undefined && { mountSharedMemory: false }),
    ...own,
    celery: { ...celery, keep: [...(celery?.keep ?? []), 'Home'] },
    // A variable of the pool takes the place of the Deployment's, because later ones may refer to it.
    env: [...new Map([...env, ...(own.env ?? [])].map((variable) => [variable.name, variable])).values()],
    envFrom: [...envFrom, ...(own.envFrom ?? [])],
  } as WorkerPoolSpec;
}

function podChangesOf(own: WorkerPoolSpec, pod: FollowedPod['pod'], worker: Container): readonly string[] {
  const { terminationGracePeriodSeconds: graceSeconds = 0 } = pod;
  const isCutShort = graceSeconds * 1000 > (parseDurationMs(own.drainTimeout) ?? 0);
  return [
    isCutShort && `running tasks get spec.drainTimeout (${own.drainTimeout}) to finish, instead of ${graceSeconds}s`,
    deviceChangeOf(own, pod, worker),
    (own.shareProcessNamespace ?? pod.shareProcessNamespace) === undefined &&
      needsSharedProcesses(pod, worker, isAttached(own)) &&
      'the containers share their processes, so that a sidecar that ignores SIGTERM can be stopped; set ' +
        'spec.shareProcessNamespace: false if a container must be process 1',
    hidesSharedMemory(own, worker) &&
      "a volume at /dev/shm hides that of NVIDIA's MPS; with MPS, set spec.mountSharedMemory: false",
    lacksToken(own, pod) &&
      'the pod gets no token for Kubernetes, because it names no ServiceAccount; set automountServiceAccountToken if tasks need one',
  ].filter((change) => change !== false);
}

/** An `accelerator` that only sets `check` gets the default of one `nvidia.com/gpu`, which is easy to miss. */
function deviceChangeOf({ accelerator }: WorkerPoolSpec, pod: FollowedPod['pod'], worker: Container): string | false {
  const holder = pod.initContainers?.find(({ name }) => name === accelerator?.container) ?? worker;
  const [own, followed] = [accelerator, splitDevices(holder.resources).accelerator].map(
    (each) => each && `${each.count} ${each.resource}`,
  );
  if (own === undefined || followed === undefined || own === followed) return false;
  const who = holder === worker ? 'the worker' : `container ${holder.name}`;
  return `${who} gets spec.accelerator (${own}) instead of ${followed}; set its count and resource to keep those`;
}

function hidesSharedMemory(own: WorkerPoolSpec, { resources, volumeMounts = [] }: Container): boolean {
  const hasDevices = (own.accelerator ?? splitDevices(resources).accelerator ?? resources?.claims) !== undefined;
  const isAskedFor = (own.mountSharedMemory ?? own.sharedMemory) !== undefined;
  return (
    hasDevices && !isAttached(own) && !isAskedFor && !volumeMounts.some(({ mountPath }) => mountPath === '/dev/shm')
  );
}

/** Kubernetes gives a pod the token of the default ServiceAccount, which a pod that keeps its command may rely on. */
export function lacksToken(own: WorkerPoolSpec, pod: FollowedPod['pod']): boolean {
  if (isAttached(own)) return false;
  return [own, pod].every((each) => (each.automountServiceAccountToken ?? each.serviceAccountName) === undefined);
}

/**
 * Removes from the worker container of a followed Deployment what cannot work in a WorkerPool, whose launcher names the
 * worker, connects it and stops it.
 */
function adaptWorker(container: Container, own: WorkerPoolSpec): Changed<Container> {
  const { command, args, startupProbe, livenessProbe, readinessProbe, lifecycle, ...others } = container;
  const { preStop, postStart } = { ...lifecycle };
  const whyNoPreStop = preStop && whyPreStopIsLeftOut(preStop, isAttached(own));
  const hooks = defined({ postStart, preStop: whyNoPreStop === undefined ? preStop : undefined });
  const whyLeftOut = (words: readonly string[] = []): string | undefined =>
    whyProbeFails(words.join(' ').slice(0, maxParsedLength), commandsOf(container), isAttached(own));
  const probes = Object.entries(defined({ livenessProbe, readinessProbe }))
    .filter(([field]) => !(field in own))
    .map(([field, probe]) => ({ field, probe, why: whyLeftOut(probe.exec?.command) }));
  const variables = (container.env ?? []).map((variable) => ({ variable, why: whyReplaced(variable.name, own) }));
  return {
    value: {
      ...others,
      ...(isAttached(own) && defined({ command, args })),
      ...Object.fromEntries(probes.flatMap(({ field, probe, why }) => (why === undefined ? [[field, probe]] : []))),
      ...(Object.keys(hooks).length > 0 && { lifecycle: hooks }),
      // The pool's pod gets the result backend under another name (`runtimes/celery.ts`).
      env: variables.flatMap(({ variable, why }) =>
        why === undefined || variable.name === 'CELERY_RESULT_BACKEND' ? [variable] : [],
      ),
    },
    changes: [
      commandChangeOf(container, own),
      ...probes.map(({ field, why }) => why && `the ${field} is left out, because ${why}`),
      startupProbe && "the startupProbe is replaced by the pool's, which waits until the worker is online",
      whyNoPreStop && `the preStop hook is left out, because ${whyNoPreStop}`,
      ...variables.map(({ variable, why }) => why && `the variable ${variable.name} ${why}`),
    ].filter((change) => change !== undefined),
  };
}

/** A wrapper or a start script may prepare secrets or tracing. The message omits the command, which may have a password. */
function commandChangeOf({ command = [], args = [] }: Container, own: WorkerPoolSpec): string | undefined {
  const isPlain = /^(\S*\/)?(celery|python[\d.]* -m celery) /.test([...command, ...args].slice(0, 4).join(' '));
  if (isAttached(own) || isPlain) return undefined;
  return "spec.celery.app replaces the container's command, with any wrapper or start script; remove it to keep them";
}

function whyReplaced(name: string, own: WorkerPoolSpec): string | undefined {
  // The start script may need these. The launcher replaces or applies them in the worker.
  const kept = [...celeryVariables, 'CELERY_WORKER_BEAT', 'CELERY_WORKER_AUTOSCALE'];
  if (isAttached(own) && kept.includes(name)) return undefined;
  return whyLauncherReplaces(name, own);
}

function whyLauncherReplaces(name: string, { celery }: WorkerPoolSpec): string | undefined {
  if (name === 'CELERY_RESULT_BACKEND' && celery?.keep?.includes('ResultBackend') === true) return undefined;
  if (name === 'CELERY_RESULT_BACKEND' && celery?.resultBackend !== 'Redis')
    return "comes from the connection of the pool's queues, unless it names a store that is not Redis";
  if (celeryVariables.some((each) => each === name)) return "comes from the connection of the pool's queues";
  return contradictingVariable.test(name) ? 'is left out, because it would contradict the pool' : undefined;
}
