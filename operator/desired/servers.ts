// Adapts the finished pod template of a WorkerPool to its servers, which may be its own sidecars or those of a followed
// Deployment. One of them may get the worker's devices, and the worker learns how to probe each.
import type { V1Probe } from '@kubernetes/client-node';
import { splitDevices } from '#core/celery/pod-rules.ts';
import { serversVariable, type ServerCheck } from '#core/pools/server-checks.ts';
import { serverNamesOf } from '#core/resources/worker-pool/servers.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { DesiredDeployment } from './deployment.ts';
import type { Desired } from './desired.ts';
import { sharedMemoryPath } from './pod-volumes.ts';
import type { Container, PodSpec } from './workload/workload-template.ts';

export function withServers(desired: DesiredDeployment, pool: WorkerPoolSpec): DesiredDeployment {
  const names = serverNamesOf(pool);
  if (names.length === 0) return desired;
  const pod = desired.spec.template.spec as PodSpec;
  const { accelerator } = pool;
  const { initContainers = [] } = pod;
  const worker = pod.containers[0] as Container;
  const checks = initContainers.flatMap((each) => (names.includes(each.name) ? (serverCheckOf(each) ?? []) : []));
  // The kubelet would expand `$(NAME)` in a header.
  const variable = { name: serversVariable, value: JSON.stringify(checks).replaceAll('$', String.raw`\u0024`) };
  const adapt = (server: Container): Container => ({
    ...(accelerator?.container === server.name ? withDevicesOf(worker, server, accelerator) : server),
    // The pool's status quotes the server's last output.
    terminationMessagePolicy: 'FallbackToLogsOnError',
  });
  const rest = accelerator?.container === undefined ? worker : withoutDevices(worker, accelerator.resource);
  return withPod(desired, {
    ...pod,
    initContainers: initContainers.map((each) => (names.includes(each.name) ? adapt(each) : each)),
    containers: [{ ...rest, env: [...(worker.env ?? []), variable] }],
  });
}

/** For the pod of a beat, which must hold no GPU. It keeps other servers, which may be the proxy of its database. */
export function withoutGpuContainers(desired: DesiredDeployment, pool: WorkerPoolSpec): DesiredDeployment {
  const pod = desired.spec.template.spec as PodSpec;
  const isKept = ({ name, resources }: Container): boolean =>
    name !== pool.accelerator?.container && splitDevices(resources).accelerator === undefined;
  return pod.initContainers ? withPod(desired, { ...pod, initContainers: pod.initContainers.filter(isKept) }) : desired;
}

function withPod({ metadata, spec }: DesiredDeployment, pod: PodSpec): DesiredDeployment {
  return { metadata, spec: { ...spec, template: { ...spec.template, spec: pod } } };
}

/** The worker keeps its mount of the shared memory, through which a client may pass tensors to the server. */
function withDevicesOf(
  worker: Container,
  server: Container,
  { resource, count, claim }: NonNullable<WorkerPoolSpec['accelerator']>,
): Container {
  const { resources = {} } = withoutDevices(server, resource);
  const limits = { ...resources.limits, ...(claim === undefined && { [resource]: String(count) }) };
  const all = [worker, server].flatMap((each) => each.resources?.claims ?? []);
  const claims = [...new Map(all.map((each) => [each.name, each])).values()];
  const { volumeMounts = [] } = server;
  const isShared = ({ mountPath }: { mountPath: string }): boolean => mountPath === sharedMemoryPath;
  const shared = volumeMounts.some(isShared) ? [] : (worker.volumeMounts ?? []).filter(isShared);
  return {
    ...server,
    resources: { ...resources, limits, ...(claims.length > 0 && { claims }) },
    volumeMounts: [...volumeMounts, ...shared],
  };
}

function withoutDevices({ resources, ...container }: Container, resource: string): Container {
  const others = (all: Readonly<Record<string, string>> = {}) =>
    Object.fromEntries(Object.entries(all).filter(([name]) => name !== resource));
  return { ...container, resources: { limits: others(resources?.limits), requests: others(resources?.requests) } };
}

/** Uses the first probe over the network, or else the first TCP port. Undefined if the container has neither. */
export function serverCheckOf(server: Container): ServerCheck | undefined {
  const { name, ports = [], readinessProbe, startupProbe, livenessProbe } = server;
  const tcpPort = ports.find(({ protocol = 'TCP' }) => protocol === 'TCP')?.containerPort;
  const ofPort: Desired<V1Probe> | undefined = tcpPort === undefined ? undefined : { tcpSocket: { port: tcpPort } };
  return [readinessProbe, startupProbe, livenessProbe, ofPort].flatMap((probe = {}) => {
    const named = (probe.httpGet ?? probe.tcpSocket ?? probe.grpc)?.port;
    const port = typeof named === 'string' ? ports.find((each) => each.name === named)?.containerPort : named;
    return port === undefined ? [] : [{ name, port, ...settingsOf(probe) }];
  })[0];
}

/** The defaults are those of Kubernetes. */
function settingsOf(probe: Desired<V1Probe>): Omit<ServerCheck, 'name' | 'port'> {
  const { periodSeconds = 10, timeoutSeconds = 1, failureThreshold = 3, httpGet, grpc } = probe;
  return {
    periodSeconds,
    timeoutSeconds,
    failureThreshold,
    ...(httpGet && { httpGet: requestOf(httpGet) }),
    ...(grpc && { grpc: { service: grpc.service ?? '' } }),
  };
}

function requestOf({ path = '', scheme, httpHeaders = [] }: NonNullable<Desired<V1Probe>['httpGet']>) {
  const headers = Object.fromEntries(httpHeaders.map(({ name, value }) => [name, value]));
  return { path: path.replace(/^\/?/, '/'), isTls: scheme === 'HTTPS', headers };
}
