import { expect, test } from 'vitest';
import { logLimits, type StoredLog, type LogState } from '#core/tasks/logs/stored-log.ts';
import { LogSender } from '#worker/logs/log-sender.ts';

function logOf(id: string, state: LogState, text: string): StoredLog {
  return { id, state, text, task: 't', retries: 0, beganAtMs: 1, savedAtMs: 2, pod: 'p', pool: 'p', isCut: false };
}

test("when a worker's buffer of task logs is full, the logs of running or successful tasks do not evict the log of a failed task", async () => {
  const written: StoredLog[] = [];
  const sender = new LogSender({
    write: (logs) => Promise.resolve(written.push(...logs) > 0),
    after: () => () => undefined,
    log: { warn: () => undefined },
    onDone: () => undefined,
  });
  sender.add(logOf('bad', 'Failed', 'no good'));
  for (let at = 0; at < logLimits.waiting; at += 1) {
    sender.add(logOf(`running-${at}`, 'Unfinished', 'so far'));
    sender.add(logOf(`saved-${at}`, 'Succeeded', ''));
    sender.add(logOf(`good-${at}`, 'Succeeded', 'all of it'));
  }
  await sender.flush();
  expect([written.length, written[0]?.id]).toEqual([logLimits.waiting, 'bad']);
});
