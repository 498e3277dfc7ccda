// Helpers for the log panel: they pick the container log that mentions a task, and format a worker's JSON log lines for
// display.

/**
 * Returns the pod's current log, or the previous container's log if only that mentions the task, as when the task
 * killed its worker. `read` rejects if the requested log does not exist.
 */
export async function readLogContainingTask(
  read: (isPrevious: boolean) => Promise<string>,
  taskId: string,
): Promise<string> {
  const log = await read(false);
  if (log.includes(taskId)) return log;
  const before = await read(true).catch(() => '');
  return before.includes(taskId) ? before : log;
}

/** The names of pino's numeric levels. */
const levels: Readonly<Record<string, string>> = {
  10: 'trace',
  20: 'debug',
  30: 'info',
  40: 'warn',
  50: 'error',
  60: 'fatal',
};
const hiddenFields: ReadonlySet<string> = new Set(['level', 'time', 'msg', 'pid', 'hostname', 'taskId', 'task', 'key']);

/** Formats a JSON line from an Arpeggio worker as plain text. Other lines are returned unchanged. */
export function formatLogLine(line: string): string {
  if (!line.startsWith('{')) return line;
  try {
    const entry = JSON.parse(line) as Readonly<Record<string, unknown>>;
    const { level, time, msg } = entry;
    if (typeof msg !== 'string') return line;
    const fields = Object.entries(entry)
      .filter(([key]) => !hiddenFields.has(key))
      .map(([key, value]) => `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`);
    return [formatTimeOfDay(time), levels[String(level)] ?? String(level), msg, ...fields].join('  ');
  } catch {
    return line;
  }
}

function formatTimeOfDay(time: unknown): string {
  const date = new Date(typeof time === 'number' || typeof time === 'string' ? time : Number.NaN);
  return Number.isNaN(date.getTime()) ? '' : date.toISOString().slice(11, 23);
}
