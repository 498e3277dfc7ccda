import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import type { Manifest } from '../manifest/manifest.ts';

/**
 * Part of `arpeggio check`: warns about a Workflow that is created with `cancel: true`. That is valid, but no task
 * would run.
 */
export function checkRun(manifest: Manifest, { cancel, retryFailed = 0 }: WorkflowSpec): readonly Finding[] {
  if (cancel !== true) return [];
  const again = retryFailed > 0 ? ', and retryFailed has no effect while cancel is true' : '';
  const message = `a run that is created with cancel: true is cancelled before its first task${again}; set it to false`;
  return [findingOf(manifest, 'spec.cancel', { severity: 'warning', message })];
}
