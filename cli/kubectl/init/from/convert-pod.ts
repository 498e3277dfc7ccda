// Translates the pod of a Celery worker into fields of a WorkerPool. It handles those that a pool writes differently,
// and passes all others on: `fit-to-schema.ts` reports each that a pool does not have.
import { redacted } from '#core/celery/command-line/credentials.ts';
import { selectorOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import { convertVolumes, mountsOf } from './convert-volumes.ts';
import type { Process } from './find-workers.ts';
import { withoutDefaults, type Container, type Fields } from './workload.ts';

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
export function convertPod(
  worker: Process,
  { name, sidecars }: { name: string; sidecars: readonly Container[] },
  notes: string[],
): Fields {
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
  const { name: _name, command: _command, args: _args, startupProbe, ...own } = convertContainer(merged, notes);
  if (startupProbe !== undefined)
    notes.push("Not carried over: startupProbe: the pool's own waits until the worker is online.");
  if (own['runAsUser'] === undefined)
    notes.push(
      'CHOOSE: pools never run as root. This one runs as user 1000. If the image needs its own user, set runAsUser.',
    );
  if ((own['livenessProbe'] ?? own['readinessProbe']) !== undefined)
    notes.push(
      'CHOOSE: remove a probe that asks for the worker by its name, because the workers of a pool have other names.',
    );
  if (sidecars.length > 0 && initContainers.length > 0)
    notes.push('CHOOSE: sidecars now start before the initContainers, so they must not need their output.');
  const convertOther = (container: Container): Fields => {
    // They would inherit these from the worker.
    const inherited = withoutDefaults(
      { readOnlyRootFilesystem: false, runAsUser: securityContext['runAsUser'] },
      { readOnlyRootFilesystem: false, ...merged.securityContext },
    );
    return convertContainer({ ...container, securityContext: { ...inherited, ...container.securityContext } }, notes);
  };
  const isSidecar = (container: Container): boolean => container['restartPolicy'] === 'Always';
  return withoutDefaults({
    ...own,
    ...acceleratorOf(worker.container),
    serviceAccountName: serviceAccount,
    shareProcessNamespace: false,
    ...fieldsOf(withPoolSelectors(withoutDefaults(pod, podDefaults), metadata.labels, name, notes)),
    ...convertVolumes(worker, [...sidecars, ...initContainers], notes),
    ...implicitFieldsOf(worker, notes),
    sidecars: [...initContainers.filter(isSidecar), ...sidecars].map(convertOther),
    initContainers: initContainers.filter((each) => !isSidecar(each)).map(convertOther),
    drainTimeout: drainTimeoutOf(Number(terminationGracePeriodSeconds ?? defaultGraceSeconds), notes),
  });
}

export function convertContainer(container: Container, notes: string[]): Fields {
  const { runAsUser, supplementalGroups, ...securityContext } = withoutDefaults(container.securityContext, restricted);
  const probes = ['livenessProbe', 'readinessProbe', 'startupProbe'].map(
    (field) => [field, convertProbe(container, field, notes)] as const,
  );
  return withoutDefaults(
    {
      ...container,
      ...Object.fromEntries(probes),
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
}

export function lastOfEachName<T extends { readonly name: string }>(all: readonly T[]): T[] {
  return all.filter(({ name }, at) => all.findLastIndex((each) => each.name === name) === at);
}

function convertProbe(container: Container, field: string, notes: string[]): Fields | undefined {
  const probe = withoutDefaults(fieldsOf(container[field]), { successThreshold: 1, timeoutSeconds: 1 });
  const text = (JSON.stringify(probe).match(/(?<=[[:,]")(\\.|[^"])*(?="[,\]}])/g) ?? [])
    .join(' ')
    .replaceAll('\\"', '"');
  const why = [
    /celery.*\b(inspect|status|ping)\b/.test(text) &&
      'it asks Celery through the broker, as celery inspect does. A pool has other worker names, and restarts a hung worker itself',
    /\.pid\b/.test(text) && 'a pool writes no pidfile',
    (redacted(text) !== text || /"name":"[^"]*(authorization|token|key)"/i.test(JSON.stringify(probe))) &&
      'it contains a credential',
  ].find((each) => each !== false);
  if (why !== undefined) {
    notes.push(`Not carried over: the ${field} of ${container.name}: ${why}.`);
    return undefined;
  }
  for (const kind of ['httpGet', 'tcpSocket']) {
    const target = fieldsOf(probe[kind]);
    const port = container.ports.find(({ name }) => name !== undefined && name === target['port']);
    if (port !== undefined) probe[kind] = { ...target, port: port.containerPort };
  }
  return probe;
}

function acceleratorOf({ resources: { requests, limits, claims: _ofPod } }: Container): Fields {
  const resource = Object.keys(limits).find(
    (name) => /\/.*(gpu|mig-|tpu|neuron|gaudi)|^gpu\./.test(name) && Number(limits[name]) > 0,
  );
  const others = (all: Fields): Fields => Object.fromEntries(Object.entries(all).filter(([name]) => name !== resource));
  return {
    resources: withoutDefaults({ requests: others(requests), limits: others(limits) }),
    accelerator: resource && { resource, count: Number(limits[resource]) },
  };
}

/** A rule that spreads the old workers must spread the pool's pods, and must not keep them from starting beside those. */
function withPoolSelectors(value: unknown, labels: Fields, pool: string, notes: string[]): unknown {
  if (Array.isArray(value)) return value.map((item) => withPoolSelectors(item, labels, pool, notes));
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value as Fields).map(([key, item]) => {
    if (key === 'podAffinity') return [key, item];
    if (key !== 'labelSelector' || !selects(fieldsOf(item), labels))
      return [key, withPoolSelectors(item, labels, pool, notes)];
    notes.push("The rules that spread the old pods now select the pool's pods.");
    return [key, { matchLabels: selectorOfPool(pool) }];
  });
  return Object.fromEntries(entries);
}

function selects({ matchLabels, matchExpressions = [] }: Fields, labels: Fields): boolean {
  return (
    Object.entries(fieldsOf(matchLabels)).every(([key, value]) => labels[key] === value) &&
    [matchExpressions]
      .flat()
      .map(fieldsOf)
      .every(({ key, operator, values }) => operator === 'In' && [values].flat().includes(labels[String(key)]))
  );
}

/** What a pod has by default, and that of a pool does not. */
function implicitFieldsOf({ workload }: Process, notes: string[]): Fields {
  const { spec } = workload.spec.template;
  if ((spec['serviceAccountName'] ?? spec['serviceAccount'] ?? spec['automountServiceAccountToken']) === undefined)
    notes.push('If tasks call the Kubernetes API, add automountServiceAccountToken: true.');
  if (spec['enableServiceLinks'] !== undefined) return {};
  if (/_SERVICE_(HOST|PORT)/.test(JSON.stringify(spec))) return { enableServiceLinks: true };
  notes.push('If the app reads variables such as REDIS_SERVICE_HOST, add enableServiceLinks: true.');
  return {};
}

function drainTimeoutOf(graceSeconds: number, notes: string[]): string | undefined {
  if (graceSeconds !== defaultGraceSeconds) return `${graceSeconds}s`;
  notes.push(
    `Not carried over: the default terminationGracePeriodSeconds of ${graceSeconds}: a pool lets running tasks finish for drainTimeout, by default 1h.`,
  );
  return undefined;
}
