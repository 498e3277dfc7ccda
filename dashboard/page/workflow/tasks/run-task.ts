import type { WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';

/**
 * One task of a Workflow's run, as the data API lists it under `workflowtasks`. The Tasks and Timeline tabs of the
 * dashboard show these.
 */
export type RunTask = WorkflowTaskFields & { readonly metadata: { readonly name: string; readonly uid: string } };
