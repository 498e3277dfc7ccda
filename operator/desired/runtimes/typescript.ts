import { defined } from '#core/base/defined.ts';
import { kibibytesOf } from '#core/resources/child-limits.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import { handBackSeconds, type PodRuntime, restrictedContainer } from '../pod-runtime.ts';
import { buildEnvironment, type EnvironmentInputs } from '../worker-environment.ts';

/** The user in Arpeggio's worker image. Images made FROM it need no other. */
const workerUser = 65_532;
const healthPort = 8080;

/** Pods of Arpeggio's own worker. What stands here is in pods that run: any change replaces them at the next upgrade. */
export function typescriptRuntime(pool: WorkerPool, inputs: EnvironmentInputs): PodRuntime {
  return {
    user: { runAsUser: pool.spec.runAsUser ?? workerUser, runAsGroup: workerUser, fsGroup: workerUser },
    graceSeconds: inputs.drainSeconds + handBackSeconds,
    // A worker whose tasks cannot be loaded ends within seconds. A startup probe would change the released pods.
    minReadySeconds: 10,
    folders: [],
    container: {
      env: buildEnvironment(pool, inputs, limitsOf(pool)),
      ports: [{ name: 'health', containerPort: healthPort }],
      // There is no readiness probe: a ReplicaSet removes unready pods first, and these could be the busiest. The
      // liveness probe allows five minutes, since one task that blocks everything else must not look like a dead worker.
      livenessProbe: {
        httpGet: { path: '/healthz', port: healthPort },
        periodSeconds: 30,
        timeoutSeconds: 5,
        failureThreshold: 10,
      },
      securityContext: { ...restrictedContainer, readOnlyRootFilesystem: true },
    },
  };
}

/** Variables that are there only if the pool sets them, so that other pods stay as they are. */
function limitsOf({ spec }: WorkerPool): Readonly<Record<string, string>> {
  const { maxTasksPerChild: tasks, maxMemoryPerChild: memory } = spec;
  const limits = {
    ARPEGGIO_MAX_TASKS_PER_CHILD: tasks,
    ARPEGGIO_MAX_KIB_PER_CHILD: memory === undefined ? undefined : kibibytesOf(memory),
  };
  return Object.fromEntries(Object.entries(defined(limits)).map(([name, value]) => [name, String(value)]));
}
