// Adds the readiness probe to the pods of TypeScript pools.
import type { V1Probe } from '@kubernetes/client-node';
import { readinessHeader } from '#core/tasks/execution/readiness-header.ts';
import type { DesiredDeployment } from './deployment.ts';
import type { Desired } from './desired.ts';
import { healthRequest } from './runtimes/typescript.ts';

/**
 * A pod is ready once its worker is online, so that a rollout never replaces working pods with broken ones. A startup
 * probe would disable the liveness probe for a worker whose first task blocks it forever.
 */
const readinessProbe: Desired<V1Probe> = {
  httpGet: { ...healthRequest, httpHeaders: [{ name: readinessHeader, value: 'true' }] },
  periodSeconds: 2,
  timeoutSeconds: 60,
  // Work must never make a pod unready: a ReplicaSet removes unready pods first, and these could be the busiest.
  failureThreshold: 2 ** 31 - 1,
};

export function withReadinessProbe({ metadata, spec }: DesiredDeployment): DesiredDeployment {
  const containers = (spec.template.spec?.containers ?? []).map((worker) => ({ ...worker, readinessProbe }));
  return { metadata, spec: { ...spec, template: { ...spec.template, spec: { ...spec.template.spec, containers } } } };
}
