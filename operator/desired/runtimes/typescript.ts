// Builds the parts of a worker pod that are specific to Arpeggio's TypeScript worker: its user, environment and
// liveness probe.
import { defined } from '#core/base/defined.ts';
import { kibibytesOf } from '#core/resources/worker-pool/child-limits.ts';
import { healthPort } from '#core/resources/worker-pool/pod-ports-and-probe.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { requeueGraceSeconds, type PodRuntime, restrictedContainer } from '../pod-runtime.ts';
import { buildEnvironment, type EnvironmentInputs } from '../worker-environment.ts';

/** The user in Arpeggio's worker image. Images built FROM it need no other. */
const workerUser = 65_532;

/** The HTTP request of the kubelet's probes. */
export const healthRequest = { path: '/healthz', port: healthPort.containerPort } as const;

/** The runtime settings for the TypeScript worker. */
export function typescriptRuntime(
  pool: WorkerPool,
  inputs: EnvironmentInputs,
  synchronousQueues?: readonly string[],
): PodRuntime {
  return {
    user: { runAsUser: pool.spec.runAsUser ?? workerUser, runAsGroup: workerUser, fsGroup: workerUser },
    graceSeconds: inputs.drainSeconds + requeueGraceSeconds,
    // A rollout must not count a pod whose worker exits within seconds of its start.
    minReadySeconds: 10,
    folders: [],
    container: {
      env: buildEnvironment(pool, inputs, optionalVariables(pool, synchronousQueues)),
      ports: [healthPort],
      // The probe allows five minutes, since one task that blocks everything else must not look like a dead worker.
      livenessProbe: {
        httpGet: healthRequest,
        periodSeconds: 30,
        timeoutSeconds: 5,
        failureThreshold: 10,
      },
      securityContext: { ...restrictedContainer, readOnlyRootFilesystem: true },
    },
  };
}

/** These variables are set only if the pool or its queues configure them, so that the pods of other pools do not change. */
function optionalVariables(
  { spec }: WorkerPool,
  synchronousQueues?: readonly string[],
): Readonly<Record<string, string>> {
  const { maxTasksPerChild: tasks, maxMemoryPerChild: memory } = spec;
  const variables = {
    ARPEGGIO_SYNCHRONOUS_QUEUES: synchronousQueues?.join(','),
    ARPEGGIO_OWN_PROCESS: spec.ownProcess === true ? true : undefined,
    ARPEGGIO_MAX_TASKS_PER_CHILD: tasks,
    ARPEGGIO_MAX_KIB_PER_CHILD: memory === undefined ? undefined : kibibytesOf(memory),
  };
  return Object.fromEntries(Object.entries(defined(variables)).map(([name, value]) => [name, String(value)]));
}
