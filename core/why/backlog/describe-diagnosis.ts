// Puts one entry of `status.diagnoses` into words, with its evidence and the command that shows more.
import { formatDuration } from '../../base/format-duration.ts';
import { numberText } from '../../queue-contents/waiting/waiting-messages.ts';
import { isPolling, type Diagnosis } from '../../resources/task-queue/diagnoses.ts';
import { editCommand, pluginCommand, shellQuote } from '../suggested-commands.ts';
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
      `${usual}; ${holders} ${count} of ${pluralize(total, 'slot')}, and ${verdict(subject)}`,
    command: `kubectl arpeggio tasks show ${shellQuote(id)} -n ${queue.namespace}`,
  };
}

function attemptsText({ count = 0, total = 0 }: Diagnosis): string {
  return `${numberText(count)} of its last ${numberText(total)} attempts`;
}

function killedText({ pool, count = 1, since = '', error = '' }: Diagnosis): string {
  const where = pool === undefined ? '' : ` in WorkerPool ${pool}`;
  return `${pluralize(count, 'task')}${where} died since ${since}: ${error}`;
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
  OutOfMemory: (diagnosis, queue) => ({
    sentence:
      `${killedText(diagnosis)}; ${taskText(diagnosis, queue)} dies repeatedly or has not succeeded, so it probably ` +
      "needs more memory: raise the pool's memory limit, or lower its concurrency",
    command: tasksCommand('failures', diagnosis, queue),
  }),
  MemoryGrowth: (diagnosis, queue) => {
    const { pool, setting } = diagnosis;
    const advice =
      setting === undefined
        ? 'find the leak, or use a pool type that supports maxMemoryPerChild'
        : `set ${setting} below the memory limit divided by the concurrency, so that a process is replaced in time`;
    return {
      sentence:
        `${killedText(diagnosis)}; no task died twice, and ${taskText(diagnosis, queue)} usually succeeds, so ` +
        `memory probably grows from task to task, and another task may be the one that leaks: ${advice}; ` +
        'if only some large inputs need that memory, raise the memory limit instead',
      command:
        pool === undefined
          ? tasksCommand('failures', diagnosis, queue)
          : editCommand('workerpools', { ...queue, name: pool }),
    };
  },
  KeyBurst: ({ count = 0, total = 0 }, queue) => ({
    sentence:
      `one key has ${numberText(count)} of the ${numberText(total)} waiting tasks of TaskQueue ${queue.name}; the ` +
      'keys are served round-robin, so the others do not wait behind it',
    command: pluginCommand('keys', queue),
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
          "slots limits them, such as a task's own rate_limit in Celery",
    command: `kubectl arpeggio tasks ${percentOfPool === undefined ? '--state running' : 'summary'} -n ${namespace}`,
  }),
};
