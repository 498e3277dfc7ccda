// Flattens the failures of a run into one row for each failed item or task, for the JSON that the CLI prints.
import { defined } from '#core/base/defined.ts';
import type { WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';

/** A failed task, or an element that failed without a task. */
export interface ShownFailure
  extends
    Pick<WorkflowTaskFields, 'path' | 'itemPath' | 'errorType' | 'errorMessage'>,
    Partial<Pick<WorkflowTaskFields, 'task' | 'state'>> {
  readonly failedItems?: Readonly<WorkflowTaskFields['failedItems']>;
}

/** A failed map item, or a failure outside any map. Users' scripts rely on these fields. */
export interface FailureRow extends Omit<ShownFailure, 'failedItems'> {
  /** The item's index in the innermost map. */
  readonly item?: number;
  /** The item as JSON text. */
  readonly value?: string;
}

/** Returns one row for each item. All items of a failed chunk or batch share its error. */
export function failureRows({
  path,
  task,
  state,
  failedItems,
  itemPath,
  errorType,
  errorMessage,
}: ShownFailure): FailureRow[] {
  return (failedItems ?? [undefined]).map((item) => ({
    path,
    ...defined({ task, item: item?.index, itemPath: item && itemPath?.with(-1, item.index), value: item?.value }),
    ...defined({ state, errorType, errorMessage }),
  }));
}
