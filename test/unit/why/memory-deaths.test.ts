import { expect, test } from 'vitest';
import { trackWorker, type TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import type { AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { decodeEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { diagnosesSchema } from '#core/resources/task-queue/diagnoses.ts';
import { describeDiagnosis } from '#core/reports/why/backlog/describe-diagnosis.ts';
import { publishDiagnoses } from '#core/reports/why/backlog/diagnoses-in-status.ts';
import { memoryDeaths } from '#core/reports/why/backlog/memory-deaths.ts';
import { RecentAttempts } from '#core/reports/why/backlog/recent-attempts.ts';

const cause = 'out of memory (limit 1000Mi)';
const cluster = {
  podNamed: () => ({ uid: 'u', pool: 'cpu', revision: 'r', image: 'app:1' }),
  causeOf: () => cause,
  taskQueueOf: (name: string) => name,
  estimateWaitMs: () => undefined,
};

/** A worker with a limit of 1000Mi. Its batches and its state go through JSON, as they go through Redis. */
class Worker {
  readonly recent = new RecentAttempts();
  tracked: TrackedWorker | undefined;
  reportsMemory = true;
  nowMs = 1_000;
  #startedAtMs = 1;
  #serial = 0;

  begin(task: string, id: string, mib: number): AttemptEvent {
    const event = { attempt: 'Begun', id, task, queue: 'q', worker: 'w', retries: 0, beganAtMs: this.nowMs } as const;
    this.#write([event], mib);
    return event;
  }

  /** `mibAfter` returns the memory after each task. The tasks take turns. */
  run(count: number, mibAfter: (at: number) => number, tasks = ['resize']): this {
    for (let at = 0; at < count; at += 1) this.runTogether([tasks[at % tasks.length] ?? ''], mibAfter(at));
    return this;
  }

  runTogether(tasks: readonly string[], mib: number): void {
    const ended = { attempt: 'Returned', queue: 'q', worker: 'w', retries: 0, beganAtMs: this.nowMs } as const;
    this.#write(
      tasks.map((task, at) => ({ ...ended, task, id: `${this.nowMs}-${at}` })),
      mib,
    );
  }

  /** The death of a child is reported some seconds after its memory was released. */
  killChild(attempt: AttemptEvent['attempt'] = 'Raised', begun = this.begin('export', `id${this.nowMs}`, 990)): this {
    this.#write([], 100);
    this.#write([{ ...begun, attempt, endedAtMs: this.nowMs, error: `WorkerLostError('${cause}')` }], 100);
    return this;
  }

  killPod(id = 'big'): this {
    this.begin('export', id, 990);
    this.#startedAtMs = this.nowMs;
    this.#write([], 100);
    return this;
  }

  #write(notes: readonly AttemptEvent[], mib: number): void {
    const atMs = (this.nowMs += 250);
    const serial = (this.#serial += 1);
    const memory = this.reportsMemory ? { usedBytes: mib * 2 ** 20, limitBytes: 1_000 * 2 ** 20 } : undefined;
    const batch = decodeEventBatch(
      JSON.stringify({ atMs, worker: 'w', startedAtMs: this.#startedAtMs, serial, memory, notes }),
    );
    const { worker, ended } = trackWorker(this.tracked, [batch!], { cluster, nowMs: atMs });
    this.tracked = JSON.parse(JSON.stringify(worker)) as TrackedWorker;
    for (const attempt of ended) this.recent.add(attempt.task, [attempt], atMs);
  }
}

function sentenceOf({ recent: { loads, deaths }, nowMs }: Worker, setting?: string): string {
  const found = memoryDeaths({ loads, deaths, nowMs, memorySettingOf: () => setting });
  const [diagnosis] = diagnosesSchema.parse(publishDiagnoses(undefined, found, nowMs).diagnoses);
  return describeDiagnosis(diagnosis!, { name: 'q', namespace: 'ml' })?.sentence ?? '';
}

const leak = (at: number): number => 100 + 8 * at;
const steady = (at: number): number => 100 + (at % 3);
/** What running tasks use and release. */
const noise = (at: number): number => (at * 7_919) % 83;
const unknown = /not known what used the memory|probably needs more memory/;
const oneTask = /memory was steady at 100Mi, and task export \w+ took it over the limit: raise the pool's memory limit/;

function times(count: number, step: (at: number) => unknown): void {
  for (let at = 0; at < count; at += 1) step(at);
}

// oxfmt-ignore
test.each<readonly [is: string, happens: (worker: Worker) => unknown, says: RegExp]>([
  ['a task leaks until a child is killed', (w) => w.run(110, leak).killChild(), /memory grew from 1\d\dMi to 9\d\dMi over 10\d tasks, mostly after task resize, .*set celery.maxMemoryPerChild/],
  ['a task leaks until the pod is killed', (w) => w.run(110, leak).killPod(), /memory grew .* mostly after task resize/],
  ['the task of the killed child is requeued', (w) => w.run(110, leak).killChild('Requeued'), /memory grew/],
  ['running tasks blur a leak', (w) => w.run(100, (at) => leak(at) + noise(at)).killPod(), /memory grew/],
  ['one of three tasks leaks', (w) => w.run(120, (at) => 100 + 22 * Math.floor((at + 2) / 3), ['mail', 'pdf', 'sms']).killPod(), /mostly after task pdf/],
  ['a rare task leaks beside a frequent one', (w) => { times(200, (at) => w.runTogether(at % 5 === 0 ? ['ping', 'pdf'] : ['ping'], 100 + 22 * Math.floor(at / 5))); w.killPod(); }, /mostly after task pdf/],
  ['two tasks always run together', (w) => { times(110, (at) => w.runTogether(['ping', 'pdf'], leak(at))); w.killPod(); }, /memory grew .* tasks, so/],
  ['all tasks leak', (w) => w.run(110, leak, ['mail', 'pdf', 'sms']).killPod(), /memory grew .* tasks, so/],
  ['a leak begins after a long time', (w) => w.run(1_000, steady).run(110, leak, ['pdf']).killPod(), /over 1\d\d tasks, mostly after task pdf/],
  ['one task loads a model, and another leaks', (w) => w.run(2, (at) => 50 + 750 * at, ['load']).run(95, (at) => 800 + 2 * at).killPod(), /memory grew from 800Mi .* tasks, so/],
  ['one input is large', (w) => w.run(30, steady).killChild(), oneTask],
  ['one input is large, in a busy worker', (w) => w.run(300, (at) => 100 + noise(at)).killChild(), oneTask],
  ['one input is large, after a warm-up', (w) => w.run(300, (at) => Math.min(700, 100 + 50 * at)).killChild(), /steady at 700Mi/],
  ['memory rises a little, long after a warm-up', (w) => w.run(300, (at) => Math.min(700, 100 + 50 * at)).run(5, (at) => 725 + 25 * at).killChild(), unknown],
  ['one input kills the pod', (w) => w.run(30, steady).killPod(), /steady at 100Mi until task export big began, and that task or another one then took it over/],
  ['one input kills the pod, and the restarted one', (w) => w.run(30, steady).killPod().killPod(), oneTask],
  ['two tasks die together twice', (w) => { w.run(30, steady); times(2, () => { w.begin('mail', 'small', 100); w.killPod(); }); }, /that task or another one/],
  ['one input kills a leaking pod, and the restarted one', (w) => w.run(110, leak).killPod().killPod(), /dies repeatedly/],
  ['a leak was before the last restart', (w) => w.run(110, leak).killPod('a').run(30, steady).killChild(), oneTask],
  ['a long task keeps allocating until its child is killed', (w) => { const long = w.run(30, steady).begin('export', 'long', 100); w.run(110, leak).killChild('Raised', long); }, oneTask],
  ['a long task keeps allocating until the pod is killed', (w) => { w.run(30, steady).begin('export', 'long', 100); w.run(110, leak).killPod(); }, unknown],
  ['more and more tasks run at once', (w) => { times(110, (at) => { w.begin('fetch', `f${at}`, leak(at)); w.run(1, () => leak(at)); }); w.killChild(); }, unknown],
  ['a slow leak is far from the limit', (w) => w.run(300, (at) => 100 + at).killChild(), unknown],
  ['the last task kept much memory', (w) => w.run(30, steady).run(2, () => 900).killChild(), unknown],
  ['memory stays close to the limit', (w) => w.run(300, (at) => 940 + (at % 50)).killChild(), unknown],
  ['few tasks have ended', (w) => w.run(5, steady).killChild(), unknown],
  ['the worker reports no memory', (w) => { w.reportsMemory = false; w.run(110, leak, ['export']).killPod(); }, /it is not known what used the memory: if some inputs need more, .* set celery.maxMemoryPerChild/],
])('`kubectl arpeggio why` tells whether a memory leak or a large input made a worker run out of memory when %s', (_, happens, says) => {
  const worker = new Worker();
  happens(worker);
  expect(sentenceOf(worker, 'celery.maxMemoryPerChild')).toMatch(says);
});

test("`kubectl arpeggio why` suggests Celery's prefork pool for a worker that leaks memory and has no child processes", () => {
  expect(sentenceOf(new Worker().run(110, leak).killPod())).toContain('fix the leak, or use celery.pool: prefork');
});

test("the recorded history of a worker's memory use stays bounded, however many tasks and task names the worker has seen", () => {
  const names = Array.from({ length: 500 }, (_, at) => `task${at}`);
  const { tracked } = new Worker().run(1_200, (at) => 1 + at, names);
  expect(JSON.stringify(tracked?.memory).length).toBeLessThan(1_300);
});

test('a new diagnosis of why workers run out of memory appears in the status at once', () => {
  const before = publishDiagnoses(undefined, [{ cause: 'OutOfMemory' }], 0);
  const found = [{ cause: 'OutOfMemory', memory: { pattern: 'Spike', toMiB: 1 } }] as const;
  expect(publishDiagnoses(before, found, 1).diagnoses).toEqual(found);
});

test.each([{ usedBytes: '1', limitBytes: 2 }, { usedBytes: 1, limitBytes: 0 }, { usedBytes: -1 }, 'much', null])(
  "an invalid reading of a worker's memory use is ignored: %j",
  (memory) => {
    expect(decodeEventBatch(JSON.stringify({ worker: 'w', notes: [], memory }))).not.toHaveProperty('memory');
  },
);
