// Adapts the beat pod of an attached WorkerPool. It runs the followed container's own command, of which the launcher
// keeps the worker idle (`python/arpeggio_launcher/attach/attached_beat.py`).
import { beatLabel, poolLabel, selectorOfBeat } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { DesiredDeployment } from './deployment.ts';
import { attachFolder } from './runtimes/attached-celery.ts';
import type { PodSpec } from './workload/workload-template.ts';

export type Labels = Readonly<Record<string, string>>;

export interface AttachedBeatInputs {
  /** The selectors of the Services that would select the pod. */
  readonly selectors: readonly Labels[];
  /** Whether the beat only loads, because pods of the followed Deployment still send. */
  readonly isStandby: boolean;
}

/** A script that has started the beat in the background does not end with it. */
export const beatRuns = `read -r pid since <${attachFolder}/worker && grep -q ") [^Z].* $since " /proc/$pid/stat`;
const livenessProbe = { exec: { command: ['sh', '-c', beatRuns] }, timeoutSeconds: 10 };

/** The name of a beat's state in Redis. Only the command knows the app of an attached pool. No app has a slash. */
export function beatStateNameOf({ celery, workloadRef }: WorkerPoolSpec): string {
  return celery?.app ?? `workload/${workloadRef?.name}`;
}

export function withAttachedBeat(
  { metadata, spec }: DesiredDeployment,
  pool: WorkerPool,
  { selectors, isStandby }: AttachedBeatInputs,
): DesiredDeployment {
  const { name } = pool.metadata;
  const { containers, ...pod } = spec.template.spec as PodSpec;
  const env = [
    { name: 'ARPEGGIO_BEAT', value: beatStateNameOf(pool.spec) },
    ...(isStandby ? [{ name: 'ARPEGGIO_BEAT_STANDBY', value: '1' }] : []),
  ];
  const labels = selectors.reduce((left, each) => unselected(left, each, name), { ...spec.template.metadata?.labels });
  const hasClaim = pod.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim !== undefined) === true;
  const beatPod = {
    ...pod,
    ...(hasClaim && { affinity: { ...pod.affinity, podAffinity: nearPodsOf(name) } }),
    containers: containers.map((each) => ({ livenessProbe, ...each, env: [...(each.env ?? []), ...env] })),
  };
  return { metadata, spec: { ...spec, template: { metadata: { ...spec.template.metadata, labels }, spec: beatPod } } };
}

export function selects(selector: Labels, labels: Labels): boolean {
  const wanted = Object.entries(selector);
  return wanted.length > 0 && wanted.every(([label, value]) => labels[label] === value);
}

/** Removes one label of the selector, if possible a specific one, because NetworkPolicies may need the others. */
function unselected(labels: Labels, selector: Labels, pool: string): Labels {
  if (!selects(selector, labels) || beatLabel in selector) return labels;
  const names = Object.keys(selector).filter((each) => !(each in selectorOfBeat(pool)));
  const { [names.find((each) => /component|role/.test(each)) ?? names.at(-1) ?? '']: _removed, ...others } = labels;
  return others;
}

/** A ReadWriteOnce claim serves one node. The scheduler also applies this preference to workers that start later. */
function nearPodsOf(pool: string) {
  const terms = [poolLabel, beatLabel].map((label) => ({
    weight: 100,
    podAffinityTerm: { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { [label]: pool } } },
  }));
  return { preferredDuringSchedulingIgnoredDuringExecution: terms };
}
