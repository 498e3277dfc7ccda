// Reads the configuration of the dashboard's server from environment variables.
import {
  type Environment,
  type LogLevel,
  parseLogLevel,
  parseName,
  parseNames,
  parsePort,
} from '#io/process/environment.ts';

export interface DashboardConfig {
  readonly podName: string;
  /** Empty means all namespaces. */
  readonly watchNamespaces: readonly string[];
  readonly port: number;
  /** The address to listen on. Undefined for all interfaces. */
  readonly host: string | undefined;
  readonly healthPort: number;
  readonly logLevel: LogLevel;
  /** Shown to signed-in users. */
  readonly version: string;
}

/** Throws `ConfigError` for the first invalid variable. */
export function parseDashboardConfig(env: Environment): DashboardConfig {
  return {
    podName: parseName(env, 'ARPEGGIO_POD_NAME', undefined),
    watchNamespaces: parseNames(env, 'ARPEGGIO_WATCH_NAMESPACES'),
    port: parsePort(env, 'ARPEGGIO_DASHBOARD_PORT', 8080),
    host: undefined,
    healthPort: parsePort(env, 'ARPEGGIO_HEALTH_PORT', 8081),
    logLevel: parseLogLevel(env, 'ARPEGGIO_LOG_LEVEL'),
    version: env['ARPEGGIO_VERSION'] ?? '',
  };
}
