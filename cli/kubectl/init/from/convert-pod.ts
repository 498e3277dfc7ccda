// Translates the pod of a Celery worker into fields of a WorkerPool. It handles those that a pool writes differently,
// and passes all others on: `fit-to-schema.ts` reports each that a pool does not have.
import { isDeepStrictEqual } from 'node:util';
import type { CeleryCommand } from '#core/celery/command-line/celery-command.ts';
import { redacted } from '#core/celery/command-line/credentials.ts';
import { splitDevices, whyProbeFails } from '#core/celery/pod-rules.ts';
import { selectorOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import { convertVolumes, mountsOf } from './convert-volumes.ts';
import type { Process } from './find-workers.ts';
import { allOf, decision, remark, type Notice, type WithNotices } from '../notices.ts';
import { selects, withoutDefaults, type Container, type Fields } from './workload.ts';

const podDefaults = {
  restartPolicy: 'Always',
  dnsPolicy: 'ClusterFirst',
  schedulerName: 'default-scheduler',
  hostNetwork: false,
  hostPID: false,
  hostIPC: false,
};
const containerDefaults = {
  terminationMessagePath: '/dev/termination-log',
  terminationMessagePolicy: 'File',
  restartPolicy: 'Always',
};
/** What every container of a pool has. */
const restricted = {
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  privileged: false,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
  fsGroupChangePolicy: 'OnRootMismatch',
};
const defaultGraceSeconds = 30;

/** `sidecars` are those of the pod's containers that move with the worker. */
export function convertPod(worker: Process, name: string, sidecars: readonly Container[]): WithNotices<Fields> {
  const { metadata, spec } = worker.workload.spec.template;
  const {
    containers: _all,
    initContainers,
    securityContext,
    serviceAccount,
    terminationGracePeriodSeconds,
    ...pod
  } = spec;
  const merged = { ...worker.container, securityContext: { ...securityContext, ...worker.container.securityContext } };
  const main = convertContainer(merged, worker.command);
  const { name: _name, command: _command, args: _args, startupProbe, ...own } = main.value;
  const others = convertOthers(worker, sidecars);
  const placement = withoutDefaults(pod, podDefaults);
  const spread = withPoolSelectors(placement, metadata.labels, name);
  const volumes = convertVolumes(worker, [...sidecars, ...initContainers]);
  const implicit = implicitFieldsOf(worker);
  const drain = drainTimeoutOf(Number(terminationGracePeriodSeconds ?? defaultGraceSeconds));
  return {
    value: withoutDefaults({
      ...own,
      ...acceleratorOf(worker.container),
      serviceAccountName: serviceAccount,
      shareProcessNamespace: false,
      ...fieldsOf(spread),
      ...volumes.value,
      ...implicit.value,
      ...others.value,
      drainTimeout: drain.value,
    }),
    notices: [
      ...[main, volumes, others, implicit, drain].flatMap(({ notices }) => notices),
      ...claimNotices(worker),
      ...remark(
        startupProbe !== undefined &&
          "Not carried over: startupProbe: the pool's own waits until the worker is online.",
      ),
      ...remark(
        !isDeepStrictEqual(spread, placement) && "The rules that spread the old pods now select the pool's pods.",
      ),
    ],
  };
}

function convertOthers({ workload, container }: Process, sidecars: readonly Container[]): WithNotices<Fields> {
  const { initContainers, securityContext } = workload.spec.template.spec;
  // They would inherit these from the worker.
  const inherited = withoutDefaults(
    { readOnlyRootFilesystem: false, runAsUser: securityContext['runAsUser'] },
    { readOnlyRootFilesystem: false, ...securityContext, ...container.securityContext },
  );
  const convertAll = (all: readonly Container[]) =>
    allOf(all.map((each) => convertContainer({ ...each, securityContext: { ...inherited, ...each.securityContext } })));
  const isSidecar = (each: Container): boolean => each['restartPolicy'] === 'Always';
  const beside = convertAll([...initContainers.filter(isSidecar), ...sidecars]);
  const before = convertAll(initContainers.filter((each) => !isSidecar(each)));
  return {
    value: { sidecars: beside.value, initContainers: before.value },
    notices: [
      ...beside.notices,
      ...before.notices,
      ...remark(
        sidecars.length > 0 &&
          initContainers.length > 0 &&
          'Sidecars now start before the initContainers, so they must not need their output.',
      ),
    ],
  };
}

export function convertContainer(container: Container, command?: CeleryCommand): WithNotices<Fields> {
  const { runAsUser, supplementalGroups, ...securityContext } = withoutDefaults(container.securityContext, restricted);
  const fields = ['livenessProbe', 'readinessProbe', 'startupProbe'];
  const probes = allOf(fields.map((field) => convertProbe(container, field, command)));
  const value = withoutDefaults(
    {
      ...container,
      ...Object.fromEntries(fields.map((field, at) => [field, probes.value[at]])),
      runAsUser,
      supplementalGroups,
      securityContext,
      env: lastOfEachName(container.env).map((variable) => withoutDefaults(variable)),
      resources: withoutDefaults(container.resources),
      ports: container.ports.map((port) => ({ name: `port-${port.containerPort}`, ...port })),
      volumeMounts: mountsOf(container),
    },
    containerDefaults,
  );
  return { value, notices: probes.notices };
}

export function lastOfEachName<T extends { readonly name: string }>(all: readonly T[]): T[] {
  return all.filter(({ name }, at) => all.findLastIndex((each) => each.name === name) === at);
}

function convertProbe(container: Container, field: string, command?: CeleryCommand): WithNotices<Fields | undefined> {
  const probe = withoutDefaults(fieldsOf(container[field]), { successThreshold: 1, timeoutSeconds: 1 });
  const why = whyProbeIsLeftOut(probe, command);
  if (why !== undefined)
    return { value: undefined, notices: remark(`Not carried over: the ${field} of ${container.name}: ${why}.`) };
  for (const kind of ['httpGet', 'tcpSocket']) {
    const target = fieldsOf(probe[kind]);
    const port = container.ports.find(({ name }) => name !== undefined && name === target['port']);
    if (port !== undefined) probe[kind] = { ...target, port: port.containerPort };
  }
  const mayNameWorker = /@|hostname/i.test(JSON.stringify(fieldsOf(probe['exec'])));
  const advice = `remove the ${field} if it asks for the worker by its name, because the workers of a pool have other names.`;
  return { value: probe, notices: decision(mayNameWorker && advice) };
}

function whyProbeIsLeftOut(probe: Fields, command: CeleryCommand | undefined): string | undefined {
  const line = [fieldsOf(probe['exec'])['command'] ?? []].flat().map(String).join(' ');
  const text = (JSON.stringify(probe).match(/(?<=[[:,]")(\\.|[^"])*(?="[,\]}])/g) ?? [])
    .join(' ')
    .replaceAll('\\"', '"');
  const hasCredential =
    redacted(text) !== text || /"name":"[^"]*(authorization|token|key)"/i.test(JSON.stringify(probe));
  return whyProbeFails(line, [command]) ?? (hasCredential ? 'it contains a credential' : undefined);
}

function acceleratorOf(container: Container): Fields {
  const { resources, accelerator } = splitDevices(container.resources);
  return { resources: withoutDefaults(resources), accelerator };
}

/** A pool gives its worker every claim of the pod, and each of them whole. */
function claimNotices({ workload, container }: Process): readonly Notice[] {
  const ofPod = [workload.spec.template.spec['resourceClaims'] ?? []].flat().map((each) => fieldsOf(each)['name']);
  const ofWorker = [container.resources['claims'] ?? []].flat();
  const added = ofPod.filter((name) => !ofWorker.some((each) => isDeepStrictEqual(each, { name })));
  return decision(
    added.length > 0 && `the worker now gets all devices of the claims ${added.join(', ')}. With --follow it does not.`,
  );
}

/** A rule that spreads the old workers must spread the pool's pods, and must not keep them from starting beside those. */
function withPoolSelectors(value: unknown, labels: Fields, pool: string): unknown {
  if (Array.isArray(value)) return value.map((item) => withPoolSelectors(item, labels, pool));
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value as Fields).map(([key, item]) => {
    if (key === 'podAffinity') return [key, item];
    if (key !== 'labelSelector' || !selects(fieldsOf(item), labels))
      return [key, withPoolSelectors(item, labels, pool)];
    return [key, { matchLabels: selectorOfPool(pool) }];
  });
  return Object.fromEntries(entries);
}

/** What a pod has by default, and that of a pool does not. */
function implicitFieldsOf({ workload }: Process): WithNotices<Fields> {
  const { spec } = workload.spec.template;
  const hasAccount =
    (spec['serviceAccountName'] ?? spec['serviceAccount'] ?? spec['automountServiceAccountToken']) !== undefined;
  const isUnset = spec['enableServiceLinks'] === undefined;
  const usesLinks = /_SERVICE_(HOST|PORT)/.test(JSON.stringify(spec));
  return {
    value: isUnset && usesLinks ? { enableServiceLinks: true } : {},
    notices: [
      ...remark(!hasAccount && 'If tasks call the Kubernetes API, add automountServiceAccountToken: true.'),
      ...remark(
        isUnset && !usesLinks && 'If the app reads variables such as REDIS_SERVICE_HOST, add enableServiceLinks: true.',
      ),
    ],
  };
}

function drainTimeoutOf(graceSeconds: number): WithNotices<string | undefined> {
  if (graceSeconds !== defaultGraceSeconds) return { value: `${graceSeconds}s`, notices: [] };
  const why = 'a pool lets running tasks finish for drainTimeout, by default 1h';
  return {
    value: undefined,
    notices: remark(`Not carried over: the default terminationGracePeriodSeconds of ${graceSeconds}: ${why}.`),
  };
}
