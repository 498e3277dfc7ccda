// Seals the arguments, headers and result of a Workflow that an app sent, and opens them again. Only Workflow objects
// are sealed, because the role `view` reads those directly. What Redis and PostgreSQL store is redacted by the data API.
import { fieldsOf } from '#core/base/json-fields.ts';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { isSameInSpec } from '#core/runs/from-celery/spec/spec-value.ts';
import { redactSpec, splitAnnotations, splitResult } from '#core/resources/sealing/redact.ts';
import { confidentialPartOf, encodeSealedField, isSealed, sealedFieldOf } from '#core/resources/sealing/sealed-run.ts';
import { isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { runFields, type Workflow } from '#core/resources/workflow/workflow.ts';
import { packOutline } from '../compression/packed-canvas.ts';
import type { KubeObject } from '../kube/object.ts';
import { SealKeyUnavailable, type SealKeys, type SealTarget } from './seal-keys.ts';

/** The plaintext of a sealed spec. */
interface SealedValues {
  readonly steps: Fields;
  readonly annotations: Readonly<Record<string, string>>;
}

export interface OpenFailure {
  readonly reason: 'SealKeyMissing' | 'Invalid';
  readonly message: string;
}

/** The run fields that are sealed with the steps. With `showResult`, nobody can recreate a Workflow to see its result. */
const sealedRunFields: ReadonlySet<string> = new Set(['finally', 'template', 'expanded', 'celeryCanvas', 'showResult']);

function splitSpec(spec: unknown): { readonly steps: Fields; readonly settings: Fields } {
  const { steps = [], settings = [] } = Object.groupBy(Object.entries(fieldsOf(spec)), ([key]) =>
    Object.hasOwn(runFields, key) && !sealedRunFields.has(key) ? 'settings' : 'steps',
  );
  return { steps: Object.fromEntries(steps), settings: Object.fromEntries(settings) };
}

function targetOf({ metadata: { namespace = '', name } }: KubeObject, part: SealTarget['part']): SealTarget {
  return { namespace, name, part };
}

/** The spec as the role `view` sees it. Without `ciphertext` it is only for display, and a copy of it is invalid. */
export function sealedSpecOf(spec: unknown, ciphertext = ''): Fields {
  const shown = redactSpec(fieldsOf(spec));
  const outline = packOutline(spec) ?? '';
  const fits = Buffer.byteLength(stringifyJson(shown)) + ciphertext.length + outline.length <= limits.specBytes;
  return { ...shown, celeryCanvas: encodeSealedField({ ciphertext, outline: fits ? outline : '' }) };
}

/** Returns the manifest to create. Its templates must have been copied into it. Throws what `SealKeys.seal` throws. */
export async function sealWorkflow<T extends KubeObject>(workflow: T, keys: SealKeys): Promise<T> {
  const { metadata, spec } = workflow as KubeObject as Workflow;
  const { shown, hidden } = splitAnnotations(metadata.annotations);
  const values: SealedValues = { steps: splitSpec(spec).steps, annotations: hidden };
  const ciphertext = await keys.seal(stringifyJson(values), targetOf(workflow, 'spec'));
  return { ...workflow, metadata: { ...metadata, annotations: shown }, spec: sealedSpecOf(spec, ciphertext) };
}

/** Returns the Workflow as it was before it was sealed, and any other unchanged. Throws what `SealKeys.open` throws. */
export async function openWorkflow(workflow: Workflow, keys: SealKeys): Promise<Result<Workflow, OpenFailure>> {
  const field = sealedFieldOf(workflow.spec);
  if (field === undefined) return ok(workflow);
  const text = await keys.open(field.ciphertext, targetOf(workflow, 'spec'));
  if (!text.ok) return fail(openFailures[text.error]);
  const { steps, annotations } = parseJson(text.value) as SealedValues;
  const { steps: shown, settings } = splitSpec(workflow.spec);
  // Reviewers and admission policies see only the redacted steps, so no others may run.
  if (!isSameInSpec({ ...shown, celeryCanvas: null }, redactSpec(steps))) return fail(openFailures.Rejected);
  const { metadata, status } = workflow;
  return ok({
    ...workflow,
    metadata: { ...metadata, annotations: { ...metadata.annotations, ...annotations } },
    spec: { ...settings, ...steps },
    ...(status && { status: await openStatus(workflow, status, keys) }),
  });
}

/** Like `openWorkflow`, for callers that can do without the values. */
export async function openIfPossible<T extends CachedWorkflow>(workflow: T, keys: SealKeys): Promise<T | Workflow> {
  const opened = isTrimmed(workflow) ? undefined : await openWorkflow(workflow, keys);
  return opened?.ok === true ? opened.value : workflow;
}

const openFailures = {
  KeyMissing: {
    reason: 'SealKeyMissing',
    message:
      "the arguments were sealed with a key that is not in the operator's key Secret; add that key from a backup " +
      'to the Secret, or cancel the run and send the canvas again',
  },
  Rejected: {
    reason: 'Invalid',
    message:
      'spec.celeryCanvas: holds arguments that were sealed for another namespace, name or steps; restore a backup ' +
      'into a namespace of the original name, and repeat a run by resubmitting the unchanged Workflow there',
  },
} as const satisfies Record<string, OpenFailure>;

/** Moves the result in a status patch to `sealedResult`, if the Workflow is sealed and does not ask to show it. */
export async function sealResult<T extends WorkflowStatus>(
  workflow: CachedWorkflow,
  status: T,
  keys: SealKeys,
): Promise<T> {
  if (!('result' in status) || isTrimmed(workflow) || !isSealed(workflow.spec)) return status;
  if (confidentialPartOf(workflow.spec) === 'Arguments') return status;
  const { shown, hidden } = splitResult(status);
  try {
    return { ...shown, sealedResult: await keys.seal(stringifyJson(hidden), targetOf(workflow, 'status')) };
  } catch (error) {
    // The run must end all the same. Its result is in the result store.
    if (error instanceof SealKeyUnavailable) return shown;
    throw error;
  }
}

async function openStatus(workflow: Workflow, all: WorkflowStatus, keys: SealKeys): Promise<WorkflowStatus> {
  const { sealedResult, ...status } = all;
  const text = sealedResult === undefined ? undefined : await keys.open(sealedResult, targetOf(workflow, 'status'));
  return text?.ok === true ? { ...status, ...fieldsOf(parseJson(text.value)) } : status;
}
