import { readdirSync, readFileSync } from 'node:fs';
import { loadAll } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import { parseTemplate } from '#core/runs/templates/parse-template.ts';
import { resolveSpec } from '#core/runs/templates/resolve-template.ts';
import { taskQueueSpecSchema } from '#core/resources/task-queue/task-queue.ts';
import { workerPoolSpecSchema } from '#core/resources/worker-pool/worker-pool.ts';
import { loadTasks } from '#worker/tasks/load-tasks.ts';

type Manifest = { readonly kind: string; readonly metadata: { readonly name: string }; readonly spec: unknown };

const root = new URL('../../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');
const manifestsIn = (text: string): Manifest[] =>
  (loadAll(text) as (Manifest | null)[]).filter((each) => each !== null);

const folders = readdirSync(new URL('examples', root), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => `examples/${name}`)
  // It has its own dependencies and image. `test/integration/cli/example-project.test.ts` runs it.
  .filter((folder) => folder !== 'examples/image-pipeline');
/** Examples with an image of their own. Their tasks are in Python. */
const celeryFolders = ['celery-app', 'pytorch', 'open-model', 'hosted-api', 'search-index'].map(
  (name) => `examples/${name}`,
);
const typeScriptFolders = folders.filter((folder) => !celeryFolders.includes(folder));
const files = [
  'examples/pools.yaml',
  'examples/gpu-pools.yaml',
  'examples/queues-with-limits.yaml',
  'examples/rabbitmq-queues.yaml',
  'examples/celery-app/beat.yaml',
  'examples/model-release/pools.yaml',
  'examples/search-index/search.yaml',
  'examples/search-index/shards.yaml',
  ...celeryFolders.map((folder) => `${folder}/pools.yaml`),
  ...folders.map((folder) => `${folder}/workflow.yaml`),
];
const fromFiles = files.flatMap((file) => manifestsIn(read(file)).map((manifest) => ({ where: file, manifest })));
const fromPages = ['README.md', 'docs/start/gpu-pipeline.md'].flatMap((page) =>
  [...read(page).matchAll(/```yaml\n([\s\S]*?)```/g)]
    .flatMap(([, text]) => manifestsIn(text ?? ''))
    .map((manifest) => ({ where: page, manifest })),
);
const all = [...fromFiles, ...fromPages].map((each) => ({
  ...each,
  name: `${each.manifest.kind} ${each.manifest.metadata.name}`,
}));

/** Every task name that stands anywhere in a spec. */
function tasksIn(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(tasksIn);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) =>
    key === 'task' ? [String(each)] : key === 'args' || key === 'kwargs' ? [] : tasksIn(each),
  );
}

/** The tasks of a `tasks.py`, by the names under which Celery registers them. */
function celeryTasksIn(folder: string): ReadonlySet<string> {
  const found = read(`${folder}/tasks.py`).matchAll(/^@app\.task.*\ndef (\w+)/gm);
  return new Set([...found].map(([, name]) => `tasks.${name}`));
}

describe('the example manifests', () => {
  test('are more than 12 in number, so that the tests on them cannot pass on an empty list', () =>
    expect(all.length).toBeGreaterThan(12));

  test.each(all)('are valid as written: $name in $where', ({ where, manifest }) => {
    const templateNamed = (name: string) =>
      all.find((each) => each.where === where && each.name === `WorkflowTemplate ${name}`)?.manifest;
    if (manifest.kind === 'TaskQueue') expect(taskQueueSpecSchema.safeParse(manifest.spec).error).toBeUndefined();
    else if (manifest.kind === 'WorkerPool')
      expect(workerPoolSpecSchema.safeParse(manifest.spec).error).toBeUndefined();
    else if (manifest.kind === 'WorkflowTemplate') expect(parseTemplate(manifest.spec)).toMatchObject({ ok: true });
    else expect(resolveSpec(manifest.spec as Fields, templateNamed)).toMatchObject({ ok: true });
  });

  test.each(typeScriptFolders)(
    "have their TypeScript tasks copied into the examples' container image: %s",
    (folder) => {
      const name = folder.slice('examples/'.length);
      expect(read('examples/Dockerfile')).toContain(`COPY ${name}/*.ts /app/tasks/${name}/\n`);
    },
  );

  test.each([
    ['search-index', 'workflow.yaml'],
    ['search-index', 'shards.yaml'],
    ['open-model', 'pools.yaml'],
    ['hosted-api', 'pools.yaml'],
    ['hosted-api', 'tasks.py'],
  ])('match the copy on the page of their recipe: %s/%s', (recipe, file) => {
    expect(read(`docs/start/${recipe}.md`)).toContain(read(`examples/${recipe}/${file}`));
  });

  test('match the copy of train.yaml in the README', () => {
    expect(read('README.md')).toContain(read('examples/ml-pipeline/train.yaml'));
  });

  test.each(['resume', 'cancel', 'retry'])('stay valid after the patch examples/steered/%s.json is applied', (name) => {
    const [steered] = manifestsIn(read('examples/steered/workflow.yaml'));
    const patch = JSON.parse(read(`examples/steered/${name}.json`)) as { spec: object };
    const patched = { ...(steered?.spec as object), ...patch.spec };
    expect(patched).not.toEqual(steered?.spec);
    expect(Object.keys(patch.spec).filter((key) => !Object.hasOwn(steered?.spec as object, key))).toEqual([]);
    expect(parseWorkflowSpec(patched)).toMatchObject({ ok: true });
  });

  test.each(fromFiles.filter(({ manifest }) => manifest.kind.startsWith('Workflow')))(
    'name only tasks that a module of the examples defines: $where',
    async ({ where, manifest }) => {
      const folder = celeryFolders.find((each) => where.startsWith(`${each}/`));
      const paths = typeScriptFolders.map((each) => new URL(each, root).pathname);
      const known = folder === undefined ? await loadTasks(paths.join(':')) : celeryTasksIn(folder);
      expect(tasksIn(manifest.spec).filter((task) => !known.has(task))).toEqual([]);
    },
  );
});
