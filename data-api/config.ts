// Reads the configuration of the data API server from environment variables, which the Helm chart sets.
import {
  type Environment,
  parseList,
  parseLogLevel,
  parseName,
  parseNames,
  parsePort,
} from '#io/process/environment.ts';
import { type Config, parseGroups, parseHistoryUrl } from '#operator/config.ts';

/** The settings of the data API, some of which it shares with the operator. */
export interface DataApiConfig extends Pick<
  Config,
  | 'historyUrl'
  | 'namespace'
  | 'podName'
  | 'keySecret'
  | 'watchNamespaces'
  | 'allowedHosts'
  | 'sharedConnections'
  | 'historyCaFile'
  | 'historyUrlFile'
  | 'healthPort'
  | 'logLevel'
> {
  /** The port to which the Kubernetes API server connects. */
  readonly port: number;
  /** The address on which it listens. Undefined for all addresses. */
  readonly host: string | undefined;
  /** The name of its Service, and of the Secret with its certificate. */
  readonly serviceName: string;
  /** The ClusterRole that owns the APIService, so that both are deleted together. */
  readonly ownerName: string;
  /** Interval at which certificates are checked. */
  readonly checkIntervalMs: number;
  readonly certificateLifeMs: number;
}

const dayMs = 86_400_000;

/** Reads the whole configuration. Throws `ConfigError` for the first invalid variable. */
export function parseDataApiConfig(env: Environment): DataApiConfig {
  const serviceName = parseName(env, 'ARPEGGIO_DATA_API_SERVICE', undefined);
  return {
    namespace: parseName(env, 'ARPEGGIO_NAMESPACE', undefined),
    podName: parseName(env, 'ARPEGGIO_POD_NAME', undefined),
    keySecret: parseName(env, 'ARPEGGIO_KEY_SECRET', 'arpeggio-operator-key'),
    watchNamespaces: parseNames(env, 'ARPEGGIO_WATCH_NAMESPACES'),
    allowedHosts: parseList(env['ARPEGGIO_ALLOWED_HOSTS'] ?? '*', ','),
    sharedConnections: parseGroups(env),
    healthPort: parsePort(env, 'ARPEGGIO_HEALTH_PORT', 8081),
    logLevel: parseLogLevel(env, 'ARPEGGIO_LOG_LEVEL'),
    port: parsePort(env, 'ARPEGGIO_DATA_API_PORT', 8443),
    host: undefined,
    serviceName,
    ownerName: serviceName,
    historyUrl: parseHistoryUrl(env),
    historyCaFile: env['ARPEGGIO_HISTORY_CA_FILE'],
    historyUrlFile: env['ARPEGGIO_HISTORY_URL_FILE'],
    checkIntervalMs: 30_000,
    certificateLifeMs: 90 * dayMs,
  };
}
