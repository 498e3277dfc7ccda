// Computes the `MessagesKept` condition of a TaskQueue, which says whether the broker may drop the queue's messages
// before a worker takes them. The input comes from the broker's management API.
import type { MessagesKeptReason } from '#core/resources/reasons.ts';
import type { QueueFacts } from '#core/resources/task-queue/queue-facts.ts';
import type { Verdict } from './condition-list.ts';

/** What the broker's management API reports about one queue, or why there is no report. */
export type QueueFactsResult =
  | { readonly state: 'NotAsked' }
  | { readonly state: 'Unavailable'; readonly message: string }
  | { readonly state: 'Known'; readonly facts: QueueFacts };

/** Returns the `MessagesKept` condition. It is `Unknown` if the management API is not configured or not available. */
export function judgeMessagesKept(
  queueName: string,
  known: QueueFactsResult,
  { connection, brokerName }: { readonly connection: string; readonly brokerName: string },
): Verdict {
  if (known.state === 'NotAsked') {
    const message =
      `cannot check whether ${brokerName} drops messages from queue ${queueName}: set the URL of its management ` +
      `API in the management key of the connection Secret ${connection}`;
    return verdict('Unknown', 'NoManagement', message);
  }
  if (known.state === 'Unavailable') {
    const message = `cannot check whether ${brokerName} drops messages from queue ${queueName}: ${known.message}`;
    return verdict('Unknown', 'ManagementUnavailable', message);
  }
  const { loss } = known.facts;
  if (loss === undefined)
    return verdict('True', 'Kept', `queue ${queueName} retains its messages until a worker consumes them`);
  return verdict('False', loss.reason, `${queueName} ${loss.says}`);
}

function verdict(status: Verdict['status'], reason: MessagesKeptReason, message: string): Verdict {
  return { type: 'MessagesKept', status, reason, message };
}
