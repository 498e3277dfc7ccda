// The parts of `init --from` that concern a pool with `workloadRef`, whose pod the operator takes from a Deployment.
import { fieldsOf } from '../../../manifest/manifest.ts';
import type { Process } from './find-workers.ts';
import { decision, remark, type Notice } from './notices.ts';
import { titleOf, type Workload } from './workload.ts';

const owners = [
  ['Argo CD', /argocd\.argoproj\.io\//],
  ['Flux', /toolkit\.fluxcd\.io\//],
  ['Helm', /helm\.sh\/|"(app\.kubernetes\.io\/managed-by|heritage)":"Helm"/],
] as const;

/** `hasOtherWork` says that the pod has a server of the app. Undefined if a pool can follow the workload. */
export function whyNotFollowable({ kind }: Workload, hasOtherWork: boolean): string | undefined {
  if (kind !== 'Deployment') return 'a pool can follow only a Deployment';
  return hasOtherWork ? 'its pod also has a server of the app, so it cannot be scaled to zero' : undefined;
}

/** Says that a copy misses the upgrades of its workload. `why` is the result of `whyNotFollowable`. */
export function copyNotices(workload: Workload, isFollowAsked: boolean, why: string | undefined): readonly Notice[] {
  const title = titleOf(workload);
  if (isFollowAsked)
    return decision(`this pool is a copy of ${title}, and you must update it with each release: ${why}.`);
  const { labels, annotations } = workload.metadata;
  const [owner] = owners.find(([, sign]) => sign.test(JSON.stringify([labels, annotations]))) ?? [];
  return remark(
    owner !== undefined &&
      why === undefined &&
      `${owner} manages ${title}, and this copy will not get its upgrades. Run init again with --follow for a pool that does.`,
  );
}

export function workloadRefOf({ workload, container }: Process): object {
  const hasSeveral = workload.spec.template.spec.containers.length > 1;
  return { name: workload.metadata.name, ...(hasSeveral && { container: container.name }) };
}

/** What the operator refuses or removes. `hasUser` says that the pool sets `runAsUser`. */
export function followedPodNotices({ workload, container }: Process, hasUser: boolean): readonly Notice[] {
  const { spec } = workload.spec.template;
  const { runAsUser = 0, runAsNonRoot } = { ...spec.securityContext, ...container.securityContext } as Record<
    string,
    unknown
  >;
  const isPrivileged = [...spec.containers, ...spec.initContainers].some(
    (each) => each.securityContext['privileged'] === true,
  );
  const refused = [
    ...['hostNetwork', 'hostPID', 'hostIPC'].filter((field) => spec[field] === true),
    ...(isPrivileged ? ['privileged'] : []),
  ];
  const hostPaths = spec.volumes.filter((volume) => 'hostPath' in fieldsOf(volume)).map(({ name }) => name);
  const changes = [
    ...(hasUser || runAsUser !== 0 || runAsNonRoot === true ? [] : ['runs as user 1000, or as runAsUser']),
    ...(hostPaths.length === 0 ? [] : [`lacks the hostPath ${hostPaths.join(', ')}`]),
  ];
  return [
    ...decision(
      refused.length > 0 && `a pool refuses a pod with ${refused.join(', ')}. Turn that off in the Deployment.`,
    ),
    ...decision(
      changes.length > 0 &&
        `the pod ${changes.join(', and ')}, unless Arpeggio's rootAndHostPathNamespaces lists the namespace.`,
    ),
  ];
}
