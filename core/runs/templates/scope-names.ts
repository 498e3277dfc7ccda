// Keeps the names of a template inside it when it is copied into a run, by prefixing them with its scope: the names of
// the template steps that lead to it. In the scope `outer.inner`, the step `load` becomes `outer__inner__load`, and the
// signal `sign-off` becomes `outer.inner.sign-off`.
import { isRawNumber } from '#core/base/json-text.ts';
import { parseSyntax } from '#core/resources/expressions/read-expression.ts';
import { childNodesOf, fieldOf, type SyntaxNode } from '#core/resources/expressions/syntax.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import { isNamedResult, resultReferenceOf } from '#core/resources/workflow/named-result.ts';
import { checksumOfJson, type TemplateReference } from '#core/resources/templates/template-reference.ts';
import {
  isFields,
  isTemplateStep,
  mapElements,
  rootPosition,
  templateStepsIn,
} from '#core/resources/templates/template-steps.ts';

/** The key under which a template step carries its scope until it is expanded. */
export const scopeKey = '$scope';

const maxNameLength = 63;

/**
 * Gives each template step of a spec its scope. That is its name or else its template's, with a number if an earlier
 * step has taken that.
 */
export function withScopes(spec: Fields, outer?: string): Fields {
  const taken = new Set(templateStepsIn(spec).map(({ name }) => name));
  const counts = new Map<string, number>();
  const freeName = (stem: string): string => {
    const count = (counts.get(stem) ?? 0) + 1;
    counts.set(stem, count);
    const name = count === 1 ? stem : `${stem}_${count}`;
    if (taken.has(identifierOf(name))) return freeName(stem);
    taken.add(identifierOf(name));
    return name;
  };
  return mapElements(spec, rootPosition, (element) => {
    if (!isTemplateStep(element)) return element;
    const { name, template } = element as { readonly name?: string; readonly template: TemplateReference };
    const own = name ?? freeName(template.name.replaceAll('.', '-'));
    return { ...element, [scopeKey]: outer === undefined ? own : `${outer}.${own}` };
  });
}

/**
 * Prefixes every name and every reference to one. Call it before parameters are filled in, because their values refer
 * to names outside. Handlers cannot have named steps, so there it drops the names that nothing refers to.
 */
export function withScopedNames(body: Fields, scope: string, isHandler: boolean): Fields {
  const used = new Set<string>();
  const refer = (name: string): string => {
    used.add(name);
    return scopedName(scope, name);
  };
  const renamed = withRenamedResults(body, refer) as Fields;
  const rename = (element: Fields): Fields => {
    const { name, ...rest } = element;
    const { when, wait, repeat, dependsOn } = rest;
    const scoped: Record<string, unknown> = rest;
    if (Array.isArray(dependsOn)) scoped['dependsOn'] = (dependsOn as string[]).map(refer);
    if (typeof name === 'string' && (!isHandler || used.has(name))) scoped['name'] = scopedName(scope, name);
    if (when !== undefined) scoped['when'] = withRenamedSteps(when, refer);
    if (typeof wait === 'string') scoped['wait'] = `${scope}.${wait}`;
    if (isFields(repeat) && 'until' in repeat)
      scoped['repeat'] = { ...repeat, until: withRenamedSteps(repeat['until'], refer) };
    return scoped;
  };
  return rename(mapElements(renamed, rootPosition, rename));
}

/** A name that would be too long keeps its end, after a hash of the whole. */
function scopedName(scope: string, name: string): string {
  const whole = `${identifierOf(scope.replaceAll('.', '__'))}__${name}`;
  if (whole.length <= maxNameLength) return whole;
  const hash = `_${checksumOfJson(whole)}_`;
  return hash + whole.slice(hash.length - maxNameLength);
}

function identifierOf(text: string): string {
  return text.replaceAll('-', '_').replace(/^(?=\d)/, '_');
}

function withRenamedResults(value: unknown, rename: (name: string) => string): unknown {
  if (isNamedResult(value)) {
    const { name, field = [] } = resultReferenceOf(value.$result);
    return { $result: [rename(name), ...field].join('.') };
  }
  if (Array.isArray(value)) return value.map((item) => withRenamedResults(item, rename));
  if (!isFields(value) || isRawNumber(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withRenamedResults(item, rename)]));
}

/** Renames each `steps.NAME` of a condition. It uses the syntax tree, so that strings in the condition stay as they are. */
function withRenamedSteps(text: unknown, rename: (name: string) => string): unknown {
  if (typeof text !== 'string') return text;
  const root = parseSyntax(text);
  let renamed = text;
  for (const { start, end, name } of root === undefined ? [] : stepAccessesIn(root))
    renamed = renamed.slice(0, start) + renamed.slice(start, end).replace(name, rename(name)) + renamed.slice(end);
  return renamed;
}

/** The spans of `.NAME` or `["NAME"]` after `steps`, the last one first. */
function stepAccessesIn(node: SyntaxNode): readonly { start: number; end: number; name: string }[] {
  const access = fieldOf(node);
  if (access?.of.op === 'id' && access.of.args === 'steps')
    return [{ start: access.of.end, end: node.end, name: access.field }];
  return childNodesOf(node)
    .flatMap(stepAccessesIn)
    .toSorted((one, other) => other.start - one.start);
}
