// Extracts the lines of one task from a worker pod's log, in which many tasks are interleaved. It understands Celery's
// text format and JSON logs.
import { beginsMessage } from '#core/celery/log-messages.ts';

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
const inCelery = /^(?:Task |(?:Hard|Soft) time limit \S+ exceeded for )?[^\s[]+\[([^[\]]+)\](?::| |$)/;
const anEnd = /^\S+ [^\]]*\] Task \S+ (succeeded in|raised|retry:|ignored|rejected)/;
const atLevelInfo = /\] Task \S+ (received|succeeded in)/;

/**
 * The messages about the task with their tracebacks, plus what its process printed while it ran. Undefined if there are
 * none.
 */
export function linesOfTask(log: string, taskId: string): readonly string[] | undefined {
  const messages = messagesIn(log, taskId);
  // Unless it logs at the INFO level, Celery does not report when a process has finished a task.
  const printed = atLevelInfo.test(log) ? printedBy(messages, taskId) : new Set<Message>();
  const own = messages.filter((each) => each.taskId === taskId || printed.has(each));
  return own.length === 0 ? undefined : own.flatMap(({ lines }) => lines);
}

function messagesIn(log: string, wanted: string): readonly Message[] {
  const messages: Message[] = [];
  for (const line of log.trimEnd().split('\n')) {
    const last = messages.at(-1);
    // A JSON line is a complete message. Plain text after it, such as from `console.log`, may come from any task.
    if (last !== undefined && !beginsMessage(line) && last.lines[0]?.startsWith('{') !== true) last.lines.push(line);
    else messages.push({ lines: [line], process: header.exec(line)?.[1], taskId: taskOf(line, wanted) });
  }
  return messages;
}

/** In a format without a known position for the task id, a line belongs to the wanted task if it contains that id. */
function taskOf(line: string, wanted: string): string | undefined {
  const named = line.startsWith('{')
    ? /"task(?:Id|_id)": ?"([^"]+)"/.exec(line)
    : inCelery.exec(line.replace(header, ''));
  return named?.[1] ?? (line.includes(wanted) ? wanted : undefined);
}

/** The messages without a task id that a process wrote between the end of its previous task and the end of this one. */
function printedBy(messages: readonly Message[], taskId: string): ReadonlySet<Message> {
  const printed = new Set<Message>();
  const receivedAt = messages.findIndex((each) => each.taskId === taskId);
  const ofProcesses = Map.groupBy(messages.slice(Math.max(0, receivedAt)), ({ process }) => process);
  ofProcesses.delete(undefined);
  for (const written of ofProcesses.values())
    for (const stretch of untilEachEnd(written).filter((each) => isOf(each, taskId)))
      for (const message of stretch.filter((each) => each.taskId === undefined)) printed.add(message);
  return printed;
}

function untilEachEnd(messages: readonly Message[]): readonly (readonly Message[])[] {
  const stretches: Message[][] = [[]];
  for (const message of messages) {
    stretches.at(-1)?.push(message);
    if (anEnd.test(message.lines[0] ?? '')) stretches.push([]);
  }
  return stretches;
}

/**
 * A segment belongs to the task whose end closes it. A segment without an end needs a message from the task's logger,
 * which names the task.
 */
function isOf(stretch: readonly Message[], taskId: string): boolean {
  const last = stretch.findLast(({ lines: [line = ''] }) => inCelery.test(line.replace(header, '')));
  return last?.taskId === taskId;
}
