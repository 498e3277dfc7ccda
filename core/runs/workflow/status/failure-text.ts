// Formats the failure of a step as a sentence for the message of a Workflow's `Succeeded` condition.
import type { StepFailure } from '#core/resources/workflow/workflow-status.ts';
import type { PositionOf } from '#core/runs/canvas/step-position.ts';

/** Readable replacements for Celery exception messages that say too little, by exception type. */
const readableMessages = new Map<string, (failure: StepFailure) => string>([
  ['NotRegistered', ({ task = '', pool }) => describeNotRegistered(task, pool)],
  ['SoftTimeLimitExceeded', () => 'the task ran longer than its soft time limit'],
]);

/** `pool` is the WorkerPool whose worker took the task, if that is known. It may not be the one that was meant to. */
export function describeNotRegistered(task: string, pool?: string): string {
  if (pool !== undefined) {
    return (
      `a worker of WorkerPool ${pool} took the task, and has not registered it; is the module of ${task} in ` +
      `that pool's image, or is the task meant for another pool on the same queue?${celeryNameHint(task)}`
    );
  }
  return (
    `the task is not registered in the worker that received it; is the module of ${task} in the pool's ` +
    `image?${celeryNameHint(task)}`
  );
}

/** A Celery task is registered as `tasks.add`, but users who see `def add` in the code often write `add`. */
function celeryNameHint(task: string): string {
  return task.includes('.') ? '' : ` Celery task names include the module, such as tasks.${task}`;
}

/** Says which step failed, with what error, and after how many attempts. */
export function describeStepFailure(failure: StepFailure, positionOf?: PositionOf): string {
  const { type, attempt = 0 } = failure;
  const tries = attempt === 0 ? '' : ` (attempt ${attempt + 1})`;
  const reason = reasonOf(failure);
  return `${describeFailedElement(failure, positionOf)} failed with ${type}${tries}${reason === '' ? '' : `: ${reason}`}`;
}

/**
 * Names the element as its author would search for it: `spec.chain[2]: train, task train_model for item 3`, or in a
 * sent canvas `task train_model for item 3 (step 3)`.
 */
export function describeFailedElement(failure: Omit<StepFailure, 'type' | 'step'>, positionOf?: PositionOf): string {
  const { path, name, task } = failure;
  const text = [...(name === undefined ? [] : [name]), ...(task === undefined ? [] : [`task ${task}`])].join(', ');
  const member = `${describeItem(failure)}${failure.pass === undefined ? '' : ` in pass ${failure.pass}`}`;
  const position = positionOf?.(path);
  if (position === undefined) return `${path}${text === '' ? '' : `: ${text}`}${member}`;
  if (text === '') return `${position === '' ? 'the canvas' : position}${member}`;
  return `${text}${member}${position === '' ? '' : ` (${position})`}`;
}

function describeItem({ item, items = 1, itemPath = [] }: Pick<StepFailure, 'item' | 'items' | 'itemPath'>): string {
  if (item === undefined) return '';
  const outer = itemPath.slice(0, -1).reverse();
  const own = items === 1 ? ` for item ${item}` : ` for items ${item} to ${item + items - 1}`;
  return [own, ...outer].join(' of item ');
}

/**
 * Returns the message without the path with which the engine's own messages begin, because the caller has named it
 * already.
 */
function reasonOf(failure: StepFailure): string {
  const { path, type, message = '' } = failure;
  const text = readableMessages.get(type)?.(failure) ?? message;
  return text.startsWith(`${path}: `) ? text.slice(path.length + 2) : text;
}
