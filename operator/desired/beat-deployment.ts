// Builds the desired Deployment for the Celery beat of a WorkerPool, derived from that of its workers.
import { splitDevices } from '#core/celery/pod-rules.ts';
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import { defined } from '#core/base/defined.ts';
import { beatNameOf, labelsOfBeat, selectorOfBeat } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { buildDeployment, type DeploymentInputs, type DesiredDeployment } from './deployment.ts';
import { safeToEvictAnnotation } from './pod-annotations.ts';
import { beatCommand } from './runtimes/celery.ts';

/** The default requests. Beat mostly sleeps, so it does not reserve what a worker needs. */
const defaultRequests = { cpu: '10m', memory: '64Mi' };
/** Beat stops within a second, unless it waits for a server. Killing it loses nothing. */
const graceSeconds = 10;

/**
 * The Deployment has one pod like those of the workers, but without their devices. It lacks their label, so nothing
 * counts it as a worker.
 */
export function buildBeatDeployment(pool: WorkerPool, inputs: DeploymentInputs): DesiredDeployment {
  const { name } = pool.metadata;
  // Beat reads no large values.
  const { metadata, spec } = buildDeployment(
    { ...pool, spec: beatSpecOf(pool), status: {} },
    { ...inputs, valuesClaim: undefined },
  );
  const labels = { ...pool.spec.podLabels, ...labelsOfBeat(name) };
  const containers = (spec.template.spec?.containers ?? []).map((each) => ({
    ...each,
    name: 'beat',
    ...beatCommand(pool.spec, inputs.mountsLauncher === true),
  }));
  return {
    metadata: { ...metadata, name: beatNameOf(name), labels },
    spec: {
      ...spec,
      selector: { matchLabels: selectorOfBeat(name) },
      // The old pod sends until the new one has loaded the schedule, so a broken release does not stop it.
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
      template: {
        metadata: { labels, annotations: { ...spec.template.metadata?.annotations, [safeToEvictAnnotation]: 'true' } },
        spec: { ...spec.template.spec, containers, terminationGracePeriodSeconds: graceSeconds },
      },
    },
  };
}

/**
 * The pool's spec, adapted for beat. It omits everything that leads to nodes with devices, because beat would keep such
 * a node from being scaled down.
 */
function beatSpecOf(pool: WorkerPool): WorkerPoolSpec {
  const { spec } = pool;
  const {
    accelerator: _devices,
    resourceClaims,
    nodeSelector,
    tolerations,
    affinity,
    runtimeClassName,
    ...others
  } = spec;
  // The probes and the ports are meant for a worker. Its liveness probe would kill the beat repeatedly.
  const {
    topologySpreadConstraints: _spread,
    livenessProbe: _probe,
    readinessProbe: _readiness,
    ports: _ports,
    ...common
  } = others;
  const { scheduler: _scheduler, ...own } = spec.celery?.beat ?? {};
  const limits = spec.resources?.limits ?? {};
  const hasDevices =
    (acceleratorOf(pool) ?? resourceClaims ?? Object.keys(limits).find(isExtendedResource)) !== undefined;
  const { nodeAffinity } = affinity ?? {};
  const placement = { nodeSelector, tolerations, runtimeClassName, affinity: nodeAffinity && { nodeAffinity } };
  return {
    ...common,
    ...defined({ sidecars: withoutGpus(spec.sidecars) }),
    ...(hasDevices ? {} : defined(placement)),
    resources: { requests: defaultRequests, limits: defined({ cpu: limits['cpu'], memory: limits['memory'] }) },
    ...own,
  };
}

function withoutGpus(sidecars: WorkerPoolSpec['sidecars']): WorkerPoolSpec['sidecars'] {
  return sidecars?.filter(({ resources }) => splitDevices(resources).accelerator === undefined);
}

function isExtendedResource(resource: string): boolean {
  return resource.includes('/');
}
