// Truncates a Workflow's status to its size limit before the operator writes it.
import { stringifyJson } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';

/** The lists of a status, in the order in which they are truncated. Failures go last. */
const lists = ['stages', 'steps', 'handlers', 'notStopped', 'failures'] as const;

/** Halves the lists until the status fits in `limits.statusBytes`. The checkpoint and the counts are never changed. */
export function fitStatus(status: WorkflowStatus): WorkflowStatus {
  let fitting = status;
  for (const list of lists) {
    for (let length = fitting[list]?.length ?? 0; length > 0 && !fits(fitting);) {
      length = Math.floor(length / 2);
      fitting = { ...fitting, [list]: fitting[list]?.slice(0, length) };
    }
  }
  return fitting;
}

function fits(status: WorkflowStatus): boolean {
  return !isLongerThan(stringifyJson(status), limits.statusBytes);
}
