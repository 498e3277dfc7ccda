// Formats an entry that a task logged as a line of plain text, for the log that is stored with its attempt.
import { stringifyJson } from '#core/base/json-text.ts';
import type { LogLevel } from '../tasks/calls/call.ts';

const levels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'];
const minLevel = levels.indexOf(process.env['ARPEGGIO_LOG_LEVEL']?.toLowerCase() ?? 'info');

/** Returns '' below the worker's log level: what the pod does not log is not stored either. */
export function formatLogLine(level: LogLevel, message: unknown, fields: object | null): string {
  if (levels.indexOf(level) < minLevel) return '';
  let line = `${new Date().toISOString()} ${level} ${typeof message === 'string' ? message : textOf(message)}`;
  // As in the log of the pod, an error shows its stack only in the field `err`.
  for (const [key, value] of Object.entries(fields ?? {}))
    line += ` ${key}=${(key === 'err' && value instanceof Error ? value.stack : undefined) ?? textOf(value)}`;
  return `${line}\n`;
}

function textOf(value: unknown): string {
  if (value === undefined) return String(value);
  try {
    return stringifyJson(value);
  } catch {
    return '(not JSON)';
  }
}
