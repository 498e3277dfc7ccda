// Translates the size of a workload, or the range of its HorizontalPodAutoscaler or KEDA ScaledObject.
import { pluralize } from '#core/reports/why/why.ts';
import type { SpecSection } from '../../../manifest/commented-yaml.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import { convertCronTrigger } from './convert-cron-triggers.ts';
import { allOf, decision, remark, type Notice, type WithNotices } from '../notices.ts';
import { selects, titleOf, type Fields, type SourceObject, type Workload } from './workload.ts';

/** A ScaledObject comes first, because KEDA creates a HorizontalPodAutoscaler for it. */
export function scalerOf(workload: Workload, objects: readonly SourceObject[]): SourceObject | undefined {
  return ['ScaledObject', 'HorizontalPodAutoscaler']
    .flatMap((kind) => objects.filter((each) => each.kind === kind))
    .find(({ spec }) => {
      const { kind = 'Deployment', name } = fieldsOf(spec['scaleTargetRef']);
      return kind === workload.kind && name === workload.metadata.name;
    });
}

/** `rateLimit` names the tasks whose limit grows with the pods, if there are any. */
export function scalingSection(
  workload: Workload,
  objects: readonly SourceObject[],
  isFollowed: boolean,
  rateLimit: string | undefined,
): WithNotices<readonly SpecSection[]> {
  const scaler = scalerOf(workload, objects);
  // A followed Deployment is kept at zero.
  const replicas = Math.max(isFollowed ? 1 : 0, workload.spec.replicas);
  const service = isFollowed ? objects.find((each) => isServiceOf(workload, each)) : undefined;
  const serves = service && `${titleOf(service)} will select the pool's pods, so the pool must not scale to zero.`;
  const range = { ...(service && { minReplicas: replicas }), maxReplicas: Math.max(1, replicas) };
  if (scaler === undefined)
    return {
      value: [
        { fields: { replicas } },
        {
          comments: [...(serves ? [serves] : []), 'To scale with the queues, replace replicas with:'],
          suggested: { autoscaling: { policy: 'Adaptive', ...range } },
        },
      ],
      notices: replicas > workload.spec.replicas ? morePodsNotices(rateLimit) : [],
    };
  return rangeOf(scaler, rateLimit);
}

function isServiceOf({ spec: { template } }: Workload, { kind, spec }: SourceObject): boolean {
  const matchLabels = fieldsOf(spec['selector']);
  return (
    kind === 'Service' && Object.keys(matchLabels).length > 0 && selects({ matchLabels }, template.metadata.labels)
  );
}

function morePodsNotices(rateLimit: string | undefined): readonly Notice[] {
  return decision(rateLimit !== undefined && `the pool may have more pods than the workload, and ${rateLimit}`);
}

function rangeOf(scaler: SourceObject, rateLimit: string | undefined): WithNotices<readonly SpecSection[]> {
  const {
    minReplicas = 1,
    maxReplicas,
    minReplicaCount = 0,
    maxReplicaCount = 100,
    idleReplicaCount = minReplicaCount,
  } = scaler.spec;
  const isKeda = scaler.kind === 'ScaledObject';
  const min = Number(isKeda ? idleReplicaCount : minReplicas);
  const max = Number(isKeda ? maxReplicaCount : maxReplicas);
  const timed = windowsOf(scaler, { min, minWhileActive: Number(minReplicaCount), max }, rateLimit);
  const fields = {
    autoscaling: { policy: 'Adaptive', minReplicas: min, ...timed.value },
    // A pool at zero would show no fault before the old workers stop.
    ...(min === 0 && { verifyTemplate: true }),
  };
  return { value: [{ fields }], notices: [...timed.notices, ...lostSettingsOf(scaler)] };
}

function lostSettingsOf(scaler: SourceObject): readonly Notice[] {
  const { minReplicaCount = 0, idleReplicaCount = minReplicaCount } = scaler.spec;
  const lost = new Set([
    ...triggersOf(scaler).flatMap(({ type }) => (type === 'cron' ? [] : `${String(type)} trigger`)),
    ...(scaler.kind === 'ScaledObject' ? [] : ['metrics']),
    ...Object.keys(scaler.spec).filter((key) => !/^(scaleTargetRef|triggers)$|Replica/.test(key)),
    ...(idleReplicaCount === minReplicaCount ? [] : ['minReplicaCount']),
  ]);
  const why = 'a pool scales by how long tasks wait';
  return remark(
    lost.size > 0 && `The pool has the range of ${titleOf(scaler)}, but not its ${[...lost].join(', ')}: ${why}.`,
  );
}

/** Returns `maxReplicas` and `windows`. With nothing but cron triggers, KEDA never exceeds the largest of them. */
function windowsOf(
  scaler: SourceObject,
  range: Record<'min' | 'minWhileActive' | 'max', number>,
  rateLimit: string | undefined,
): WithNotices<Fields> {
  const triggers = triggersOf(scaler);
  const cronTriggers = triggers.filter(({ type }) => type === 'cron');
  const converted = allOf(cronTriggers.map((each) => convertCronTrigger(each, range.minWhileActive, range.max)));
  const windows = converted.value.flat();
  if (windows.length === 0) return { value: { maxReplicas: range.max }, notices: converted.notices };
  const isByClockAlone = windows.length === triggers.length;
  const maxReplicas = isByClockAlone ? Math.max(...windows.map(({ minReplicas }) => minReplicas)) : range.max;
  const hasFormula = fieldsOf(scaler.spec['advanced'])['scalingModifiers'] !== undefined;
  const notices = [
    ...converted.notices,
    ...decision(
      hasFormula &&
        `${titleOf(scaler)} combines its triggers with a formula, but each window sets a minimum. Check the windows.`,
    ),
    ...decision(
      isByClockAlone &&
        `outside its windows, ${titleOf(scaler)} keeps ${pluralize(range.min, 'pod')} even while tasks wait. The pool starts up to maxReplicas for them at any time.`,
    ),
    ...(isByClockAlone ? morePodsNotices(rateLimit) : []),
  ];
  return { value: { maxReplicas, windows }, notices };
}

function triggersOf(scaler: SourceObject | undefined): readonly Fields[] {
  return [scaler?.spec['triggers'] ?? []].flat().map(fieldsOf);
}
