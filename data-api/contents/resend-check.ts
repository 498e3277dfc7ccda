// Validates a patch of a DeadLetter. The only allowed change is the label `send=again`, which sends the message again.
// It is rejected with advice if the message is unreadable, has expired or belongs to a Workflow.
import { msOf } from '#core/base/iso-date.ts';
import { fieldsOf } from '#core/base/json-fields.ts';
import type { FoundDeadLetter } from '#core/queue-contents/show-dead-letter.ts';
import { ApiFailure } from '../serving/api-failure.ts';

/** Throws `Invalid` unless the patch requests a resend, and a resend makes sense. */
export function requireSendAgain(change: unknown, { object, facts }: FoundDeadLetter): void {
  if (!isSendAgain(change)) {
    const command = `kubectl label deadletter ${object.metadata.name} send=again`;
    throw new ApiFailure('Invalid', `a dead letter cannot be changed, only sent again: ${command}`);
  }
  if (object.reason === 'Unreadable') {
    throw new ApiFailure(
      'Invalid',
      'this dead letter contains no readable message, so it cannot be sent again: delete it',
    );
  }
  if (object.workflow !== undefined && object.workflow === facts.workflowUid) {
    throw new ApiFailure(
      'Invalid',
      'the Workflow of this dead letter no longer exists, so nothing would use its result: delete the dead letter',
    );
  }
  if (object.workflow !== undefined) {
    const patch = `kubectl patch workflows.arpeggio.dev ${object.workflow} --type merge -p '{"spec":{"retryFailed":1}}'`;
    const why =
      `this dead letter belongs to Workflow ${object.workflow}, which has recorded the attempt as failed and ` +
      'would ignore a new result';
    throw new ApiFailure('Invalid', `${why}: retry the Workflow instead, with ${patch} or a higher number`);
  }
  if (facts.expires !== undefined && msOf(facts.expires) <= Date.now()) {
    const why = `the task expired at ${facts.expires}, so no worker would run it`;
    throw new ApiFailure('Invalid', `${why}: send a new task, and delete this dead letter`);
  }
}

/** Whether a merge patch sets the label `send` to `again`, and nothing else. */
function isSendAgain(change: unknown): boolean {
  const { metadata, ...others } = fieldsOf(change);
  const { labels, ...otherMetadata } = fieldsOf(metadata);
  const { send, ...otherLabels } = fieldsOf(labels);
  return send === 'again' && [others, otherMetadata, otherLabels].every((each) => Object.keys(each).length === 0);
}
