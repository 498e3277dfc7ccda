// Extracts the lines of one task from a worker pod's log, in which many tasks are interleaved. It understands Celery's
// text format and JSON logs.
import { startsLogRecord } from '#core/celery/log-messages.ts';

interface Message {
  readonly lines: string[];
  /** The prefork child process that wrote the message. Such a process runs one task at a time. */
  readonly process: string | undefined;
  /** The task that the message is about. */
  readonly taskId: string | undefined;
}

const header = /^\[[^\]]*: [A-Z]+\/(?:(ForkPoolWorker-\d+)|[^\]]+)\] /;
/**
 * Celery starts a message with the task's name and id. An id later in the line is part of an argument, a result or an
 * error.
 */
const celeryTaskPattern = /^(?:Task |(?:Hard|Soft) time limit \S+ exceeded for )?[^\s[]+\[([^[\]]+)\](?::| |$)/;
const taskEndPattern = /^\S+ [^\]]*\] Task \S+ (succeeded in|raised|retry:|ignored|rejected)/;
const infoLevelPattern = /\] Task \S+ (received|succeeded in)/;

/**
 * The messages about the task with their tracebacks, plus what its process printed while it ran. Undefined if there are
 * none.
 */
export function linesOfTask(log: string, taskId: string): readonly string[] | undefined {
  const messages = parseMessages(log, taskId);
  // Unless it logs at the INFO level, Celery does not report when a process has finished a task.
  const printed = infoLevelPattern.test(log) ? printedBy(messages, taskId) : new Set<Message>();
  const taskMessages = messages.filter((each) => each.taskId === taskId || printed.has(each));
  return taskMessages.length === 0 ? undefined : taskMessages.flatMap(({ lines }) => lines);
}

function parseMessages(log: string, wanted: string): readonly Message[] {
  const messages: Message[] = [];
  for (const line of log.trimEnd().split('\n')) {
    const last = messages.at(-1);
    // A JSON line is a complete message. Plain text after it, such as from `console.log`, may come from any task.
    if (last !== undefined && !startsLogRecord(line) && last.lines[0]?.startsWith('{') !== true) last.lines.push(line);
    else messages.push({ lines: [line], process: header.exec(line)?.[1], taskId: taskOf(line, wanted) });
  }
  return messages;
}

/** In a format without a known position for the task id, a line belongs to the wanted task if it contains that id. */
function taskOf(line: string, wanted: string): string | undefined {
  const named = line.startsWith('{')
    ? /"task(?:Id|_id)": ?"([^"]+)"/.exec(line)
    : celeryTaskPattern.exec(line.replace(header, ''));
  return named?.[1] ?? (line.includes(wanted) ? wanted : undefined);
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
    if (taskEndPattern.test(message.lines[0] ?? '')) segments.push([]);
  }
  return segments;
}

/**
 * A segment belongs to the task whose end closes it. A segment without an end needs a message from the task's logger,
 * which names the task.
 */
function belongsToTask(segment: readonly Message[], taskId: string): boolean {
  const last = segment.findLast(({ lines: [line = ''] }) => celeryTaskPattern.test(line.replace(header, '')));
  return last?.taskId === taskId;
}
