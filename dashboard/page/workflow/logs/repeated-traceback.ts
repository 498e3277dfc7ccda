// Removes a task's traceback from its log when the page already shows it. The worker logs it with all its own frames,
// which would fill the screen a second time.
import { startsLogRecord } from '#core/celery/log-messages.ts';

const replacement = '(See the section Traceback.)';

/** Tracebacks of other errors stay, such as those that the task caught and logged. */
export function withoutRepeatedTraceback(log: string, shown: string | undefined): string {
  if (shown === undefined) return log;
  const errorLine = shown.trimEnd().split('\n').at(-1);
  const records: string[][] = [];
  for (const line of log.split('\n')) {
    const last = records.at(-1);
    if (last === undefined || startsLogRecord(line)) records.push([line]);
    else last.push(line);
  }
  return records
    .flatMap((lines) => {
      const start = lines.findIndex((line) => line.endsWith('Traceback (most recent call last):'));
      const end = lines.findLastIndex((line) => line === errorLine);
      const isRepeated = /\] raised (un)?expected/.test(lines[0] ?? '') && start > 0 && end > start;
      return isRepeated ? lines.toSpliced(start, end - start + 1, replacement) : lines;
    })
    .join('\n');
}
