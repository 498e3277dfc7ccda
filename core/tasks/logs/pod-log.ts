// Attributes the lines of a worker pod's log, in which many tasks are interleaved, to their tasks. It understands Celery's
// text format and JSON logs. The command line and the dashboard both use it.
import { startsLogRecord } from '#core/celery/log-messages.ts';

/** One record of a log, as far as its first line tells. */
export interface Message {
  readonly firstLine: string;
  /** The prefork child process that wrote the message. Such a process runs one task at a time. */
  readonly process: string | undefined;
  /** The task that the message is about. */
  readonly taskId: string | undefined;
  /** Whether the format says so. Otherwise the id was only found somewhere in the line. */
  readonly isNamed: boolean;
}

const header = /^\[[^\]]*: [A-Z]+\/(?:(ForkPoolWorker-\d+)|[^\]]+)\] /;
/**
 * Celery starts a message with the task's name and id. An id later in the line is part of an argument, a result or an
 * error.
 */
const celeryTaskPattern = /^(?:Task |(?:Hard|Soft) time limit \S+ exceeded for )?[^\s[]+\[([^[\],]+)\](?::| |$)/;
const taskEndPattern = /^\S+ [^\]]*\] Task \S+ (succeeded in|raised|retry:|ignored|rejected)/;
const infoLevelPattern = /\] Task \S+ (received|succeeded in)/;

/**
 * Returns the message to which a line belongs: `last` if the line continues that, as a traceback does. In a format
 * without a known position for the task id, `findId` looks for the ids that the caller wants.
 */
export function messageOfLine(
  line: string,
  last: Message | undefined,
  findId: (line: string) => string | undefined,
): Message {
  const found = findId(line);
  if (last !== undefined && continues(last, line, found)) return last;
  const named = startsLogRecord(line) ? namedTaskOf(line) : undefined;
  return {
    firstLine: line,
    process: header.exec(line)?.[1],
    taskId: named ?? found,
    isNamed: named !== undefined,
  };
}

function continues({ firstLine, taskId, isNamed }: Message, line: string, found: string | undefined): boolean {
  // A JSON line is a complete message. Plain text after it, such as from `console.log`, may come from any task.
  if (startsLogRecord(line) || firstLine.startsWith('{')) return false;
  // A traceback may quote another id. The launcher's own lines have no header, and name their task as `task[id]`.
  return found === undefined || found === taskId || (isNamed && !line.includes(`[${found}]`));
}

/** Outside a task, Celery's formatter gives `???` as the id. */
function namedTaskOf(line: string): string | undefined {
  const pattern = line.startsWith('{') ? /"task(?:Id|_id)": ?"(?!\?{3})([^"]+)"/ : celeryTaskPattern;
  return pattern.exec(line.replace(header, ''))?.[1];
}

/**
 * The messages about the task with their tracebacks, plus what its process printed while it ran. Undefined if there are
 * none.
 */
export function linesOfTask(log: string, taskId: string): readonly string[] | undefined {
  const findId = (line: string) => (line.includes(taskId) ? taskId : undefined);
  let last: Message | undefined;
  const linesByMessage = Map.groupBy(log.trimEnd().split('\n'), (line) => (last = messageOfLine(line, last, findId)));
  const messages = [...linesByMessage.keys()];
  // Unless it logs at the INFO level, Celery does not report when a process has finished a task.
  const printed = infoLevelPattern.test(log) ? printedBy(messages, taskId) : new Set<Message>();
  const own = messages.filter((each) => each.taskId === taskId || printed.has(each));
  return own.length === 0 ? undefined : own.flatMap((each) => linesByMessage.get(each) ?? []);
}

/** The messages without a task id that a process wrote between the end of its previous task and the end of this one. */
function printedBy(messages: readonly Message[], taskId: string): ReadonlySet<Message> {
  const printed = new Set<Message>();
  const receivedAt = messages.findIndex((each) => each.taskId === taskId);
  const byProcess = Map.groupBy(messages.slice(Math.max(0, receivedAt)), ({ process }) => process);
  byProcess.delete(undefined);
  for (const written of byProcess.values())
    for (const segment of splitAtTaskEnds(written).filter((each) => belongsToTask(each, taskId)))
      for (const message of segment.filter((each) => each.taskId === undefined)) printed.add(message);
  return printed;
}

function splitAtTaskEnds(messages: readonly Message[]): readonly (readonly Message[])[] {
  const segments: Message[][] = [[]];
  for (const message of messages) {
    segments.at(-1)?.push(message);
    if (taskEndPattern.test(message.firstLine)) segments.push([]);
  }
  return segments;
}

/**
 * A segment belongs to the task whose end closes it. A segment without an end needs a message from the task's logger,
 * which names the task.
 */
function belongsToTask(segment: readonly Message[], taskId: string): boolean {
  return segment.findLast(({ isNamed }) => isNamed)?.taskId === taskId;
}
