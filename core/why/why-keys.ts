import { keyText, numberText } from '../queue-contents/waiting/waiting-words.ts';
import type { BacklogFields } from '../resources/queue-contents/backlog.ts';
import type { BusyKey } from '../resources/queue-contents/parked.ts';
import { editCommand } from './commands.ts';
import { unreadableWayOut } from './key-waits.ts';
import { conditionOf, tasksWait, type QueueSeen, type Why } from './why.ts';

/** `3 keys`, or `more than 50,000 keys` */
export function keysText({ keys = 0, hasMoreKeys }: BacklogFields): string {
  return `${hasMoreKeys === true ? 'more than ' : ''}${numberText(keys)} key${keys === 1 ? '' : 's'}`;
}

/** `of 3 keys, the busiest is key "acme" with 5,000 waiting and 2 running`. Undefined if no task has a key. */
export function busiestText(backlog: BacklogFields): string | undefined {
  const first = backlog.busiestKeys?.find(({ line }) => line === 'Key');
  if (first === undefined) return undefined;
  const counts = `${numberText(first.waiting)} waiting and ${numberText(first.running)} running`;
  return `of ${keysText(backlog)}, the busiest ${first.key === undefined ? 'has' : `is ${keyText(first)} with`} ${counts}`;
}

/** What keeps the rules by key of a queue from doing what their author expects, beyond what its status says. */
export function keyNotes(queue: QueueSeen, backlog: BacklogFields): readonly Why[] {
  const { metadata } = queue;
  const { busiestKeys = [], keys, beyondMaxParked } = backlog;
  const [name, command] = [`TaskQueue ${metadata.name}`, editCommand('taskqueues', metadata)];
  const tasksIn = (wanted: BusyKey['line']): number =>
    busiestKeys.reduce((sum, { line, waiting, running }) => sum + (line === wanted ? waiting + running : 0), 0);
  const notes: Why[] = [];
  if (beyondMaxParked !== undefined) {
    const sentence = `maxParked of ${name} is reached, so ${tasksWait(beyondMaxParked)} in RabbitMQ, where keys take no turns; raise it if Redis has the memory`;
    notes.push({ cause: 'MaxParked', sentence, command });
  }
  if (tasksIn('Unreadable') > 0) {
    const sentence = `${name} cannot read the key of ${numberText(tasksIn('Unreadable'))} of its tasks; ${unreadableWayOut}`;
    notes.push({ sentence, command });
  }
  // Beside tasks with keys, those without are most likely meant to have none.
  return keys === 0 && tasksIn('NoKey') > 0 ? [...notes, ...wrongPath(queue)] : notes;
}

function wrongPath(queue: QueueSeen): readonly Why[] {
  const { metadata, spec } = queue;
  // With many such tasks, the condition says it already.
  if (conditionOf(queue, 'Ready')?.reason === 'KeyNotFound') return [];
  const sentence = `no task in TaskQueue ${metadata.name} has a key at ${spec.perKey?.key ?? ''}, so no limit of perKey holds; check the path, and whether callers pass that argument by name or by position`;
  return [{ sentence, command: editCommand('taskqueues', metadata) }];
}
