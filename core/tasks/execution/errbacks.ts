// Builds the messages that call the errbacks (`link_error`) of a failed task, with the arguments that Celery would
// pass.
import { prepend } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { encodeException } from '#core/celery/results/exception.ts';
import { decodeSignature, type Signature } from '#core/celery/signature.ts';
import type { TaskMessage, TaskMessageDraft } from '#core/celery/task-message.ts';
import { groupTuple, taskTuple } from './apply-signature.ts';
import { withOptions } from './composite-signatures.ts';
import type { RaisedError } from './outcome.ts';
import type { SettleContext } from './settle-context.ts';
import { messageDraftOf } from './task-draft.ts';

/** The failed task, as an errback gets it. */
export type FailedTask = Pick<
  TaskMessage,
  'id' | 'task' | 'argsText' | 'kwargsText' | 'retries' | 'rootId' | 'parentId'
>;

interface Errbacks {
  readonly drafts: readonly TaskMessageDraft[];
  readonly children: readonly JsonText[];
}

/**
 * The errbacks of a failed task as one group, which is how Celery publishes errbacks that it cannot call itself. An
 * errback that this worker knows and that takes more than one argument gets `(request, exc, traceback)` as JSON. Any
 * other gets the id of the failed task.
 */
export function errbackDrafts(message: TaskMessage, raised: RaisedError, context: SettleContext): Errbacks {
  const { errbacks } = message.embed;
  if (errbacks.length === 0) return { drafts: [], children: [] };
  const group = context.newId();
  const drafts = errbacks.flatMap((text, index) => {
    const errback = decodeSignature(text);
    if (!errback.ok) return [];
    const argsText = errbackArgs(errback.value, message, raised, context);
    const member = withOptions({ ...errback.value, argsText }, [
      ['group_id', stringifyJson(group)],
      ['group_index', stringifyJson(index)],
    ]);
    return [messageDraftOf(member, { parent: message, args: [], context })];
  });
  return {
    drafts,
    children: [
      groupTuple(
        group,
        drafts.map(({ id }) => taskTuple(id)),
      ),
    ],
  };
}

/** The arguments of an errback's call. */
export function errbackArgs(
  errback: Signature,
  failed: FailedTask,
  raised: RaisedError,
  context: Pick<SettleContext, 'arityOf'>,
): JsonText {
  if (errback.immutable) return errback.argsText;
  const failureArgs = takesFailure(errback.task, context)
    ? [requestText(failed), encodeException(raised.exception), stringifyJson(raised.traceback)]
    : [stringifyJson(failed.id)];
  return failureArgs.reduceRight((rest, each) => prepend(each, rest), errback.argsText);
}

/**
 * Whether an errback takes more than one positional argument. Celery makes the same check on the functions that it
 * knows.
 */
export function takesFailure(task: string, { arityOf }: Pick<SettleContext, 'arityOf'>): boolean {
  return (arityOf(task) ?? 0) > 1;
}

function requestText({ id, task, retries, rootId, parentId, argsText, kwargsText }: FailedTask): JsonText {
  const fixed = stringifyJson({ id, task, retries, root_id: rootId, parent_id: parentId });
  return `${fixed.slice(0, -1)},"args":${argsText},"kwargs":${kwargsText}}` as JsonText;
}
