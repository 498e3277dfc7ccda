// Validates a merge patch that a user sends to the data API for a CanvasRun (a run without a Workflow object), and
// translates it into a request to the operator: create the run's Workflow, or cancel or retry the run. No other field
// of a CanvasRun can be changed.
import { fieldsOf, type Fields } from '#core/base/json-fields.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { retryableStates } from '#core/reports/why/runs/next-round.ts';
import type { CanvasRun } from './show-canvas-run.ts';

/** What the operator can be asked to do with a CanvasRun. `Workflow` promotes it. */
export type CanvasRunAction = 'Workflow' | 'Cancel' | 'Retry';

/**
 * Returns the action that a merge patch requests, or undefined if it changes nothing. Fails with a message that says
 * what to do instead.
 */
export function actionOfPatch(patch: unknown, run: CanvasRun): Result<CanvasRunAction | undefined, string> {
  const { name, namespace } = run.metadata;
  const { spec, metadata, apiVersion: _version, kind: _kind, ...others } = fieldsOf(patch);
  const { uid: _uid, resourceVersion: _resourceVersion, ...inMetadata } = fieldsOf(metadata);
  const { promote, cancel, retryFailed, ...inSpec } = fieldsOf(spec);
  const [other] = [...pathsOf('spec.', inSpec), ...pathsOf('metadata.', inMetadata), ...pathsOf('', others)];
  const promoteCommand = `kubectl arpeggio promote ${name} -n ${namespace}`;
  if (other !== undefined)
    return fail(
      `${other} cannot be changed while run ${name} has no Workflow object; create one with ${promoteCommand}`,
    );
  const invalid = Object.entries({ promote, cancel }).find(([, value]) => typeof (value ?? false) !== 'boolean');
  if (invalid !== undefined) return fail(`spec.${invalid[0]} is ${JSON.stringify(invalid[1])}; give true or false`);
  const action = cancelOrRetryOf({ cancel, retryFailed }, run);
  if (!action.ok || promote !== true) return action;
  return action.value === undefined
    ? ok('Workflow')
    : fail('spec.promote cannot be combined with another change; set it first');
}

function cancelOrRetryOf({ cancel, retryFailed }: Fields, run: CanvasRun): Result<CanvasRunAction | undefined, string> {
  const now = fieldsOf(run.spec);
  const before = Number(now['retryFailed'] ?? 0);
  if (retryFailed !== undefined && retryFailed !== before) return validateRetry({ cancel, retryFailed }, before, run);
  if (cancel === true) return ok(now['cancel'] === true ? undefined : 'Cancel');
  const undoesCancel = cancel !== undefined && now['cancel'] === true;
  return undoesCancel
    ? fail('spec.cancel can be reset to false only if retryFailed is increased at the same time')
    : ok(undefined);
}

function validateRetry(
  { cancel, retryFailed }: Fields,
  before: number,
  { metadata, status }: CanvasRun,
): Result<CanvasRunAction, string> {
  if (retryFailed !== before + 1) return fail(`spec.retryFailed is ${JSON.stringify(retryFailed)}; give ${before + 1}`);
  if (cancel === true) return fail('spec.cancel is true, so nothing would run again; leave it out');
  const { state = 'Pending' } = status ?? {};
  return retryableStates.has(state)
    ? ok('Retry')
    : fail(`${metadata.name} is ${state}; only a run that failed or was cancelled can run again`);
}

/** The UID that a patch names as its precondition, if any. */
export function uidOfPatch(patch: unknown): unknown {
  return fieldsOf(fieldsOf(patch)['metadata'])['uid'];
}

function pathsOf(prefix: string, fields: Fields): readonly string[] {
  return Object.keys(fields).map((key) => prefix + key);
}
