// Computes the `MessagesKept` condition of a TaskQueue, which says whether the broker may drop the queue's messages
// before a worker takes them. The input comes from the broker's management API.
import type { MessagesKeptReason } from '#core/resources/reasons.ts';
import type { QueueFacts } from '#core/resources/queue-facts.ts';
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
    const message = `whether ${brokerName} drops messages of ${queueName} is not known: name its management API in the key management of connection ${connection}`;
    return verdict('Unknown', 'NoManagement', message);
  }
  if (known.state === 'Unavailable') {
    const message = `whether ${brokerName} drops messages of ${queueName} is not known: ${known.message}`;
    return verdict('Unknown', 'ManagementUnavailable', message);
  }
  const { loss } = known.facts;
  if (loss === undefined) return verdict('True', 'Kept', `${queueName} keeps its messages until a worker takes them`);
  return verdict('False', loss.reason, `${queueName} ${loss.says}`);
}

function verdict(status: Verdict['status'], reason: MessagesKeptReason, message: string): Verdict {
  return { type: 'MessagesKept', status, reason, message };
}
