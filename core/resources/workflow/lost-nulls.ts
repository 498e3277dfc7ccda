// Builds CEL expressions for admission policies that detect null arguments lost by `kubectl apply`. Client-side apply
// drops every key whose value is null, so a task would be called without that argument. The expressions search the
// last-applied-configuration annotation, which still has the original JSON.

const key = `'kubectl.kubernetes.io/last-applied-configuration'`;
const annotation = `object.metadata.annotations[${key}]`;
/**
 * The API server limits the cost of an expression, so a longer annotation is not searched. If it contains any null, an
 * argument is assumed to have been dropped.
 */
const maxAnnotationLength = 200_000;

const open = '[\\[{]';
const close = '[\\]}]';
const part = '[^\\[\\]{}"]|"[^"]*"';
/** Matches a complete pair of brackets, with others nested inside it up to `depth`. */
const balancedBrackets = (depth: number): string =>
  `${open}(${part}${depth === 0 ? '' : `|${balancedBrackets(depth - 1)}`})*${close}`;

/** Matches a key with the value null inside the arguments of tasks. The JSON must not contain escaped quotes. */
const nullWithin = (keys: string, start = open): string =>
  `"(${keys})":${start}(${part}|${balancedBrackets(2)}|${open})*:null`;
export const lostNullPattern = nullWithin('args|kwargs|over');

/** Like `buildKeptArgumentsExpression`, for the values of template parameters, which are under `valuesKey`. */
export function buildKeptValuesExpression(valuesKey: 'parameters' | 'default'): string {
  const lacksKey = `has(object.metadata.annotations) && ${key} in object.metadata.annotations && !${annotation}.contains('"${valuesKey}":')`;
  // A list under `parameters` declares those of a template. Only an object has values.
  const pattern = nullWithin(valuesKey, valuesKey === 'parameters' ? '[{]' : open);
  return `(${lacksKey}) || ${buildKeptArgumentsExpression(pattern)}`;
}

/** The CEL expression that is true when `kubectl apply` dropped no argument from a Workflow. */
export function buildKeptArgumentsExpression(pattern = lostNullPattern): string {
  const text = `${annotation}.replace('\\\\\\\\', '').replace('\\\\"', '')`;
  return [
    `!has(object.metadata.annotations)`,
    `!(${key} in object.metadata.annotations)`,
    `!${text}.contains('":null')`,
    `(size(${annotation}) <= ${maxAnnotationLength} && !${text}.matches(r'${pattern}'))`,
  ].join(' || ');
}

/**
 * The CEL expression that is true when `kubectl apply` sends the same spec as the last time. kubectl then restores the
 * null keys in lists that it dropped the first time, and a plain comparison would report a change.
 */
export function buildSameFileExpression(): string {
  const before = `oldObject.metadata.annotations[${key}]`;
  const spec = `'},"spec":{'`;
  return [
    `has(request.options.fieldManager) && request.options.fieldManager in ['kubectl', 'kubectl-client-side-apply']`,
    `has(object.metadata.annotations) && ${key} in object.metadata.annotations`,
    `has(oldObject.metadata.annotations) && ${key} in oldObject.metadata.annotations`,
    `${before}.contains(${spec}) && ${annotation}.endsWith(${spec} + ${before}.split(${spec}, 2)[1])`,
  ].join(' && ');
}
