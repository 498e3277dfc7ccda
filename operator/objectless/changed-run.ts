import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import type { ObjectlessRequest } from '#io/objectless/run-queries.ts';
import { isLive, settingsOf } from '../controllers/workflow/workflow-settings.ts';

/** As for an object, each change raises `resourceVersion`, and a change of the spec raises `generation`. */
function changed(run: ObjectlessRun, change: Partial<ObjectlessRun>): ObjectlessRun {
  const resourceVersion = String(Number(run.metadata.resourceVersion) + 1);
  const generation = run.metadata.generation + Number('spec' in change);
  return { ...run, ...change, metadata: { ...run.metadata, resourceVersion, generation } };
}

/** `null` in the patch removes a field. */
export function withStatus(run: ObjectlessRun, patch: object): ObjectlessRun {
  const status: Record<string, unknown> = { ...run.status };
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) Reflect.deleteProperty(status, name);
    else if (value !== undefined) status[name] = value;
  }
  return changed(run, { status });
}

export function withSpec(run: ObjectlessRun, patch: object): ObjectlessRun {
  return changed(run, { spec: { ...(run.spec as object), ...patch } });
}

export function withWanted(run: ObjectlessRun, isWanted: boolean): ObjectlessRun {
  return changed(run, { objectless: { ...run.objectless, isWanted } });
}

/** The API server has refused its Workflow. A quota may have room later, so a run that is owed one stays so. */
export function withRefusal(run: ObjectlessRun, why: string): ObjectlessRun {
  const isOwed = run.objectless.isOwed === true && why.includes('exceeded quota');
  return changed(run, { objectless: { ...run.objectless, isWanted: false, isOwed } });
}

/** The change of the spec that does what was asked. Undefined if there is nothing to do. */
export function askedSpec(workflow: Workflow, request: Exclude<ObjectlessRequest, 'Workflow'>): object | undefined {
  const { cancel, retryFailed } = settingsOf(workflow);
  if (request === 'Cancel') return isLive(workflow) && !cancel ? { cancel: true } : undefined;
  const again = { cancel: false, retryFailed: retryFailed + 1 };
  const helps = !isLive(workflow) && isLive({ ...workflow, spec: { ...(workflow.spec as object), ...again } });
  return helps ? again : undefined;
}
