// Finds the tasks in the rest of a Celery canvas that can no longer run after a failure or a dropped message. The
// caller stores a result for them, so that clients and chords do not wait forever.
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { decodeSignature, listOption, stringOption, type Signature } from '#core/celery/signature.ts';
import { bodyOf, chordParts, membersOf, stepsOf } from './composite-signatures.ts';
import { numberOption } from './task-draft.ts';

/** A task that will never run. Clients may wait for its result, and a chord for its report. */
export interface UnreachableTask {
  readonly id: string | undefined;
  readonly awaitedBy: { readonly groupId: string; readonly index: number | null; readonly body: JsonText } | undefined;
}

/**
 * The tasks of an element that cannot run because of a failure before it. In a chord only the body counts, because
 * nobody waits for its header.
 */
export function unreachableTasksOf(text: JsonText): readonly UnreachableTask[] {
  const decoded = decodeSignature(text);
  return decoded.ok ? unreachableTasksIn(decoded.value) : [];
}

export function unreachableTasksIn(signature: Signature): readonly UnreachableTask[] {
  const parts = partsOf(signature);
  const found = parts.length === 0 ? [taskOf(signature)] : parts.flatMap(unreachableTasksIn);
  return signature.subtaskType === 'chord'
    ? found
    : [...found, ...listOption(signature, 'chain').flatMap(unreachableTasksOf)];
}

/** The parts of a composite; none for a task. */
function partsOf(signature: Signature): readonly Signature[] {
  if (signature.subtaskType === 'chord') {
    const parts = chordParts(signature);
    return parts.ok ? [bodyOf(signature, parts.value.body)] : [];
  }
  if (signature.subtaskType !== 'chain' && signature.subtaskType !== 'group') return [];
  const id = signature.options.get('task_id') ?? nullText;
  const parts = signature.subtaskType === 'chain' ? stepsOf(signature) : membersOf(signature, id);
  return parts.ok ? parts.value : [];
}

function taskOf(signature: Signature): UnreachableTask {
  const body = signature.options.get('chord') ?? nullText;
  const groupId = stringOption(signature, 'group_id');
  const isAwaited = body !== nullText && groupId !== undefined;
  const index = numberOption(signature, 'group_index') ?? null;
  return { id: stringOption(signature, 'task_id'), awaitedBy: isAwaited ? { groupId, index, body } : undefined };
}

/** The errbacks to call when an element cannot run. Those of later steps are not called. */
export function errbacksOf(signature: Signature): readonly JsonText[] {
  if (signature.subtaskType !== 'group' && signature.subtaskType !== 'chord')
    return listOption(signature, 'link_error');
  return [...new Set(partsOf(signature).flatMap(errbacksOf))];
}
