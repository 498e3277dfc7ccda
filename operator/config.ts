// Parses and validates the operator's configuration from the `ARPEGGIO_*` environment variables that the Helm chart
// sets.
import { attemptRetention } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import { defined } from '#core/base/defined.ts';
import { validateIdentityLocation } from '#core/connection/identity-locations.ts';
import { identitySourceOf, type IdentitySource } from '#core/connection/pod-identity.ts';
import { traceRatioOf } from '#core/reports/telemetry/trace.ts';
import { defaultPayloadLimits, type PayloadLimits } from '#core/base/payload-limits.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { defaultCacheLimits, type CacheLimits } from '#core/tasks/cache/cache-entry.ts';
import { limitedDuration } from '#core/resources/scalar-schemas.ts';
import {
  ConfigError,
  type Environment,
  type LogLevel,
  parseBoolean,
  parseList,
  parseLogLevel,
  parseName,
  parseNames,
  parsePort,
} from '#io/process/environment.ts';

/** The operator's settings. Only `parseConfig` reads them from the environment. */
export interface Config {
  /** The namespace of the operator and of its Lease. */
  readonly namespace: string;
  readonly podName: string;
  readonly leaseName: string;
  /** The Secret in that namespace with the key for the digests of connection Secrets. Default: none. */
  readonly keySecret?: string;
  /**
   * Whether the operator replicas partition the namespaces among themselves. If false, one replica leads in all
   * namespaces. Default: true.
   */
  readonly partitionsNamespaces?: boolean;
  /** Namespaces that get an operator of their own. Default: none. */
  readonly busyNamespaces?: readonly string[];
  /** The namespaces to watch. Empty means all. */
  readonly watchNamespaces: readonly string[];
  /** Patterns of hosts that connection Secrets may name. */
  readonly allowedHosts: readonly string[];
  /** Where this pod gets credentials for object stores whose connection has no account. */
  readonly identity?: IdentitySource | undefined;
  /** The object store locations for which the operator may use `identity` (see `isAllowedIdentityLocation`). Default: none. */
  readonly identityPlaces?: readonly string[];
  /** Groups of namespaces that may share a database and prefix. */
  readonly sharedConnections: readonly (readonly string[])[];
  /** Whether small final results may be shown in the status of Workflows. */
  readonly showResults: boolean;
  /** The maximum size of a result, and of a list of results, for Workflows in all namespaces. */
  readonly payloadLimits: PayloadLimits;
  /** Size limits of each namespace's result cache. Default: `defaultCacheLimits`. */
  readonly cacheBounds?: CacheLimits;
  /** The memory that the operator's container may use. */
  readonly memoryBytes: number;
  /** The `ttlAfterFinished` of new Workflows that have none. Absent: they stay. */
  readonly defaultTtl?: string;
  /** The image for worker pools that name none. */
  readonly workerImage: string;
  /** Annotations that WorkerPools may set on their pods: exact names, or prefixes followed by `*`. */
  readonly allowedPodAnnotations: readonly string[];
  /** Labels that WorkerPools may set on their pods, in the format of `allowedPodAnnotations`. Default: none. */
  readonly allowedPodLabels?: readonly string[];
  /** Namespaces in which a pool with `workloadRef` keeps root and `hostPath` volumes. Default: none. */
  readonly rootAndHostPathNamespaces?: readonly string[];
  /** Whether no pod of a pool may be root, whatever else allows it. Default: no. */
  readonly forbidsRoot?: boolean;
  /** Whether admission checks that the author of a pool may update the Deployment of its `workloadRef`. Default: no. */
  readonly checksPoolAuthors?: boolean;
  /** Whether pods leave their user unset because the namespace assigns one, as on OpenShift. */
  readonly namespaceChoosesUser: boolean;
  /** How many ended runs of each namespace the history retains, for how long, and whether without their values. */
  readonly history: { readonly maxRuns: number; readonly maxAgeMs: number; readonly omitsValues?: true };
  /** How long Redis keeps records of finished work at most. Absent: each has its own lifetime. */
  readonly recordsMaxAgeMs?: number;
  /** URL of the PostgreSQL database that also stores all ended runs. Undefined if there is none. */
  readonly historyUrl: string | undefined;
  /** Path of the database's CA certificate, if its Secret has one. The file need not exist. */
  readonly historyCaFile?: string | undefined;
  /** Path of a file with the database's current URL. The file need not exist. */
  readonly historyUrlFile?: string | undefined;
  readonly healthPort: number;
  /** The `host:port` at which workers reach that port. If absent, they never ask the operator. */
  readonly operatorAddress?: string;
  /** The port on which Prometheus scrapes metrics. If absent, no metrics are collected. */
  readonly metricsPort?: number;
  /** Maximum number of distinct task names in the metrics of each namespace. If absent, the default applies. */
  readonly metricsTaskNames?: number;
  /** The fraction of traces that is sent to the collector. Absent if there is no collector. */
  readonly traceRatio?: number;
  /** Whether the span of a run is named after its schedule or template instead of its Workflow. Default: false. */
  readonly hasStableSpanNames?: boolean;
  readonly logLevel: LogLevel;
}

/** Reads the whole configuration. Throws `ConfigError` for the first invalid variable. */
export function parseConfig(env: Environment): Config {
  return {
    namespace: parseName(env, 'ARPEGGIO_NAMESPACE', undefined),
    podName: parseName(env, 'ARPEGGIO_POD_NAME', undefined),
    leaseName: parseName(env, 'ARPEGGIO_LEASE_NAME', 'arpeggio-operator'),
    ...(env['ARPEGGIO_KEY_SECRET'] === undefined
      ? {}
      : { keySecret: parseName(env, 'ARPEGGIO_KEY_SECRET', undefined) }),
    partitionsNamespaces: parseBoolean(env, 'ARPEGGIO_DIVIDE_WORK', true),
    busyNamespaces: parseNames(env, 'ARPEGGIO_BUSY_NAMESPACES'),
    watchNamespaces: parseNames(env, 'ARPEGGIO_WATCH_NAMESPACES'),
    allowedHosts: parseList(env['ARPEGGIO_ALLOWED_HOSTS'] ?? '*', ','),
    ...parseIdentity(env),
    sharedConnections: parseGroups(env),
    showResults: parseBoolean(env, 'ARPEGGIO_SHOW_RESULTS', true),
    payloadLimits: parsePayloadLimits(env),
    cacheBounds: parseCacheBounds(env),
    memoryBytes: parseMemory(env, 'ARPEGGIO_MEMORY_BYTES'),
    workerImage: parseImage(env, 'ARPEGGIO_WORKER_IMAGE'),
    allowedPodAnnotations: parseList(env['ARPEGGIO_ALLOWED_POD_ANNOTATIONS'] ?? '', ','),
    allowedPodLabels: parseList(env['ARPEGGIO_ALLOWED_POD_LABELS'] ?? '', ','),
    rootAndHostPathNamespaces: parseNames(env, 'ARPEGGIO_ROOT_AND_HOST_PATH_NAMESPACES'),
    forbidsRoot: parseBoolean(env, 'ARPEGGIO_FORBID_ROOT', false),
    checksPoolAuthors: parseBoolean(env, 'ARPEGGIO_CHECKS_POOL_AUTHORS', false),
    namespaceChoosesUser: parseBoolean(env, 'ARPEGGIO_NAMESPACE_CHOOSES_USER', false),
    history: parseHistory(env),
    ...defined({ recordsMaxAgeMs: parseAge(env, 'ARPEGGIO_RECORDS_MAX_AGE'), defaultTtl: parseDefaultTtl(env) }),
    historyUrl: parseHistoryUrl(env),
    historyCaFile: env['ARPEGGIO_HISTORY_CA_FILE'],
    historyUrlFile: env['ARPEGGIO_HISTORY_URL_FILE'],
    healthPort: parsePort(env, 'ARPEGGIO_HEALTH_PORT', 8081),
    ...(env['ARPEGGIO_METRICS_PORT'] === undefined ? {} : { metricsPort: parsePort(env, 'ARPEGGIO_METRICS_PORT', 0) }),
    ...defined({ operatorAddress: env['ARPEGGIO_OPERATOR_ADDRESS'] }),
    ...defined({ traceRatio: traceRatioOf(env), metricsTaskNames: parseTaskNames(env) }),
    ...(parseBoolean(env, 'ARPEGGIO_STABLE_SPAN_NAMES', false) ? { hasStableSpanNames: true } : {}),
    logLevel: parseLogLevel(env, 'ARPEGGIO_LOG_LEVEL'),
  };
}

function parseIdentity(env: Environment): Pick<Config, 'identity' | 'identityPlaces'> {
  const name = 'ARPEGGIO_IDENTITY_PLACES';
  const identityPlaces = parseList(env[name] ?? '', ',');
  for (const location of identityPlaces) {
    const problem = validateIdentityLocation(location);
    if (problem !== undefined) throw new ConfigError(`${name} contains "${location}", which ${problem}`);
  }
  return identityPlaces.length === 0 ? {} : { identity: identitySourceOf(env), identityPlaces };
}

function parseTaskNames(env: Environment): number | undefined {
  const name = 'ARPEGGIO_METRICS_TASK_NAMES';
  const text = env[name];
  if (text === undefined) return undefined;
  if (/^\d+$/.test(text) && Number(text) <= attemptRetention.names) return Number(text);
  throw new ConfigError(`${name} is "${text}"; it must be a whole number from 0 to ${attemptRetention.names}`);
}

function parseCacheBounds(env: Environment): CacheLimits {
  const parseLimit = (name: string, fallback: number): number => {
    const text = env[name] ?? String(fallback);
    if (/^\d{1,15}$/.test(text)) return Number(text);
    throw new ConfigError(`${name} is "${text}"; it must be a whole number, 0 or more`);
  };
  return {
    maxEntries: parseLimit('ARPEGGIO_CACHE_MAX_ENTRIES', defaultCacheLimits.maxEntries),
    maxBytes: parseLimit('ARPEGGIO_CACHE_MAX_BYTES', defaultCacheLimits.maxBytes),
    maxLargeBytes: parseLimit('ARPEGGIO_CACHE_MAX_LARGE_BYTES', defaultCacheLimits.maxLargeBytes),
  };
}

function parseHistory(env: Environment): Config['history'] {
  const runs = 'ARPEGGIO_HISTORY_MAX_RUNS';
  const maxRuns = Number(env[runs] ?? 2_000);
  if (!Number.isInteger(maxRuns) || maxRuns < 0 || maxRuns > 50_000)
    throw new ConfigError(`${runs} is "${String(env[runs])}"; it must be a whole number from 0 to 50000`);
  const maxAgeMs = parseAge(env, 'ARPEGGIO_HISTORY_MAX_AGE') ?? 30 * 86_400_000;
  return { maxRuns, maxAgeMs, ...(!parseBoolean(env, 'ARPEGGIO_HISTORY_KEEP_VALUES', true) && { omitsValues: true }) };
}

function parseDefaultTtl(env: Environment): string | undefined {
  const name = 'ARPEGGIO_DEFAULT_TTL_AFTER_FINISHED';
  const text = env[name];
  if (text === undefined || limitedDuration().safeParse(text).success) return text;
  throw new ConfigError(`${name} is "${text}"; it must be a duration such as 24h or 7d, and at most a year`);
}

function parseAge(env: Environment, name: string): number | undefined {
  const text = env[name];
  if (text === undefined) return undefined;
  const ageMs = parseDurationMs(text) ?? 0;
  if (ageMs >= 60_000) return ageMs;
  throw new ConfigError(`${name} is "${text}"; it must be a duration such as 30d or 12h, and at least 1m`);
}

/**
 * Reads the URL of the history database without validating it. `PostgresHistory` reports an invalid URL, and the
 * operator keeps working without the database.
 */
export function parseHistoryUrl(env: Environment): string | undefined {
  const url = (env['ARPEGGIO_HISTORY_POSTGRES'] ?? '').trim();
  // A Secret is configured, but it may be missing or have no URL.
  const isConfigured = (env['ARPEGGIO_HISTORY_SECRET'] ?? '') !== '';
  return url === '' && !isConfigured ? undefined : url;
}

function parseImage(env: Environment, name: string): string {
  const value = env[name] ?? '';
  if (/^\S+$/.test(value)) return value;
  throw new ConfigError(
    value === '' ? `${name} is not set; the Helm chart sets it` : `${name} must not contain white space`,
  );
}

export function parseGroups(env: Environment): readonly (readonly string[])[] {
  const name = 'ARPEGGIO_SHARED_CONNECTIONS';
  return parseList(env[name] ?? '', ';').map((group) => {
    const namespaces = parseNames({ [name]: group }, name);
    if (namespaces.length > 1) return namespaces;
    throw new ConfigError(
      `${name} contains the group "${group}"; each group must name two or more namespaces, as in a,b;c,d`,
    );
  });
}

const kib = 1024;
const mib = 1024 * kib;
const gib = 1024 * mib;

function parsePayloadLimits(env: Environment): PayloadLimits {
  const { resultBytes, listBytes } = defaultPayloadLimits;
  const result = parseBytes(env, 'ARPEGGIO_MAX_RESULT_BYTES', { fallback: resultBytes, maxMib: 64 });
  const list = parseBytes(env, 'ARPEGGIO_MAX_LIST_BYTES', { fallback: listBytes, maxMib: 256 });
  if (list >= result) return { resultBytes: result, listBytes: list };
  const minimum = `ARPEGGIO_MAX_RESULT_BYTES, ${result}`;
  throw new ConfigError(
    `ARPEGGIO_MAX_LIST_BYTES is ${list}, but a list must be able to hold at least one result: set it to ` +
      `${minimum}, or more`,
  );
}

/**
 * The memory limit in bytes. If the container has none, the kubelet passes the memory of the node, so this is capped at
 * 4 GiB: a Node process uses no more.
 */
function parseMemory(env: Environment, name: string): number {
  const text = env[name] ?? String(gib);
  if (!/^\d+$/.test(text)) throw new ConfigError(`${name} is "${text}"; it must be a whole number of bytes`);
  return Math.min(Math.max(Number(text), 128 * mib), 4 * gib);
}

function parseBytes(
  env: Environment,
  name: string,
  { fallback, maxMib }: { readonly fallback: number; readonly maxMib: number },
): number {
  const text = env[name] ?? String(fallback);
  const bytes = /^\d+$/.test(text) ? Number(text) : NaN;
  if (bytes >= kib && bytes <= maxMib * mib) return bytes;
  const range = `${kib} (1 KiB) to ${maxMib * mib} (${maxMib} MiB)`;
  throw new ConfigError(`${name} is "${text}"; it must be a whole number of bytes, ${range}`);
}
