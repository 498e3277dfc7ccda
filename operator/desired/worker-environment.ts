// Builds the environment variables of a worker container, for both Celery and TypeScript pools.
import type { V1EnvVar } from '@kubernetes/client-node';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Desired } from './desired.ts';
import { connectionFolder } from './connection-volume.ts';

export interface EnvironmentInputs {
  readonly queueNames: readonly string[];
  readonly drainSeconds: number;
  readonly operatorAddress?: string | undefined;
}

/**
 * The prefix of the operator's own variables. A user's variable with this prefix is left out, because it could
 * contradict them.
 */
const reservedPrefix = 'ARPEGGIO_';

/**
 * Returns the operator's variables, then those of the pool's spec. `runtimeVariables` are specific to one runtime, and
 * the pool's spec may override them.
 */
export function buildEnvironment(
  pool: WorkerPool,
  { queueNames, drainSeconds, operatorAddress }: EnvironmentInputs,
  runtimeVariables: Readonly<Record<string, string>> = {},
): readonly Desired<V1EnvVar>[] {
  const { metadata, spec } = pool;
  const ejection = spec.undoFailingRelease === true ? { ...spec.ejection, pausesForVerdict: true } : spec.ejection;
  const operatorVariables: Readonly<Record<string, string>> = {
    ARPEGGIO_QUEUES: queueNames.join(','),
    ARPEGGIO_CONCURRENCY: String(spec.concurrency),
    ARPEGGIO_POOL: metadata.name,
    ARPEGGIO_DRAIN_SECONDS: String(drainSeconds),
    ARPEGGIO_CONNECTION_DIR: connectionFolder,
    ...(operatorAddress === undefined ? {} : { ARPEGGIO_OPERATOR_ADDRESS: operatorAddress }),
    // Only if it is set, so that an upgrade replaces no pods.
    ...(spec.keepLogs === undefined ? {} : { ARPEGGIO_KEEP_LOGS: spec.keepLogs }),
    // The kubelet would expand `$(NAME)` in a message.
    ...(ejection && { ARPEGGIO_EJECTION: JSON.stringify(ejection).replaceAll('$', String.raw`\u0024`) }),
  };
  const fromPod = {
    ARPEGGIO_POD_NAME: 'metadata.name',
    ARPEGGIO_POD_UID: 'metadata.uid',
    ARPEGGIO_POD_NAMESPACE: 'metadata.namespace',
  };
  const userVariables = (spec.env ?? []).filter(({ name }) => !name.startsWith(reservedPrefix));
  const named = new Set(userVariables.map(({ name }) => name));
  const others = Object.entries(runtimeVariables).filter(([name]) => !named.has(name));
  return [
    ...[...Object.entries(operatorVariables), ...others].map(([name, value]) => ({ name, value })),
    ...Object.entries(fromPod).map(([name, fieldPath]) => ({ name, valueFrom: { fieldRef: { fieldPath } } })),
    ...userVariables.map((variable) => ({ ...variable })),
  ];
}
