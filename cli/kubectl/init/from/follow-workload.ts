// The parts of `init --from` that concern a pool with `workloadRef`, whose pod the operator takes from a Deployment.
import { findRefusedSetting, forbiddenKindOf, mayBeRoot, whyPreStopIsLeftOut } from '#core/celery/pod-rules.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import type { Process } from './find-workers.ts';
import { decision, remark, type Notice } from '../notices.ts';
import { titleOf, type Workload } from './workload.ts';

const owners = [
  ['Argo CD', /argocd\.argoproj\.io\//],
  ['Flux', /toolkit\.fluxcd\.io\//],
  ['Helm', /helm\.sh\/|"(app\.kubernetes\.io\/managed-by|heritage)":"Helm"/],
] as const;

/** The tool that applies the workload, as far as its labels and annotations tell. */
export function ownerOf({ metadata: { labels, annotations } }: Workload): (typeof owners)[number][0] | undefined {
  return owners.find(([, sign]) => sign.test(JSON.stringify([labels, annotations])))?.[0];
}

export const isFollowable = ({ kind }: Workload): boolean => kind === 'Deployment' || kind === 'StatefulSet';

/** Says that a copy misses the upgrades of its workload. */
export function copyNotices(workload: Workload, isFollowAsked: boolean): readonly Notice[] {
  const title = titleOf(workload);
  if (isFollowAsked)
    return decision(
      `this pool is a copy of ${title}, and you must update it with each release: a pool can follow only a Deployment or a StatefulSet.`,
    );
  const owner = ownerOf(workload);
  return remark(
    owner !== undefined &&
      isFollowable(workload) &&
      `${owner} manages ${title}, and this copy will not get its upgrades. Run init again with --follow for a pool that does.`,
  );
}

export function workloadRefOf({ workload, container }: Process): object {
  const hasSeveral = workload.spec.template.spec.containers.length > 1;
  const { kind, metadata } = workload;
  return {
    ...(kind !== 'Deployment' && { kind }),
    name: metadata.name,
    ...(hasSeveral && { container: container.name }),
  };
}

/** What the operator refuses or changes. */
export function followedPodNotices(
  { workload, container }: Process,
  keepsCommand: boolean,
  namesUser: boolean,
): readonly Notice[] {
  const { spec } = workload.spec.template;
  const refused = findRefusedSetting(spec);
  const forbidden = spec.volumes.filter((volume) => forbiddenKindOf(volume) !== undefined).map(({ name }) => name);
  const unlessListed = "unless Arpeggio's rootAndHostPathNamespaces lists the namespace";
  const { preStop } = fieldsOf(container['lifecycle']);
  const why = preStop === undefined ? undefined : whyPreStopIsLeftOut(fieldsOf(preStop), keepsCommand);
  return [
    ...remark(why !== undefined && `The preStop hook is left out, because ${why}.`),
    ...decision(
      refused !== undefined && `a pool refuses a pod with ${refused}. Turn that off in the ${workload.kind}.`,
    ),
    ...decision(
      !(keepsCommand || namesUser) &&
        mayBeRoot({ ...spec.securityContext, ...container.securityContext }) &&
        `the pod runs as user 1000, or as runAsUser, ${unlessListed}.`,
    ),
    ...decision(
      forbidden.length > 0 &&
        `a pool may not have the volume ${forbidden.join(', ')}, ${unlessListed}. Replace it by name in volumes.`,
    ),
  ];
}
