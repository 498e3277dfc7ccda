import { mutableSpecKeys } from './workflow.ts';

/**
 * Builds the CEL expression that makes a Workflow's spec immutable: except for the mutable keys, every key must keep
 * its value, and none may appear or disappear. It is used in an admission policy, which compares without types and so
 * also covers the levels below the unrolled schema. A rule in the CRD would not see those.
 */
export function buildFrozenSpecExpression(mutableKeys: readonly string[] = mutableSpecKeys): string {
  const mutable = `[${mutableKeys.map((key) => `'${key}'`).join(', ')}]`;
  // A key with the value null counts as absent, so it may appear and disappear.
  const oldValue = '(k in oldObject.spec ? oldObject.spec[k] : null)';
  return [
    `object.spec.all(k, k in ${mutable} || object.spec[k] == ${oldValue})`,
    `oldObject.spec.all(k, k in ${mutable} || k in object.spec || oldObject.spec[k] == null)`,
  ].join(' && ');
}
