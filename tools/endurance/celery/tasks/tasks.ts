// The tasks of the Celery endurance test for TypeScript workers; `tasks.py` has the same in Python. Each sleeps for a
// given time, and appends to the journal file when it begins and ends.
import { appendFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { current, task } from 'arpeggio';

interface TaskKwargs {
  readonly key: string;
  readonly hold?: number;
}

const { ENDURANCE_JOURNAL = '', ENDURANCE_START = '-' } = process.env;

function appendToJournal(what: string, key: string): void {
  appendFileSync(ENDURANCE_JOURNAL, `${what} ${key} ${ENDURANCE_START} ${Date.now()}\n`);
}

async function run(args: readonly unknown[], { key, hold = 0 }: TaskKwargs): Promise<string> {
  const fullKey = key.endsWith('/') ? `${key}${String(args.at(-1))}` : key;
  appendToJournal('began', fullKey);
  await sleep(hold);
  appendToJournal('ended', fullKey);
  return fullKey;
}

export function work(...args: readonly unknown[]): Promise<string> {
  return run(args.slice(0, -1), args.at(-1) as TaskKwargs);
}

export async function gather(keys: readonly unknown[], kwargs: TaskKwargs): Promise<number> {
  await run([], kwargs);
  return new Set(keys.map(String)).size;
}

export const insist = task({ name: 'insist', maxRetries: 10 }, async (...args: readonly unknown[]) => {
  const { retryAfterMs, ...named } = args.at(-1) as TaskKwargs & { readonly retryAfterMs: readonly number[] };
  const { request, retry } = current();
  await run([], request.retries === 0 ? named : { ...named, key: `${named.key}~${String(request.retries)}` });
  const afterMs = retryAfterMs[request.retries];
  if (afterMs !== undefined) retry({ countdown: afterMs / 1_000 });
  return named.key;
});
