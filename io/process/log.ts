// The structured logger (pino) of Arpeggio's programs. Errors are redacted, so that task arguments and passwords do not
// reach the log.
import { destination, pino } from 'pino';
import type { Log } from '#core/base/log.ts';
import { plainJson } from '#core/base/plain-text.ts';
import { withoutCredentials } from '#core/connection/credentials.ts';
import type { LogLevel } from './environment.ts';

/** Writes JSON lines to stdout. They contain no characters that control a terminal. */
export function openLog(
  { logLevel, podName }: { readonly logLevel: LogLevel; readonly podName: string },
  out: { write(line: string): unknown } = destination(1),
): Log {
  const options = {
    level: logLevel,
    base: { pod: podName },
    timestamp: pino.stdTimeFunctions.isoTime,
    formatters: { level: (label: string) => ({ level: label }) },
    serializers: { err: describeError },
  };
  return pino(options, { write: (line) => void out.write(plainJson(line)) });
}

/** For a line that `execve` follows, which discards the writes that are still pending. */
export function openSynchronousLog(config: Parameters<typeof openLog>[0]): Log {
  return openLog(config, destination({ dest: 1, sync: true }));
}

interface ErrorFields {
  readonly type: string;
  readonly code?: unknown;
  readonly message: string;
  readonly stack?: string;
  readonly cause?: ErrorFields;
}

/**
 * The fields of an error that say where and why it happened, and nothing else. Client libraries attach the whole
 * command, with arguments and passwords, and the API server quotes the values that it refuses.
 */
export function describeError(error: unknown): ErrorFields {
  if (!(error instanceof Error)) return { type: typeof error, message: 'a value that is not an Error was thrown' };
  const code = (error as { code?: unknown }).code;
  return {
    type: error.name,
    ...(code === undefined ? {} : { code }),
    message: withoutValues(withoutCredentials(error.message)),
    ...(error.stack === undefined ? {} : { stack: framesOf(error.stack) }),
    ...(error.cause instanceof Error ? { cause: describeError(error.cause) } : {}),
  };
}

function withoutValues(message: string): string {
  return message.replace(/(Invalid|Unsupported|Duplicate) value: .*/s, '$1 value: (not shown)').slice(0, 500);
}

function framesOf(stack: string): string {
  return stack
    .split('\n')
    .filter((line) => line.trimStart().startsWith('at '))
    .slice(0, 8)
    .map((line) => line.trim())
    .join(' | ');
}
