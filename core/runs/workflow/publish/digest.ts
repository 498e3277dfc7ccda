// Defines the digest of a Workflow's spec, by which the operator detects that the immutable part of the spec has
// changed since the run began.
import { canonicalJson, type JsonText } from '#core/base/json-text.ts';
import { mutableSpecKeys, runFields } from '#core/resources/workflow/workflow.ts';

/**
 * Returns the text whose SHA-256 is the digest: the spec as the API server returns it, sorted, without mutable fields.
 * The steps of a sent canvas follow from `celeryCanvas`. They are left out, so that the digest is the same before and
 * after the API server has reformatted their numbers.
 */
export function frozenSpecText(spec: object): JsonText {
  const isSent = typeof Reflect.get(spec, 'celeryCanvas') === 'string';
  const isStep = (key: string): boolean => key === 'finally' || !Object.hasOwn(runFields, key);
  const isIncluded = (key: string): boolean => !mutableSpecKeys.includes(key) && !(isSent && isStep(key));
  return canonicalJson(Object.fromEntries(Object.entries(spec).filter(([key]) => isIncluded(key))));
}
