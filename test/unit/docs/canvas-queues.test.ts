import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';

/** The field `canvases` with its value, in braces or as an indented block. */
const canvasesField = /\bcanvases"?: *\{[^}]*\}|^( *)canvases: *(?:#.*)?(?:\n\1 +.*)+/gm;

test('every docs page, example and chart file that configures `canvases` on a TaskQueue also sets `workflowAfter`', () => {
  const files = globSync(
    ['README.md', '{docs,examples,python}/**/*.{md,yaml}', 'charts/*/{*.md,values.yaml,templates/NOTES.txt}'],
    { cwd: REPOSITORY, exclude: ['**/node_modules'] },
  );
  const fields = files.flatMap((file) =>
    [...readFileSync(join(REPOSITORY, file), 'utf8').matchAll(canvasesField)].map(([field]) => `${file}: ${field}`),
  );
  expect(fields.length).toBeGreaterThan(5);
  expect(fields.filter((field) => !field.includes('workflowAfter'))).toEqual([]);
});
