// Gives a pod one volume for each PersistentVolumeClaim. Of two volumes with the same claim, the kubelet mounts one and
// waits for the other forever, so the pod never starts.
import { defined } from '#core/base/defined.ts';
import type { DesiredDeployment } from './deployment.ts';
import type { Container, PodSpec } from './workload/workload-template.ts';

type Volume = NonNullable<PodSpec['volumes']>[number];

/** The first volume of a claim stays, which is the value store's if that has the claim. It gets the others' mounts. */
export function withOneVolumePerClaim(desired: DesiredDeployment): DesiredDeployment {
  const { template } = desired.spec;
  const pod = template.spec as PodSpec;
  const { volumes = [] } = pod;
  const byClaim = Map.groupBy(volumes, ({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName);
  const shared = [...byClaim].flatMap(([claim, group]) => (claim === undefined || group.length === 1 ? [] : [group]));
  if (shared.length === 0) return desired;
  const moves = new Map(
    shared.flatMap((group) =>
      group.map((each) => [
        each.name,
        { name: (group[0] as Volume).name, ...(isReadOnly(each) && { readOnly: true }) },
      ]),
    ),
  );
  const remount = (container: Container): Container => ({
    ...container,
    ...defined({
      volumeMounts: container.volumeMounts?.map((mount) => ({ ...mount, ...moves.get(mount.name) })),
      volumeDevices: container.volumeDevices?.map((each) => ({
        ...each,
        name: moves.get(each.name)?.name ?? each.name,
      })),
    }),
  });
  const kept = volumes.flatMap((volume) => {
    const group = shared.find((each) => each.includes(volume));
    if (group === undefined) return [volume];
    return volume === group[0] ? [{ ...(group.find((each) => !isReadOnly(each)) ?? volume), name: volume.name }] : [];
  });
  const containers = pod.containers.map(remount);
  const spec = { ...pod, containers, ...defined({ initContainers: pod.initContainers?.map(remount) }), volumes: kept };
  return { ...desired, spec: { ...desired.spec, template: { ...template, spec } } };
}

function isReadOnly({ persistentVolumeClaim }: Volume): boolean {
  return persistentVolumeClaim?.readOnly === true;
}
