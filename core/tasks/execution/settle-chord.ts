// Decides what to do after the last member of a Celery chord's header has reported: publish the chord's body, or fail
// it.
import { entries } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { DecodeError } from '#core/celery/decode-error.ts';
import { decodeSignature, decodeString, signature, type Signature } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { applyDecodedSignature } from './apply-signature.ts';
import { errbacksOf, unreachableTasksIn } from './unreachable-tasks.ts';
import type { RaisedError } from './outcome.ts';
import { failTask, noEffects, celeryError, type ChordPart, type TaskEffects } from './settle.ts';
import type { SettleContext } from './settle-context.ts';

/** Publishes the body with the members' results as its first argument, or fails it if a member failed. */
export function settleChord(
  member: TaskMessage,
  part: ChordPart,
  listOrError: { readonly listText: JsonText } | { readonly error: RaisedError },
  context: SettleContext,
): TaskEffects {
  const body = decodeSignature(part.body);
  if (!body.ok) return failUnreadable(member, part, body.error, context);
  if ('error' in listOrError) return failBody(member, body.value, listOrError.error, context);
  const applied = applyDecodedSignature(body.value, { parent: member, args: [listOrError.listText], context });
  if (applied.ok) return { ...noEffects, publish: applied.value.drafts, chords: applied.value.chords };
  return failBody(member, body.value, unpublished(applied.error), context);
}

/** Fails a body that will never run, so that nobody waits for its results forever. */
function failBody(member: TaskMessage, body: Signature, raised: RaisedError, context: SettleContext): TaskEffects {
  const { task, argsText, kwargsText } = body;
  const tasks = unreachableTasksIn(body);
  const id = tasks.find((each) => each.id !== undefined)?.id ?? context.newId();
  const embed = { callbacks: [], errbacks: errbacksOf(body), chain: [], chord: undefined };
  const asMessage = { ...member, task, argsText, kwargsText, id, group: null, groupIndex: null, parentId: null, embed };
  return failTask(asMessage, raised, context, tasks);
}

/**
 * Fails a body that is not a valid signature, provided that the id under which its result is awaited can still be read.
 */
function failUnreadable(member: TaskMessage, part: ChordPart, error: DecodeError, context: SettleContext): TaskEffects {
  const id = decodeString(entries(entries(part.body)?.get('options') ?? '')?.get('task_id'));
  if (id === undefined) return noEffects;
  const options = new Map([['task_id', JSON.stringify(id) as JsonText]]);
  return failBody(member, signature('unknown', { options }), unpublished(error), context);
}

function unpublished({ message }: DecodeError): RaisedError {
  return celeryError('ChordError', `the body of the chord could not be published: ${message}`);
}
