// Converts an entry of a queue's dead letter list in Redis into a DeadLetter object of the data API, and defines its
// columns in `kubectl get`.
import { apiObject, type ApiObject } from './api-object.ts';
import type { EntryRef } from './entry-name.ts';
import { parseDeadLetterEntry, type ListEntry } from './list-entry.ts';
import { messageFactsOf, type MessageFacts, type ArgumentDisplayOptions } from './message-facts.ts';
import { ageText, type Column } from './table.ts';
import type { DeadLetterFields } from '#core/resources/queue-contents/dead-letter.ts';
import { defined } from '#core/base/defined.ts';

export type DeadLetter = ApiObject<'DeadLetter'> & DeadLetterFields;

/** A dead letter as the API shows it, and the fields of its message that are needed to send it again. */
export interface FoundDeadLetter {
  readonly object: DeadLetter;
  readonly facts: MessageFacts;
}

export function showDeadLetter(
  entry: ListEntry,
  { namespace, queue }: { readonly namespace: string; readonly queue: string },
  shown: ArgumentDisplayOptions,
): FoundDeadLetter {
  const { reason, message, at, release, hasRunErrbacks, shown: deadMessage } = parseDeadLetterEntry(entry);
  const facts = messageFactsOf(deadMessage, shown);
  // In format 10, the letters of a release do not say whether errbacks have run.
  const mayHaveRun = release !== undefined && !message.startsWith('NotRegistered') && facts.hasErrbacks !== false;
  const entryRef: EntryRef = { queue, mark: entry.mark };
  const fields: DeadLetterFields = {
    queue,
    task: facts.task,
    taskId: facts.id,
    reason,
    message,
    count: (facts.before?.count ?? 0) + 1,
    ...defined({ firstTime: facts.before?.firstTime ?? at, lastTime: at, workflow: facts.workflowUid }),
    ...defined({ args: facts.args, kwargs: facts.kwargs, release }),
    ...((hasRunErrbacks ?? mayHaveRun) === true && { hasRunErrbacks: true }),
    bytes: entry.bytes,
  };
  const labels = { queue, task: facts.task, reason, ...defined({ release }) };
  return { facts, object: { ...apiObject('DeadLetter', { namespace, entryRef, labels, createdAt: at }), ...fields } };
}

export const deadLetterColumns: readonly Column<DeadLetter>[] = [
  { name: 'Task', description: 'The name of the task.', cell: ({ task }) => task },
  { name: 'Reason', description: 'Why the message was dead-lettered.', cell: ({ reason }) => reason },
  {
    name: 'Count',
    type: 'integer',
    description: 'How many times the message was dead-lettered.',
    cell: ({ count }) => count,
  },
  {
    name: 'First',
    description: 'Time since the message was first dead-lettered.',
    cell: ({ firstTime }, nowMs) => ageText(firstTime, nowMs),
  },
  {
    name: 'Last',
    description: 'Time since the message was last dead-lettered.',
    cell: ({ lastTime }, nowMs) => ageText(lastTime, nowMs),
  },
  { name: 'Task-Id', priority: 1, description: "Celery's id of the task.", cell: ({ taskId }) => taskId },
  { name: 'Args', priority: 1, description: 'The positional arguments.', cell: ({ args }) => args },
  { name: 'Kwargs', priority: 1, description: 'The keyword arguments.', cell: ({ kwargs }) => kwargs },
  {
    name: 'Message',
    priority: 1,
    description: 'Why the message was dead-lettered, in a sentence.',
    cell: ({ message }) => message,
  },
];
