// Formats the log entries of tasks and workers for the terminal.
import { stringifyJson } from '#core/base/json-text.ts';
import { plainLine, plainText } from '#core/base/plain-text.ts';
import type { Terminal } from './terminal.ts';

/** A log entry from a task or its worker. */
export interface LogEntry {
  readonly level: 'debug' | 'info' | 'warn' | 'error';
  readonly message: string;
  /** The task that logged the entry. Absent if the worker logged it. */
  readonly task?: string;
  /** The task's path in the spec. */
  readonly path?: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

/** Formats an entry like `[preprocess chain[1].group[0]] read it rows=12`. */
export function formatLogLine(
  { level, message, task, path, fields }: LogEntry,
  { style }: Pick<Terminal, 'style'>,
): string {
  const origin =
    task === undefined ? 'arpeggio' : path === undefined ? task : `${task} ${path.replace(/^spec\.?/, '')}`;
  const rest = Object.entries(fields).map(([key, value]) => ` ${key}=${fieldText(value)}`);
  const colour = level === 'error' ? 'red' : level === 'warn' ? 'yellow' : undefined;
  const text = `${plainText(message)}${plainLine(rest.join(''))}`;
  return `${style('cyan', `[${plainLine(origin).trimEnd()}]`)} ${colour === undefined ? text : style(colour, text)}`;
}

function fieldText(value: unknown): string {
  if (value instanceof Error) return JSON.stringify(value.message);
  return typeof value === 'string' && /^[\w./:@-]+$/.test(value) ? value : stringifyJson(value);
}
