import type { Workflow } from '../workflow/workflow.ts';
import { dataApiGroupVersion } from './data-api-group.ts';

/**
 * Whether a run is a CanvasRun from the data API rather than a Workflow. Both have the same fields, so the same code
 * displays both.
 */
export function isCanvasRun(run: Pick<Workflow, 'apiVersion'>): boolean {
  return (run.apiVersion as string) === dataApiGroupVersion;
}
