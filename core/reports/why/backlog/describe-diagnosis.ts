// Puts one entry of `status.diagnoses` into words, with its evidence and the command that shows more.
import { formatDuration } from '#core/base/format-duration.ts';
import { numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import { isPolling, type Diagnosis } from '#core/resources/task-queue/diagnoses.ts';
import { formatRate } from '#core/queues/traffic/queue-flow.ts';
import { pluginCommand, shellQuote } from '../suggested-commands.ts';
import { pluralize, type Cause, type ObservedQueue } from '../why.ts';

type Queue = ObservedQueue['metadata'];
type Describer = (diagnosis: Diagnosis, queue: Queue) => Omit<Cause, 'cause'>;

/** Returns undefined for a diagnosis that is no finding of its own, or that a newer operator has written. */
export function describeDiagnosis(diagnosis: Diagnosis, queue: Queue): Cause | undefined {
  const { cause } = diagnosis;
  if (cause === 'Draining' || cause === 'Overload' || !Object.hasOwn(describers, cause)) return undefined;
  return { cause, ...describers[cause](diagnosis, queue) };
}

function taskText({ task = '', queue: from }: Diagnosis, { name }: Queue, id = ''): string {
  const ofOther = from === undefined || from === name ? '' : ` of TaskQueue ${from}, which shares the pool,`;
  return `task ${task}${id === '' ? '' : ` ${id}`}${ofOther}`;
}

function tasksCommand(view: string, { task = '' }: Diagnosis, { namespace }: Queue): string {
  return `kubectl arpeggio tasks ${view} --task ${shellQuote(task)} -n ${namespace}`;
}

function longTask(diagnosis: Diagnosis, queue: Queue, verdict: (subject: string) => string): ReturnType<Describer> {
  const { taskIds: [id = ''] = [], runMs = 0, usualMs, since = '', count = 1, total = 1 } = diagnosis;
  const usual =
    usualMs === undefined
      ? 'and its usual time is not known, because no success is on record'
      : `but usually takes ${formatDuration(usualMs)}`;
  const holders = count === 1 ? 'it holds' : `it and ${count - 1} more like it hold`;
  const subject = count === 1 ? 'it is' : 'they are';
  return {
    sentence:
      `${taskText(diagnosis, queue, id)} has been running for over ${formatDuration(runMs)} (since ${since}), ` +
      `${usual}; ${holders} ${count} of ${pluralize(total, 'slot')}, and ${verdict(subject)}${deadlockHint(count, total)}`,
    command: `kubectl arpeggio tasks show ${shellQuote(id)} -n ${queue.namespace}`,
  };
}

function deadlockHint(heldSlots: number, slots: number): string {
  if (heldSlots < slots) return '';
  return '; a task that waits for a subtask on the same pool deadlocks once no slot is free: use a chain or a chord';
}

function attemptsText({ count = 0, total = 0 }: Diagnosis): string {
  return `${numberText(count)} of its last ${numberText(total)} attempts`;
}

function hourlyRateText(perHour: number): string {
  return perHour < 600 ? `${perHour}/h` : formatRate(perHour / 3_600);
}

function killedText({ pool, count = 1, since = '', error = '' }: Diagnosis): string {
  const where = pool === undefined ? '' : ` in WorkerPool ${pool}`;
  return `${pluralize(count, 'task')}${where} died since ${since}: ${error}`;
}

function memoryVerdict(diagnosis: Diagnosis, queue: Queue): string {
  const { memory, setting } = diagnosis;
  if (memory === undefined) return `${taskText(diagnosis, queue)} ${unmeasuredMemoryText(diagnosis)}`;
  const { pattern, fromMiB = 0, toMiB, tasks = 0, grewAfter, taskId } = memory;
  if (pattern === 'Growth') {
    const mostly = grewAfter === undefined ? '' : `, mostly after task ${grewAfter}`;
    const remedy =
      setting === undefined
        ? 'use celery.pool: prefork with celery.maxMemoryPerChild, because this pool type cannot replace a process; ' +
          'prefork starts a process for each slot, so lower the concurrency too'
        : limitGrowthText(setting);
    return (
      `memory grew from ${fromMiB}Mi to ${toMiB}Mi over ${numberText(tasks)} tasks${mostly}, so a higher limit ` +
      `would probably only delay the next kill: fix the leak, or ${remedy}`
    );
  }
  const killed = taskText(diagnosis, queue, taskId);
  const what =
    pattern === 'OneTask'
      ? `, and ${killed} took it over the limit`
      : ` until ${killed} began, and that task or another one then took it over the limit`;
  return (
    `memory was steady at ${toMiB}Mi${what}: raise the pool's memory limit, lower its concurrency, or make ` +
    'the task use less'
  );
}

function unmeasuredMemoryText({ total: successes, setting }: Diagnosis): string {
  if (successes === undefined)
    return (
      "dies repeatedly or has not succeeded, so it probably needs more memory: raise the pool's memory limit, or " +
      'lower its concurrency'
    );
  return (
    `also succeeded ${pluralize(successes, 'time')}, and it is not known what used the memory: if some inputs ` +
    "need more, raise the pool's memory limit or make the task use less; if memory grows from task to task, " +
    (setting === undefined ? 'find the leak' : limitGrowthText(setting))
  );
}

function limitGrowthText(setting: string): string {
  return `set ${setting} below the limit divided by the concurrency`;
}

const describers: Readonly<Record<Exclude<Diagnosis['cause'], 'Draining' | 'Overload'>, Describer>> = {
  TaskOverdue: (diagnosis, queue) => longTask(diagnosis, queue, (subject) => `${subject} probably hung`),
  TaskRunsLong: (diagnosis, queue) =>
    longTask(diagnosis, queue, (subject) => `it is not known whether ${subject} hung or just long`),
  RetryStorm: (diagnosis, queue) => {
    const advice = isPolling(diagnosis)
      ? 'without an error, as if it polls; give its retries a longer countdown'
      : `with ${diagnosis.error ?? 'an error'}; fix that error or retry less often`;
    return {
      sentence:
        `${taskText(diagnosis, queue)} keeps being retried: ${attemptsText(diagnosis)} ended in a retry, the latest ` +
        `${advice}, because more pods or higher limits would only send more retries`,
      command: tasksCommand('failures', diagnosis, queue),
    };
  },
  TaskFailing: (diagnosis, queue) => ({
    sentence:
      `${taskText(diagnosis, queue)} keeps failing: ${attemptsText(diagnosis)} failed or lost their worker, the ` +
      `latest with ${diagnosis.error ?? 'an error'}`,
    command: tasksCommand('failures', diagnosis, queue),
  }),
  TaskSlower: (diagnosis, queue) => {
    const { runMs = 0, usualMs = 0, since = '', release } = diagnosis;
    const change =
      release === undefined
        ? `at about ${since}; no release explains that, so check the services that it calls, its input and its CPU`
        : `with release ${release}, which first ran it at ${since}; fix that release or roll it back`;
    const times = `from ${formatDuration(usualMs)} to ${formatDuration(runMs)} on average`;
    return {
      sentence: `${taskText(diagnosis, queue)} got slower, ${times}, ${change}`,
      command: tasksCommand('summary', diagnosis, queue),
    };
  },
  TaskLoop: (diagnosis, queue) => ({
    sentence:
      `${taskText(diagnosis, queue)} sends itself more than once, so each generation is larger than the last ` +
      `(${numberText(diagnosis.total ?? 0)} tasks sent ${numberText(diagnosis.count ?? 0)}); unless that recursion ` +
      'ends by itself, no number of pods is enough: fix the task, so that its waiting messages send no more',
    command: tasksCommand('summary', diagnosis, queue),
  }),
  Contention: (diagnosis, queue) => {
    const { count = 0, total = 0, runMs = 0, usualMs = 0, perHour = 0, usualPerHour = 0 } = diagnosis;
    const figures = (pods: number, rate: number, ms: number): string =>
      `with ${pluralize(pods, 'pod')} it ended at ${hourlyRateText(rate)} and took ${formatDuration(ms)}`;
    return {
      sentence:
        `more pods did not raise the throughput of ${taskText(diagnosis, queue)} ` +
        `(${figures(total, usualPerHour, usualMs)}; ${figures(count, perHour, runMs)}), so a shared resource ` +
        'probably limits it, such as a lock, a database or the CPU of a node: relieve that resource, or send fewer tasks',
      command: tasksCommand('summary', diagnosis, queue),
    };
  },
  OutOfMemory: (diagnosis, queue) => ({
    sentence: `${killedText(diagnosis)}; ${memoryVerdict(diagnosis, queue)}`,
    command: tasksCommand('failures', diagnosis, queue),
  }),
  KeyBurst: ({ count = 0, total = 0 }, queue) => ({
    sentence:
      `one key has ${numberText(count)} of the ${numberText(total)} waiting tasks of TaskQueue ${queue.name}; the ` +
      'keys are served round-robin, so the others do not wait behind it',
    command: pluginCommand('keys', queue),
  }),
  BatchesReduced: (diagnosis, queue) => ({
    sentence:
      `a worker has reduced the batches of ${taskText(diagnosis, queue)} from ${diagnosis.total ?? 0} to ` +
      `${pluralize(diagnosis.count ?? 1, 'call')}, because a batch timed out although its calls then succeeded ` +
      "alone: raise the task's time limit, which covers a whole batch, or lower its batch size",
    command: tasksCommand('summary', diagnosis, queue),
  }),
  Burst: ({ task, queue: from, count = 0, total, since = '' }, { name }) => {
    const where = from === undefined || from === name ? '' : ` in TaskQueue ${from}, which shares the pool,`;
    const usual = total === undefined ? '' : `, where about ${numberText(total)} are usual`;
    const mostly = task === undefined ? '' : `, and workers mostly run ${task}`;
    return { sentence: `a burst of ${numberText(count)} tasks has arrived${where} since ${since}${usual}${mostly}` };
  },
  Undetermined: ({ percentOfPool }, { namespace }) => ({
    sentence:
      percentOfPool === undefined
        ? 'the cause is not known yet: the backlog is new, or too few tasks have ended to tell whether more pods ' +
          'would help'
        : `the cause is not known: tasks used only ${percentOfPool} % of its slot time, so something other than ` +
          "slots limits them, such as a task's own rate_limit in Celery, or processes that start slowly and are " +
          'replaced often (maxMemoryPerChild, maxTasksPerChild, or the same settings in the app)',
    command: `kubectl arpeggio tasks ${percentOfPool === undefined ? '--state running' : 'summary'} -n ${namespace}`,
  }),
};
