// Keeps an upgrade of the operator from restarting the TypeScript pods that an older release created without a
// readiness probe.
import { canonicalJson } from '#core/base/json-text.ts';
import type { DesiredDeployment } from '../desired/deployment.ts';
import { digestOf } from '../desired/digest.ts';
import type { Deployment } from '../observed/observed-objects.ts';

/**
 * An annotation on Deployments whose pods an older operator created without the probe: a digest of their pod template.
 */
export const unprobedAnnotation = 'arpeggio.dev/unprobed-pods';

/** Returns the Deployment to apply while its pods stay without the probe. Undefined if they are replaced anyway. */
export function keepUnprobedPods(
  { metadata, spec }: DesiredDeployment,
  existing: Deployment | undefined,
): DesiredDeployment | undefined {
  if (existing === undefined || !hasUnprobedPods(existing, spec.template.spec?.containers[0]?.image)) return undefined;
  const digest = digestOf(canonicalJson(spec.template));
  const isUnchanged = (existing.metadata.annotations?.[unprobedAnnotation] ?? digest) === digest;
  const annotations = { ...metadata.annotations, [unprobedAnnotation]: digest };
  return isUnchanged ? { metadata: { ...metadata, annotations }, spec } : undefined;
}

/** Pods of another image are replaced in any case. So are those of Celery, which have a startup probe. */
function hasUnprobedPods({ spec }: Deployment, image: string | undefined): boolean {
  const worker = spec?.template?.spec?.containers?.find(({ name }) => name === 'worker');
  if (worker === undefined || worker.image !== image || spec?.replicas === 0) return false;
  return worker.readinessProbe === undefined && worker.startupProbe === undefined;
}
