import { parseDurationMs } from '#core/base/duration.ts';
import { plainNumber } from '#core/base/json-text.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { RunFacts } from '#core/runs/workflow/decide/evaluate-conditions.ts';
import type { RunSettings } from './run-settings.ts';

/** Extracts the engine's settings for a run (suspend, cancel, deadline, retries) from a Workflow's parsed spec. */
export function runSettingsOf({ metadata }: { readonly metadata: RunFacts }, spec: WorkflowSpec): RunSettings {
  const { deadline, maxParallel, retryFailed } = spec;
  return {
    ...stopSettingsOf(spec),
    deadlineMs: deadline === undefined ? undefined : parseDurationMs(deadline),
    maxParallel: maxParallel === undefined ? undefined : plainNumber(maxParallel),
    retryFailed: plainNumber(retryFailed ?? 0),
    ...(spec.retrySetup === true ? { retrySetup: true } : {}),
    ...(spec.retryItems === true ? { retryItems: true } : {}),
    ...(spec.showResult === false ? { hidesResults: true } : {}),
    ...(spec.noCache === true ? { noCache: true } : {}),
    run: { name: metadata.name, namespace: metadata.namespace, uid: metadata.uid },
  };
}

/** A cancel overrides `suspend`, also after the outcome is decided. The handlers of that run could not end otherwise. */
function stopSettingsOf(spec: WorkflowSpec): Pick<RunSettings, 'suspended' | 'cancel' | 'cancelHandlers'> {
  if (spec.cancel !== true) return { suspended: spec.suspend ?? false, cancel: false };
  return { suspended: false, cancel: true, ...(spec.cancelHandlers === true && { cancelHandlers: true }) };
}
