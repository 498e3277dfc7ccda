// What a WorkerPool can take from the pod of a Celery worker: its probes, devices, volumes and user. The operator applies
// these rules to a pod that it follows, and `init --from` to one that it copies.
import type { CeleryCommand } from './command-line/celery-command.ts';
import { hasWorkerName } from './command-line/worker-settings.ts';

/**
 * Why an `exec` probe with this command line would fail in a pool. `commands` are those of the probe's container, and
 * `keepsCommand` says that the pool runs them unchanged.
 */
export function whyProbeFails(
  line: string,
  commands: readonly (CeleryCommand | undefined)[],
  keepsCommand = false,
): string | undefined {
  if (/celery.*\b(inspect|status|ping)\b/s.test(line))
    return 'it asks Celery through the broker, as celery inspect does; the pool restarts a hung worker itself';
  if (keepsCommand) return undefined;
  if (commands.some((each) => hasWorkerName(line, each)))
    return 'it has the name that --hostname gives the worker, and the pool names each worker celery@POD';
  if (/\b(pgrep|pidof|ps)\b.*celery/s.test(line)) return "it looks for Celery's command line, which the pool replaces";
  return /\.pid\b/.test(line) ? 'the pool writes no pidfile' : undefined;
}

/** Undefined if a pool runs this preStop hook, which it does after the drain. */
export function whyPreStopIsLeftOut(
  { exec }: { readonly exec?: { readonly command?: readonly string[] } },
  keepsCommand: boolean,
): string | undefined {
  const line = exec?.command?.join(' ') ?? '';
  if (/celery/i.test(line) && /[\s.]control[\s.]/.test(line))
    return "it calls celery control, which would stop the pool's other pods; the pool lets running tasks finish itself";
  return keepsCommand ? undefined : 'the container ends with its worker; remove spec.celery.app to keep the hook';
}

interface Resources<Quantity> {
  readonly requests?: Readonly<Record<string, Quantity>>;
  readonly limits?: Readonly<Record<string, Quantity>>;
}

interface PoolResources<Quantity> {
  readonly resources: Required<Resources<Quantity>>;
  readonly accelerator?: { readonly resource: string; readonly count: number };
}

/** Moves a container's devices to `accelerator`, by which a pool scales, rolls out and counts its cost. */
export function splitDevices<Quantity>({
  requests = {},
  limits = {},
}: Resources<Quantity> = {}): PoolResources<Quantity> {
  const resource = Object.keys(limits).find(
    (name) => /\/.*(gpu|mig-|tpu|neuron|gaudi)|^gpu\./.test(name) && Number(limits[name]) > 0,
  );
  const others = (all: typeof limits) => Object.fromEntries(Object.entries(all).filter(([name]) => name !== resource));
  return {
    resources: { requests: others(requests), limits: others(limits) },
    ...(resource !== undefined && { accelerator: { resource, count: Number(limits[resource]) } }),
  };
}

/**
 * The kinds of volume of the Pod Security level `restricted`, and NFS. The others name a file, a device or a driver of
 * the node, or a disk that may belong to another namespace.
 */
const confinedVolume =
  /^(configMap|csi|downwardAPI|emptyDir|ephemeral|image|nfs|persistentVolumeClaim|projected|secret)$/;

/** The kind of a volume that a pool may not have. A `gitRepo` volume runs git on the node, as root. */
export function forbiddenKindOf(volume: object, allowsHostPath = false): string | undefined {
  return Object.keys(volume).find((kind) =>
    allowsHostPath ? kind === 'gitRepo' : kind !== 'name' && !confinedVolume.test(kind),
  );
}

/** Whether a security context lets a container be root. Its image's user is not known. */
export function mayBeRoot(context: { readonly runAsUser?: unknown; readonly runAsNonRoot?: unknown }): boolean {
  return context.runAsUser === undefined ? context.runAsNonRoot !== true : context.runAsUser === 0;
}

interface Container {
  readonly name: string;
  readonly securityContext?: { readonly privileged?: unknown };
}

interface Pod {
  readonly containers: readonly Container[];
  readonly initContainers?: readonly Container[];
  readonly hostNetwork?: unknown;
  readonly hostPID?: unknown;
  readonly hostIPC?: unknown;
}

/** Names the first setting that no pool may have. A pod that has one would not work without it. */
export function findRefusedSetting(pod: Pod): string | undefined {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).find((field) => pod[field] === true);
  const privileged = [...pod.containers, ...(pod.initContainers ?? [])].find(
    ({ securityContext }) => securityContext?.privileged === true,
  );
  return shared ?? (privileged && `the privileged container ${privileged.name}`);
}
