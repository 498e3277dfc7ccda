// Reads the configuration of the TypeScript worker from its environment variables and the mounted connection Secret.
import { existsSync, readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { parseConnection, type Connection } from '#core/connection/connection.ts';
import { identitySourceOf, type IdentitySource } from '#core/connection/pod-identity.ts';
import type { ObjectStoreAccount } from '#core/connection/value-address.ts';
import { valueVolumePath } from '#core/connection/value-volume.ts';
import { keepLogsModes, type KeepLogsMode } from '#core/tasks/logs/stored-log.ts';
import type { FatalError } from '#core/resources/worker-pool/ejection.ts';
import { traceRatioOf } from '#core/reports/telemetry/trace.ts';
import type { ThreadLimits } from './runtime/runners/thread-slot.ts';
import { readConnectionFiles } from './mounted-connection.ts';

/**
 * The worker's configuration is missing or invalid. The message names the environment variable and says how to fix it.
 */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

/** The worker's configuration, read from the environment once at the start. */
export interface Config {
  readonly connection: Connection;
  /** Where the Secret is mounted. Undefined outside Kubernetes. */
  readonly connectionFolder: string | undefined;
  /** Where the volume for large values is mounted, if the connection names one. */
  readonly valuesPath: string;
  /**
   * Reads the current credentials for large values from the mounted Secret: a pod may drain for hours after they
   * change.
   */
  readonly valuesAccount: () => ObjectStoreAccount | undefined;
  /** Where this pod gets temporary credentials for a store that has no static ones. */
  readonly identity?: IdentitySource | undefined;
  /** Names of the queues in the broker, which may differ from the names of their TaskQueues. */
  readonly queues: readonly string[];
  /** Those of them with `inFlightRecord: Synchronous`. */
  readonly synchronousQueues: readonly string[];
  readonly concurrency: number;
  readonly pool: string;
  readonly podName: string;
  /** Empty outside Kubernetes. */
  readonly namespace: string;
  /** Identifies the pod, and stays the same when its container restarts. */
  readonly podUid: string;
  /** The `host:port` of the operator's Service. Undefined outside Kubernetes. */
  readonly operatorAddress?: string | undefined;
  readonly drainMs: number;
  readonly tasksPath: string;
  /** Undefined when `ARPEGGIO_TRACK_STARTED` is not set. */
  readonly trackStarted: boolean | undefined;
  readonly logLevel: string;
  readonly keepLogs: KeepLogsMode | undefined;
  /** Undefined if ejection is off. */
  readonly ejection?:
    | { readonly fatalErrors: readonly FatalError[]; readonly pausesForVerdict?: boolean | undefined }
    | undefined;
  /** Whether tasks that do not say otherwise run in processes instead of threads. */
  readonly ownProcess: boolean;
  /** After how much work a task thread is replaced. */
  readonly threadLimits: ThreadLimits;
  /** 0 opens no port. */
  readonly healthPort: number;
  /** The sampling ratio of traces. Undefined when there is no collector. */
  readonly traceRatio: number | undefined;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** Throws `ConfigError`. */
export function parseConfig(env: Environment): Config {
  const podName = env['ARPEGGIO_POD_NAME'] ?? hostname();
  return {
    connection: connectionOf(env),
    connectionFolder: env['ARPEGGIO_CONNECTION_DIR'],
    valuesPath: env['ARPEGGIO_VALUES_PATH'] ?? valueVolumePath,
    valuesAccount: () => readValuesAccount(env['ARPEGGIO_CONNECTION_DIR']),
    identity: identitySourceOf(env),
    queues: queuesOf(env['ARPEGGIO_QUEUES']),
    synchronousQueues: namesIn(env['ARPEGGIO_SYNCHRONOUS_QUEUES']),
    concurrency: integerOf(env, 'ARPEGGIO_CONCURRENCY', { fallback: 1, min: 1, max: 10_000 }),
    pool: env['ARPEGGIO_POOL'] ?? 'worker',
    podName,
    namespace: env['ARPEGGIO_POD_NAMESPACE'] ?? '',
    podUid: (env['ARPEGGIO_POD_UID'] ?? `${podName}-${process.pid}`).replaceAll(/[.:]/g, '-'),
    operatorAddress: env['ARPEGGIO_OPERATOR_ADDRESS'],
    drainMs: integerOf(env, 'ARPEGGIO_DRAIN_SECONDS', { fallback: 3_600, min: 0, max: 2_000_000 }) * 1_000,
    tasksPath: env['ARPEGGIO_TASKS'] ?? '/app/tasks',
    trackStarted: booleanOf(env, 'ARPEGGIO_TRACK_STARTED'),
    logLevel: env['ARPEGGIO_LOG_LEVEL'] ?? 'info',
    keepLogs: keepLogsModeOf(env['ARPEGGIO_KEEP_LOGS']),
    ejection: ejectionOf(env),
    ownProcess: booleanOf(env, 'ARPEGGIO_OWN_PROCESS') ?? false,
    threadLimits: {
      tasks: integerOf(env, 'ARPEGGIO_MAX_TASKS_PER_CHILD', unlimited),
      kibibytes: integerOf(env, 'ARPEGGIO_MAX_KIB_PER_CHILD', unlimited),
    },
    healthPort: integerOf(env, 'ARPEGGIO_HEALTH_PORT', { fallback: 8080, min: 0, max: 65_535 }),
    traceRatio: traceRatioOf(env),
  };
}

/** Outside Kubernetes ejection is off, because nothing may restart the worker. */
function ejectionOf(env: Environment): Config['ejection'] {
  const text = env['ARPEGGIO_EJECTION'] ?? '{}';
  try {
    const settings = JSON.parse(text) as { enabled?: boolean; fatalErrors?: FatalError[]; pausesForVerdict?: boolean };
    const { enabled = true, fatalErrors = [], pausesForVerdict } = settings;
    return enabled && env['ARPEGGIO_POD_NAMESPACE'] !== undefined ? { fatalErrors, pausesForVerdict } : undefined;
  } catch {
    throw new ConfigError(`ARPEGGIO_EJECTION is ${text}; give the spec.ejection of a WorkerPool as JSON`);
  }
}

function keepLogsModeOf(text: string | undefined): KeepLogsMode | undefined {
  const mode = keepLogsModes.find((each) => each === text);
  if (mode === text) return mode;
  throw new ConfigError(`ARPEGGIO_KEEP_LOGS is ${text}; give one of ${keepLogsModes.join(', ')}`);
}

function namesIn(text = ''): readonly string[] {
  return text
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');
}

function queuesOf(text: string | undefined): readonly string[] {
  const queues = namesIn(text);
  if (queues.length === 0)
    throw new ConfigError('ARPEGGIO_QUEUES is empty; give a comma-separated list of the queues to consume from');
  return [...new Set(queues)];
}

/** Reads the connection from the mounted Secret, or from environment variables outside Kubernetes. */
function connectionOf(env: Environment): Connection {
  const folder = env['ARPEGGIO_CONNECTION_DIR'];
  const data = folder === undefined ? connectionVariables(env) : connectionFiles(folder);
  const parsed = parseConnection(data);
  if (parsed.ok) return parsed.value;
  throw new ConfigError(
    `invalid connection settings (${folder ?? 'ARPEGGIO_BROKER_URL, ARPEGGIO_RESULTS_URL'}): ` + parsed.error.message,
  );
}

function connectionVariables(env: Environment): Record<string, string | undefined> {
  const broker = env['ARPEGGIO_BROKER_URL'];
  const ca = env['ARPEGGIO_CA_FILE'];
  return {
    broker,
    results: env['ARPEGGIO_RESULTS_URL'] ?? broker,
    keyPrefix: env['ARPEGGIO_KEY_PREFIX'],
    resultKeyPrefix: env['ARPEGGIO_RESULT_KEY_PREFIX'],
    prioritySeparator: env['ARPEGGIO_PRIORITY_SEPARATOR'],
    prioritySteps: env['ARPEGGIO_PRIORITY_STEPS'],
    masterName: env['ARPEGGIO_MASTER_NAME'],
    resultMasterName: env['ARPEGGIO_RESULT_MASTER_NAME'],
    sentinelUsername: env['ARPEGGIO_SENTINEL_USERNAME'],
    sentinelPassword: env['ARPEGGIO_SENTINEL_PASSWORD'],
    sentinelTls: env['ARPEGGIO_SENTINEL_TLS'],
    values: env['ARPEGGIO_VALUES_URL'],
    valuesAccessKey: env['ARPEGGIO_VALUES_ACCESS_KEY'],
    valuesSecretKey: env['ARPEGGIO_VALUES_SECRET_KEY'],
    ...(ca === undefined ? {} : { 'ca.crt': readFileSync(ca, 'utf8') }),
  };
}

function connectionFiles(folder: string): Record<string, string> {
  const files = readConnectionFiles(folder);
  if (Object.keys(files).length > 0) return files;
  throw new ConfigError(`ARPEGGIO_CONNECTION_DIR: ${folder} contains no files of a connection Secret`);
}

function readValuesAccount(folder: string | undefined): ObjectStoreAccount | undefined {
  const read = (key: string): string => {
    const path = join(folder ?? '', key);
    return folder !== undefined && existsSync(path) ? readFileSync(path, 'utf8').trim() : '';
  };
  const accessKey = read('valuesAccessKey');
  const secretKey = read('valuesSecretKey');
  return accessKey === '' || secretKey === '' ? undefined : { accessKey, secretKey };
}

const unlimited: IntegerLimits = { fallback: Infinity, min: 1, max: Number.MAX_SAFE_INTEGER };

interface IntegerLimits {
  readonly fallback: number;
  readonly min: number;
  readonly max: number;
}

function integerOf(env: Environment, name: string, { fallback, min, max }: IntegerLimits): number {
  const text = env[name];
  if (text === undefined || text === '') return fallback;
  const value = Number(text);
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new ConfigError(`${name} is ${text}; give a whole number from ${min} to ${max}`);
}

function booleanOf(env: Environment, name: string): boolean | undefined {
  const text = env[name];
  if (text === undefined) return undefined;
  if (text === 'true' || text === 'false') return text === 'true';
  throw new ConfigError(`${name} is ${text}; give true or false`);
}
