// Sets up the capture of task logs when the worker starts: recovers the journal of a crashed predecessor, opens a new
// one, and hooks stdout and stderr.
import { hash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { formatRedisServer } from '#core/connection/redis-address.ts';
import { systemClock } from '#io/system-clock.ts';
import type { Config } from '../config.ts';
import type { WorkerLog } from '../runtime/worker-ports.ts';
import { AttemptLogs } from './attempt-logs.ts';
import { capturePrints } from './capture-prints.ts';
import { openJournal, readJournal } from './journal.ts';
import type { LogSenderPorts } from './log-sender.ts';

export interface OpenLogs {
  readonly logs: AttemptLogs;
  close(): Promise<void>;
}

/** Returns undefined if the pool keeps no logs. Call it before the first thread starts. `write` may wait for Redis. */
export function openLogs(config: Config, log: WorkerLog, write: LogSenderPorts['write']): OpenLogs | undefined {
  const { keepLogs, podName: pod, pool, podUid, connection } = config;
  if (keepLogs === 'None') return undefined;
  const logs = new AttemptLogs({ ...systemClock, write, log, pod, pool, keepLogs });
  // The folder may be a volume that several pods share.
  const path = join(tmpdir(), `arpeggio-logs-${hash('sha1', `${podUid} ${formatRedisServer(connection.results)}`)}`);
  logs.storeRecovered(readJournal(path));
  try {
    openJournal(path);
  } catch (error) {
    log.warn(
      { error: errorText(error) },
      'the log journal file could not be opened; if this process is killed, the last log lines of its tasks will ' +
        'be lost',
    );
  }
  capturePrints();
  return {
    logs,
    close: async () => {
      await logs.flush();
      try {
        rmSync(path);
      } catch {
        // The file could not be created, or a task has removed it.
      }
    },
  };
}
