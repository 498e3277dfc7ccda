// Translates the volumes of a pod into those of a WorkerPool, where each volume has the worker's first mount.
import { posix } from 'node:path';
import { volumeNameInPool, volumeSources } from '#core/resources/worker-pool/pod-volume-sources.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import type { Process } from './find-workers.ts';
import { allOf, decision, remark, type Notice, type WithNotices } from '../notices.ts';
import { withoutDefaults, type Container, type Fields, type SourceObject, type Workload } from './workload.ts';

export function mountsOf({ volumeMounts }: Container): readonly Fields[] {
  return volumeMounts.map((mount) =>
    withoutDefaults({ ...mount, name: volumeNameInPool(mount.name), mountPath: posix.resolve('/', mount.mountPath) }),
  );
}

/** `others` are the other containers of the pool. */
export function convertVolumes({ workload, container }: Process, others: readonly Container[]): WithNotices<Fields> {
  const claims = ephemeralClaimsOf(workload);
  const { value, notices } = allOf(
    [...workload.spec.template.spec.volumes, ...claims].map((volume) => convertVolume(volume, container, others)),
  );
  return {
    value: { volumes: value.flatMap((all) => all.slice(0, 1)), volumeMounts: value.flatMap((all) => all.slice(1)) },
    notices: [...claims.flatMap(emptiedNotice), ...notices],
  };
}

function ephemeralClaimsOf(workload: Workload) {
  return workload.spec.volumeClaimTemplates.map(({ metadata: { name }, spec }) => ({
    name,
    ephemeral: { volumeClaimTemplate: { spec: withoutDefaults(spec, { volumeMode: 'Filesystem' }) } },
  }));
}

function emptiedNotice({ name }: { readonly name: string }): readonly Notice[] {
  return decision(`the volume ${name} starts empty, and is deleted with its pod: a pool has no volumeClaimTemplates.`);
}

/** The volumes with which a pool that follows a StatefulSet replaces its claim templates. */
export function replacedClaimsOf({ workload, container }: Process): WithNotices<readonly Fields[]> {
  const claims = ephemeralClaimsOf(workload);
  const value = claims.map(({ name: given, ephemeral }) => {
    const name = volumeNameInPool(given);
    return { ...workerMountsOf(container, name)[0], ephemeral };
  });
  return { value, notices: claims.flatMap(emptiedNotice) };
}

/** The worker of a pool mounts each of its volumes at least once. */
function workerMountsOf(worker: Container, name: string): readonly Fields[] {
  const mounts = mountsOf(worker).filter((mount) => mount['name'] === name);
  return mounts.length > 0 ? mounts : [{ name, mountPath: `/mnt/${name}`, readOnly: true }];
}

/** Returns the volume, and then the worker's further mounts of it. */
function convertVolume(
  { name: given, ...sources }: { readonly name: string },
  worker: Container,
  others: readonly Container[],
): WithNotices<readonly Fields[]> {
  const name = volumeNameInPool(given);
  const [kind, source] = Object.entries(sources)[0] ?? ['emptyDir', {}];
  if (![worker, ...others].flatMap(mountsOf).some((mount) => mount['name'] === name))
    return { value: [], notices: remark(`Not carried over: the volume ${given}: no container of the pool mounts it.`) };
  if (!Object.hasOwn(volumeSources, kind))
    return {
      value: [],
      notices: decision(
        `the volume ${given} is not carried over: Pod Security "restricted" allows no ${kind}. Use a PersistentVolumeClaim.`,
      ),
    };
  const [mount, ...further] = workerMountsOf(worker, name);
  const isNew = !worker.volumeMounts.some((each) => each.name === given);
  const { readOnly, ...claim } = fieldsOf(source);
  const volume =
    kind === 'persistentVolumeClaim'
      ? { ...mount, ...(readOnly === true && { readOnly }), [kind]: claim }
      : { ...mount, [kind]: withoutDefaults(fieldsOf(source), { defaultMode: 0o644 }) };
  return {
    value: [volume, ...further],
    notices: remark(isNew && `The worker mounts every volume, so it can now read ${name}.`),
  };
}

/** The pool's pods mount the same claims as the old ones, which run beside them during the switch. */
export function claimNotices({ workload }: Process, objects: readonly SourceObject[]): readonly Notice[] {
  return workload.spec.template.spec.volumes.flatMap(({ persistentVolumeClaim }) => {
    const { claimName } = fieldsOf(persistentVolumeClaim);
    if (typeof claimName !== 'string') return [];
    const claim = objects.find(({ kind, metadata }) => kind === 'PersistentVolumeClaim' && metadata.name === claimName);
    const about = `old and new pods share the claim ${claimName}`;
    if (claim === undefined) return remark(`The ${about}. If it is ReadWriteOnce, they need the same node.`);
    return decision(!JSON.stringify(claim.spec).includes('Many"') && `${about}, which only one node can mount.`);
  });
}
