import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { elementSchema } from '#core/resources/workflow/element.ts';
import { mapLeaves } from '#core/resources/workflow/map.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { retrySchema } from '#core/resources/workflow/retry.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { runFields } from '#core/resources/workflow/workflow.ts';

const pages = [
  'workflows',
  'maps',
  'conditions',
  'repeat',
  'retries',
  'failures',
  'signals',
  'cache',
  'streams-and-arrays',
]
  .map((name) => readFileSync(new URL(`../../../docs/write/${name}.md`, import.meta.url), 'utf8'))
  .join('\n');
const snippets = [...pages.matchAll(/^```yaml\n([\s\S]*?)^```$/gm)].map(([, text = '']) => text);

/** Every key that stands somewhere in a value. */
function keysOf(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const own = Array.isArray(value) ? [] : Object.keys(value);
  return [...own, ...Object.values(value).flatMap(keysOf)];
}

describe('the docs on writing workflows', () => {
  test('contain more than 12 YAML examples', () => {
    expect(snippets.length).toBeGreaterThan(12);
  });

  test.each(
    snippets.map((text, index) => ({ title: `${index + 1}: ${text.split('\n').slice(1, 3).join(' ').trim()}`, text })),
  )('contain only examples that are valid Workflows: $title', ({ text }) => {
    const { spec } = load(text) as { spec: unknown };
    const parsed = parseWorkflowSpec(spec);
    expect(parsed.ok ? '' : summariseProblems(parsed.error)).toBe('');
  });

  test("show every field of a Workflow's spec in an example, except fields that have their own page", () => {
    const used = new Set(snippets.flatMap((text) => keysOf(load(text))));
    const fields = [elementSchema.shape, mapLeaves, { each: 0 }, retrySchema.shape, runFields].flatMap((shape) =>
      Object.keys(shape),
    );
    // What is asked of a run that is there has a page of its own, and so have templates, limits and the canvases of Celery clients.
    const elsewhere = [
      'cancel',
      'retryFailed',
      'retryItems',
      'retrySetup',
      'cancelHandlers',
      'celeryCanvas',
      'template',
      'expanded',
      'limit',
    ];
    expect(fields.filter((field) => !used.has(field) && !elsewhere.includes(field))).toEqual([]);
  });
});
