import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runPython, startCeleryWorker, type CeleryWorker } from '../../support/celery/celery.ts';
import { WorkerHarness, type StoredMeta } from '../../support/processes/worker-harness.ts';

const workers = ['celery', 'typescript'] as const;

/** One call by a client that does not know the task, and what a worker makes of it. */
interface Row {
  readonly says: string;
  readonly task: string;
  readonly args?: readonly unknown[];
  /** Options of `send_task`. */
  readonly sent?: Readonly<Record<string, unknown>>;
  /**
   * The state at the end, then the class of the error if there is one, and its seconds if it is a hard time limit.
   * Undefined if nothing is stored.
   */
  readonly end: readonly [status: string, type?: string, seconds?: number] | undefined;
  /** Set where the two differ. */
  readonly only?: (typeof workers)[number];
  /** The least number of seconds between one run and the next. */
  readonly gaps?: readonly number[];
}

const rows: readonly Row[] = [
  // They come first, when the workers have nothing else to do.
  ...[1, 2, 3, 4, 5].map((nth) => ({
    says: `rate_limit lets task ${nth} begin at last`,
    task: 'limited',
    end: ['SUCCESS'] as const,
  })),
  { says: 'without autoretry_for an error is final', task: 'plain', end: ['FAILURE', 'ValueError'] },
  {
    says: 'autoretry_for retries max_retries times, and then the task fails with its own error',
    task: 'auto',
    end: ['FAILURE', 'ValueError'],
    gaps: [0, 0],
  },
  {
    says: 'a subclass counts as the class that autoretry_for names',
    task: 'auto',
    args: ['Refused', 2],
    end: ['SUCCESS'],
    gaps: [0, 0],
  },
  { says: 'errors outside autoretry_for are final', task: 'auto', args: ['KeyError'], end: ['FAILURE', 'KeyError'] },
  { says: 'dont_autoretry_for overrides autoretry_for', task: 'all', args: ['KeyError'], end: ['FAILURE', 'KeyError'] },
  { says: 'Ignore is no error', task: 'all', args: ['Ignore'], end: undefined },
  {
    says: 'Reject is an error like any other',
    only: 'celery',
    task: 'all',
    args: ['Reject'],
    end: ['FAILURE', 'Reject'],
    gaps: [0],
  },
  { says: 'Reject is final', only: 'typescript', task: 'all', args: ['Reject'], end: ['FAILURE', 'Reject'] },
  {
    says: 'max_retries None retries without limit',
    task: 'endless',
    args: ['ValueError', 5],
    end: ['SUCCESS'],
    gaps: [0, 0, 0, 0, 0],
  },
  {
    says: 'default_retry_delay is waited for without retry_backoff',
    task: 'delayed',
    args: ['ValueError', 1],
    end: ['SUCCESS'],
    gaps: [2],
  },
  {
    says: 'retry_backoff waits 1, 2, 4, … seconds, and retry_backoff_max at most',
    task: 'backoff',
    end: ['FAILURE', 'ValueError'],
    gaps: [1, 2, 2],
  },
  {
    says: 'retry_jitter waits a random part of the backoff',
    task: 'jitter',
    end: ['FAILURE', 'ValueError'],
    gaps: [0, 0],
  },
  { says: 'time_limit ends the task', task: 'hard', end: ['FAILURE', 'TimeLimitExceeded', 1] },
  {
    says: 'the time limit of the message wins',
    task: 'hard',
    sent: { time_limit: 2 },
    end: ['FAILURE', 'TimeLimitExceeded', 2],
  },
  { says: 'soft_time_limit is raised in the task', task: 'soft', end: ['FAILURE', 'SoftTimeLimitExceeded'] },
  {
    says: 'the error of the soft limit is retried like any other',
    task: 'soft_retried',
    end: ['FAILURE', 'SoftTimeLimitExceeded'],
    gaps: [0],
  },
  { says: 'ignore_result stores no result', task: 'ignoring', args: ['ValueError', 0], end: undefined },
  { says: 'ignore_result stores no failure', task: 'ignoring', end: undefined },
  {
    says: 'ignore_result yields to a message that asks for the result',
    task: 'ignoring',
    args: ['ValueError', 0],
    sent: { ignore_result: false },
    end: ['SUCCESS'],
  },
];

/** Tasks that a worker sends after `plain` has succeeded, and the priority that their messages have. */
const followers = [
  ['a callback has the priority of its task', 'link=[to("patient")]', 6],
  ['the priority of the signature wins', 'link=[to("patient").set(priority=3)]', 3],
  ['the next step of a chain has that of its task', 'chain=[to("patient")]', 6],
] as const;

/** How much later than its time a run may begin. A busy machine is no error. */
const LATE_SECONDS = 20;
const folder = mkdtempSync(join(tmpdir(), 'arpeggio-options-'));
const parts = new URL('../worker/', import.meta.url).pathname;

let harness: WorkerHarness;
let celery: CeleryWorker;
/** In seconds since 1970, just before. */
let sentAt = 0;
/** The ids of all calls, in the order of the rows, by worker. */
let ids: Readonly<Record<string, readonly string[]>>;

beforeAll(async () => {
  harness = await WorkerHarness.open(`${parts}options-tasks.ts`);
  const connection = harness.connection;
  const [python] = await Promise.all([
    startCeleryWorker({ app: `${parts}options.py`, connection, queues: ['celery'], concurrency: 6 }),
    harness.addWorker({ queues: 'typescript', concurrency: 6, env: { ARPEGGIO_TRACK_STARTED: 'false' } }),
  ]);
  celery = python;
  const calls = rows.map(({ task, args = [], sent = {} }) => [task, [folder, ...args], sent]);
  const next = followers.map(([says, options]) => `follow("${says}", lambda to: dict(${options}))`);
  const source = `
import json, sys, time
def follow(says, options):
    for queue in workers:
        to = lambda task: app.signature(task, args=[folder], immutable=True, queue=queue, task_id=f"{queue}: {says}")
        app.send_task("plain", [folder, "ValueError", 0], queue=queue, **options(to))
workers, folder, calls = json.load(sys.stdin)
print(json.dumps([time.time(), {queue: [app.send_task(task, args, queue=queue, **sent).id for task, args, sent in calls]
                  for queue in workers}]))
${next.join('\n')}`;
  const input = JSON.stringify([workers, folder, calls]);
  const printed = await runPython({ app: `${parts}long.py`, connection, input }, source);
  [sentAt, ids] = JSON.parse(printed) as [typeof sentAt, typeof ids];
});
afterAll(async () => {
  await celery.stop();
  await harness.close();
  rmSync(folder, { recursive: true });
});

interface Run {
  readonly at: number;
  readonly priority: number;
}

function runsOf(id: string): readonly Run[] {
  const path = join(folder, id);
  if (!existsSync(path)) return [];
  const lines = readFileSync(path, 'utf8').trim().split('\n');
  return lines.map((line) => JSON.parse(line) as Run);
}

describe.each(workers)('on a %s worker', (worker) => {
  test.each(followers)(
    'a task that follows another task is sent with the priority that Celery would give it: %s',
    async (says, _options, priority) => {
      await harness.meta(`${worker}: ${says}`);
      expect(runsOf(`${worker}: ${says}`)[0]).toMatchObject({ priority });
    },
  );
});

describe.each(workers)('on a %s worker', (worker) => {
  const own = rows.map((row, at) => ({ ...row, at })).filter(({ only = worker }) => only === worker);
  test.each(own)(
    'a task with Celery task options ends in the expected state after the expected number of attempts: $says',
    async ({ at, end, gaps = [] }) => {
      const id = ids[worker]![at]!;
      if (end === undefined) {
        await harness.until(() => Promise.resolve(runsOf(id).length > 0 || undefined), 'the run');
        await harness.untilNothingHeld();
        expect(await harness.resultKeys.get(`celery-task-meta-${id}`)).toBeNull();
      } else {
        const { status, result } = await harness.meta(id);
        expect([status, ...errorOf(result)]).toEqual(end);
      }
      const times = runsOf(id).map((run) => run.at);
      const waits = times.slice(1).map((time, index) => time - times[index]!);
      expect(waits).toHaveLength(gaps.length);
      for (const [index, wait] of waits.entries()) {
        expect(wait).toBeGreaterThanOrEqual(gaps[index]! - 0.01);
        expect(wait).toBeLessThan(gaps[index]! + LATE_SECONDS);
      }
    },
  );
});

test.each(workers)(
  'a task that retries after its soft time limit does not run again before that limit has passed, on a %s worker',
  async (queue) => {
    // The limit runs from before the task's own note, so that note proves nothing. An idle worker begins at once.
    await harness.untilNothingHeld();
    const beforeFirstRun = Date.now() / 1_000;
    const id = await harness.send('soft_retried', [folder], { queue });
    expect(errorOf((await harness.meta(id)).result)[0]).toBe('SoftTimeLimitExceeded');
    expect(runsOf(id)).toHaveLength(2);
    expect(runsOf(id)[1]!.at - beforeFirstRun).toBeGreaterThanOrEqual(1);
  },
);

test.each(workers)("a task's `rate_limit` spaces out its executions on a %s worker", async (worker) => {
  const limited = rows.flatMap(({ task }, at) => (task === 'limited' ? [ids[worker]![at]!] : []));
  await Promise.all(limited.map((id) => harness.meta(id)));
  const times = limited.map((id) => runsOf(id)[0]!.at);
  // The first run may begin late on a busy machine, and the others then follow more closely.
  expect(Math.max(...times) - sentAt).toBeGreaterThanOrEqual((limited.length - 1) / 2);
});

test('a task that waits for a rate limit is requeued when its worker stops', async () => {
  const queue = 'leaving';
  const worker = await harness.addWorker({ queues: queue, podUid: 'pod-2' });
  const sent = [1, 2, 3, 4].map((nth) => harness.send('rare', [folder], { id: `rare-${nth}`, queue }));
  const [first] = await Promise.all(sent);
  await harness.meta(first!);
  await harness.until(
    async () => ((await harness.brokerKeys.llen(queue)) === 0 ? true : undefined),
    'the claim of all',
  );
  expect(await worker.stop('SIGTERM')).toBe(0);
  expect(await harness.brokerKeys.llen(queue)).toBe(3);
  expect(runsOf('rare-2')).toEqual([]);
});

function errorOf(result: StoredMeta['result']): readonly unknown[] {
  if (typeof result !== 'object' || result === null) return [];
  const { exc_type: type, exc_message: args } = result as { exc_type: string; exc_message: readonly unknown[] };
  return [type, ...args.filter((each) => typeof each === 'number')];
}
