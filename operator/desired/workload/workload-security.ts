// Limits what the pods of a WorkerPool inherit from the Deployment that it follows. By default they have no root, no
// capabilities and no files of the node. The chart's `rootAndHostPathNamespaces` get the Pod Security level `baseline`
// with `hostPath` volumes.
import type { V1PodSecurityContext, V1SecurityContext } from '@kubernetes/client-node';
import { defined } from '#core/base/defined.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import type { Desired } from '../desired.ts';
import { restrictedContainer } from '../pod-runtime.ts';
import { defaultUid, rootGroup } from '../runtimes/celery.ts';
import { templateHashAnnotation, type Container, type PodSpec } from './workload-template.ts';

type PodContext = Desired<V1PodSecurityContext>;
type ContainerContext = Desired<V1SecurityContext>;

export interface SecurityPolicy {
  readonly allowsRootAndHostPath: boolean;
  readonly namespaceChoosesUser: boolean;
}

/** A value, and sentences that say how it differs from the user's. */
export interface Changed<T> {
  readonly value: T;
  readonly changes: readonly string[];
}

const unlisted = "the chart's rootAndHostPathNamespaces does not list this namespace";

/** What the Pod Security level `baseline` lets a container add. */
const baselineCapabilities =
  /^(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT)$/;

/** Names the first setting that no pool may have. A pod that has one would not work without it. */
export function findRefusedSetting(pod: PodSpec): string | undefined {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).find((field) => pod[field] === true);
  const privileged = [...pod.containers, ...(pod.initContainers ?? [])].find(
    ({ securityContext }) => securityContext?.privileged === true,
  );
  return shared ?? (privileged && `the privileged container ${privileged.name}`);
}

/**
 * The kinds of volume of the Pod Security level `restricted`, and NFS. The others name a file, a device or a driver of
 * the node, or a disk that may belong to another namespace.
 */
const confinedVolume =
  /^(configMap|csi|downwardAPI|emptyDir|ephemeral|image|nfs|persistentVolumeClaim|projected|secret)$/;

type Volume = NonNullable<PodSpec['volumes']>[number];

/** A `gitRepo` volume runs git on the node, as root. */
function forbiddenKindOf(volume: Volume, { allowsRootAndHostPath }: SecurityPolicy): string | undefined {
  return Object.keys(volume).find((kind) =>
    allowsRootAndHostPath ? kind === 'gitRepo' : kind !== 'name' && !confinedVolume.test(kind),
  );
}

export function allowedVolumes({ volumes = [] }: PodSpec, policy: SecurityPolicy): Changed<readonly Volume[]> {
  return {
    value: volumes.filter((volume) => forbiddenKindOf(volume, policy) === undefined),
    changes: volumes.flatMap((volume) => {
      const kind = forbiddenKindOf(volume, policy);
      const why = kind === 'gitRepo' ? '; clone the repository in an init container' : `, because ${unlisted}`;
      return kind === undefined ? [] : [`the ${kind} volume ${volume.name} is left out${why}`];
    }),
  };
}

export function securePod(given: PodContext, { allowsRootAndHostPath }: SecurityPolicy): Changed<PodContext> {
  const { value, changes } = confined(given, 'the pod');
  if (allowsRootAndHostPath) return { value, changes };
  const { runAsUser, ...others } = value;
  const user = defined({ runAsUser: runAsUser === 0 ? undefined : runAsUser });
  return { value: { seccompProfile: { type: 'RuntimeDefault' }, ...others, ...user, runAsNonRoot: true }, changes };
}

/** `pod` is the pod's context as the user wrote it. */
export function secureContainer(
  { name, securityContext = {} }: Container,
  pod: PodContext,
  policy: SecurityPolicy,
): Changed<ContainerContext> {
  const { value, changes } = confined(securityContext, `container ${name}`);
  const { add = [], drop } = { ...value.capabilities };
  const kept = add.filter((each) => policy.allowsRootAndHostPath && baselineCapabilities.test(each));
  const lost = add.filter((each) => !kept.includes(each));
  const all = [
    ...changes,
    ...(lost.length === 0 ? [] : [`container ${name} lacks the capabilities ${lost.join(', ')}`]),
  ];
  if (policy.allowsRootAndHostPath)
    return {
      value: { ...value, ...(lost.length > 0 && { capabilities: defined({ add: kept, drop }) }) },
      changes: all,
    };
  const restricted = { ...value, ...restrictedContainer };
  if (!getsOtherUser(value, pod, policy)) return { value: restricted, changes: all };
  const other = withOtherUser(name, restricted, pod, policy);
  return { value: other.value, changes: [...other.changes, ...all] };
}

function withOtherUser(
  name: string,
  context: ContainerContext,
  pod: PodContext,
  policy: SecurityPolicy,
): Changed<ContainerContext> {
  const { runAsUser = pod.runAsUser, ...others } = context;
  const user = { runAsUser: defaultUid, runAsGroup: context.runAsGroup ?? pod.runAsGroup ?? rootGroup };
  const change =
    `container ${name} runs as ${policy.namespaceChoosesUser ? "the namespace's user" : `user ${defaultUid}`} instead ` +
    `of ${runAsUser === 0 ? 'root' : "its image's user, which may be root"}, because ${unlisted}; if it needs ` +
    'another user or a writable home, set runAsUser or HOME';
  return { value: { ...others, ...(!policy.namespaceChoosesUser && user) }, changes: [change] };
}

/** Whether a container may be root where that is not allowed. The operator cannot see the user of an image. */
export function getsOtherUser(container: ContainerContext, pod: PodContext, policy: SecurityPolicy): boolean {
  const { runAsUser, runAsNonRoot } = { ...pod, ...container };
  if (policy.allowsRootAndHostPath) return false;
  return runAsUser === undefined ? runAsNonRoot !== true && !policy.namespaceChoosesUser : runAsUser === 0;
}

/** Whether a pool's Deployment or ReplicaSet has root or a `hostPath` from a time when its namespace was listed. */
export function hasLostPermission(own: Deployment | undefined, policy: SecurityPolicy): boolean {
  const { metadata, spec } = { ...own?.spec?.template };
  if (policy.allowsRootAndHostPath || metadata?.annotations?.[templateHashAnnotation] === undefined) return false;
  const { securityContext, volumes = [] } = spec as PodSpec;
  return securityContext?.runAsNonRoot !== true || volumes.some((each) => forbiddenKindOf(each, policy) !== undefined);
}

/** Removes the settings that lift the confinement of a container. */
function confined<T extends PodContext & ContainerContext>(context: T, subject: string): Changed<T> {
  const { seccompProfile, appArmorProfile, seLinuxOptions = {}, procMount, windowsOptions } = context;
  const lifts = {
    seccompProfile: seccompProfile?.type === 'Unconfined',
    appArmorProfile: appArmorProfile?.type === 'Unconfined',
    seLinuxOptions: Object.keys(seLinuxOptions).some((key) => key !== 'level'),
    procMount: procMount === 'Unmasked',
    windowsOptions: windowsOptions !== undefined,
  };
  const lost = Object.entries(lifts).flatMap(([field, isLifted]) => (isLifted ? [field] : []));
  return {
    value: Object.fromEntries(Object.entries(context).filter(([field]) => !lost.includes(field))) as T,
    changes: lost.map((field) => `securityContext.${field} of ${subject} is left out, because no pool may have it`),
  };
}
