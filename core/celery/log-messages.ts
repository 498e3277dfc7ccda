// Recognizes the first line of a record in a worker's log, so that multi-line records can be kept together.

/** Celery's own format begins with `[time`, a JSON log with `{`, and most other formats with a date or a level. */
const recordStart = /^(\[\d|\{"|\d{4}-\d\d-\d\d[ T]|\[?(DEBUG|INFO|WARNING|ERROR|CRITICAL)\b|Task \S+\[)/;

/** Whether a line starts a new record. Other lines continue the previous one, as those of a traceback do. */
export function startsLogRecord(line: string): boolean {
  return recordStart.test(line);
}
