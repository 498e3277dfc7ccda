// Parses and validates the environment variables that configure Arpeggio's programs: object names, lists, booleans,
// ports and log levels.

export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

/** A variable of the environment has an invalid value. The message names the variable. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

export type Environment = Readonly<Record<string, string | undefined>>;

const objectName = /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/;

export function parseName(env: Environment, name: string, fallback: string | undefined): string {
  const value = env[name] ?? fallback;
  if (value === undefined) throw new ConfigError(`${name} is not set; the Helm chart sets it`);
  if (!objectName.test(value))
    throw new ConfigError(`${name} is "${value}", which is not a valid Kubernetes object name`);
  return value;
}

export function parseNames(env: Environment, name: string): readonly string[] {
  const names = parseList(env[name] ?? '', ',');
  const wrong = names.find((each) => !objectName.test(each));
  if (wrong !== undefined) throw new ConfigError(`${name} contains "${wrong}", which is not a valid namespace name`);
  return names;
}

export function parseList(text: string, separator: string): readonly string[] {
  return text
    .split(separator)
    .map((each) => each.trim())
    .filter((each) => each !== '');
}

export function parseBoolean(env: Environment, name: string, fallback: boolean): boolean {
  const value = env[name];
  if (value === undefined) return fallback;
  if (value === 'true' || value === 'false') return value === 'true';
  throw new ConfigError(`${name} is "${value}"; it must be true or false`);
}

export function parsePort(env: Environment, name: string, fallback: number): number {
  const value = Number(env[name] ?? fallback);
  if (Number.isInteger(value) && value >= 0 && value <= 65_535) return value;
  throw new ConfigError(`${name} is "${String(env[name])}"; it must be a port number, or 0 for any free port`);
}

export function parseLogLevel(env: Environment, name: string): LogLevel {
  const value = env[name] ?? 'info';
  if (value === 'debug' || value === 'info' || value === 'warn' || value === 'error') return value;
  throw new ConfigError(`${name} is "${value}"; it must be debug, info, warn or error`);
}
