// Part of `arpeggio check`: finds the CEL expressions in the `when` fields of a Workflow, and warns about common
// pitfalls in them.
import { payloadKeys } from '#core/resources/validation/empty-keys.ts';
import { parseCondition } from '#core/expressions/condition.ts';
import { pitfallsOf } from '#core/expressions/pitfalls.ts';
import { parseRetryCondition } from '#core/expressions/retry-condition.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import type { Manifest } from '../manifest/manifest.ts';

/** Warns about conditions that are valid but probably do not mean what the author intended. */
export function checkConditions(manifest: Manifest, spec: WorkflowSpec): readonly Finding[] {
  return conditionsIn(spec, 'spec').flatMap(({ path, text }) => {
    const read = path.endsWith('.retry.when') ? parseRetryCondition(text) : parseCondition(text);
    const pitfalls = read.ok ? pitfallsOf(read.value) : [];
    return pitfalls.map((message) => findingOf(manifest, path, { severity: 'warning', message }));
  });
}

function conditionsIn(value: unknown, path: string): readonly { readonly path: string; readonly text: string }[] {
  if (Array.isArray(value)) return value.flatMap((each, index) => conditionsIn(each, `${path}[${index}]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    if (payloadKeys.has(key)) return [];
    const at = `${path}.${key}`;
    return key === 'when' && typeof inner === 'string' ? [{ path: at, text: inner }] : conditionsIn(inner, at);
  });
}
