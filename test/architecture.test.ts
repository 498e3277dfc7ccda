import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cruise, type ICruiseOptions, type ICruiseResult } from 'dependency-cruiser';
import { beforeAll, describe, expect, test } from 'vitest';

const root = fileURLToPath(new URL('..', import.meta.url));
const layers = [
  'core',
  'io',
  'operator',
  'data-api',
  'worker-image',
  'cli',
  'dashboard',
  'sdk',
  'scripts',
  'examples',
  'tools',
  'test',
];

function sourcesBelow(folder: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts') && !path.includes('node_modules'))
    .map((path) => `${folder}/${path}`);
}

/** One cycle for each import that leads back into the path of a depth-first search. Empty exactly if the graph has none. */
function cyclesIn(imports: ReadonlyMap<string, readonly string[]>): string[] {
  const visited = new Set<string>();
  const visit = (file: string, path: readonly string[]): string[] => {
    if (path.includes(file)) return [[...path.slice(path.indexOf(file)), file].join(' → ')];
    if (visited.has(file)) return [];
    visited.add(file);
    return (imports.get(file) ?? []).flatMap((imported) => visit(imported, [...path, file]));
  };
  return [...imports.keys()].flatMap((file) => visit(file, []));
}

const present = readdirSync(root).filter((name) => layers.includes(name));
const sources = present.flatMap(sourcesBelow);

describe('the import rules between the layers of the source code', () => {
  let result: ICruiseResult;
  beforeAll(async () => {
    const { forbidden, options } = createRequire(import.meta.url)('../.dependency-cruiser.cjs') as {
      forbidden: NonNullable<ICruiseOptions['ruleSet']>['forbidden'];
      options: ICruiseOptions;
    };
    const ruleSet = forbidden === undefined ? {} : { forbidden };
    const cruised = await cruise(present, { ...options, baseDir: root, validate: true, ruleSet });
    result = cruised.output as ICruiseResult;
  });

  test('are checked by the import linter in every source file', () => {
    const seen = new Set(result.modules.map(({ source }) => source));
    expect(sources.length).toBeGreaterThan(10);
    expect(sources.filter((path) => !seen.has(path))).toEqual([]);
    expect(result.summary.totalDependenciesCruised ?? 0).toBeGreaterThan(sources.length / 2);
  });

  test('are checked for every import, because the import linter can resolve all imports', () => {
    const lost = result.modules
      // The image pipeline has its own dependencies, and its own `tsc` resolves its imports.
      .filter(({ source }) => sources.includes(source) && !source.startsWith('examples/image-pipeline/'))
      .flatMap(({ source, dependencies }) =>
        dependencies.filter((dependency) => dependency.couldNotResolve).map(({ module }) => `${source} → ${module}`),
      );
    expect(lost).toEqual([]);
  });

  test('are kept: no file imports from a higher or a sibling layer', () => {
    const violations = result.summary.violations.map(({ rule, from, to }) => `${rule.name}: ${from} → ${to}`);
    expect(violations).toEqual([]);
  });

  test('are kept: no imports form a cycle', () => {
    const imports = new Map(
      result.modules.map(({ source, dependencies }) => [source, dependencies.map(({ resolved }) => resolved)]),
    );
    expect(cyclesIn(imports)).toEqual([]);
  });

  test("let no other program import the operator's engine or the worker's runtime, except cli/local and cli/testing", () => {
    const programs = /^(core|io|operator|worker-image|cli|examples)\//;
    const takers = result.modules.filter(({ source, dependencies }) =>
      dependencies.some(
        ({ resolved }) =>
          /^(operator\/engine|worker-image\/runtime)\//.test(resolved) &&
          !resolved.startsWith(source.split('/')[0] ?? ''),
      ),
    );
    const folders = takers.map(({ source }) => source.split('/').slice(0, 2).join('/'));
    expect([...new Set(folders.filter((folder) => programs.test(folder)))].toSorted()).toEqual([
      'cli/local',
      'cli/testing',
    ]);
  });

  test('are enforced by an import linter that reports a deliberately forbidden import', async () => {
    const forbidden = [
      { name: 'probe', severity: 'error' as const, from: { path: '^scripts/bundle[.]ts$' }, to: { path: '^scripts/' } },
    ];
    const cruised = await cruise(['scripts/bundle.ts'], {
      doNotFollow: { path: '.' },
      baseDir: root,
      validate: true,
      ruleSet: { forbidden },
    });
    expect((cruised.output as ICruiseResult).summary.violations.length).toBeGreaterThan(0);
  });
});

test('the check for import cycles reports a real cycle, but not two import paths to the same file', () => {
  const imports = { a: ['b', 'c'], b: ['c', 'd'], c: [], d: ['e'], e: ['b'], f: ['f'] };
  expect(cyclesIn(new Map(Object.entries(imports)))).toEqual(['b → d → e → b', 'f → f']);
});

describe('the code in core/', () => {
  // Lint says the same with types in hand; this holds where a comment has switched a lint rule off.
  const impure =
    /\b(?:Date\.now|new Date\b|process\.|setTimeout|setInterval|setImmediate|Math\.random|crypto\.|fetch\(|console\.|performance\.)/;
  test('uses no clock, randomness, environment or output', () => {
    const guilty = sources
      .filter((path) => path.startsWith('core/'))
      .flatMap((path) =>
        readFileSync(join(root, path), 'utf8')
          .split('\n')
          .map((line, index) => ({ line: line.replace(/\/\/.*|^\s*\*.*|\/\*.*/, ''), at: `${path}:${index + 1}` })),
      )
      // A Date that is given a time reads no clock. Only this file may use one.
      .filter(({ line, at }) =>
        impure.test(at.startsWith('core/base/iso-date.ts:') ? line.replaceAll(/new Date\((?!\))/g, '') : line),
      );
    expect(guilty.map(({ at, line }) => `${at} ${line.trim()}`)).toEqual([]);
  });
});

describe("the dashboard's page", () => {
  // The names of tasks, errors and results are strangers' text. React writes it as text.
  const readsHtml =
    /\b(?:innerHTML|outerHTML|insertAdjacentHTML|createContextualFragment|parseFromString|setHTMLUnsafe|srcdoc|srcDoc|dangerouslySetInnerHTML)\b/;
  test('never inserts text as HTML', () => {
    const folder = join(root, 'dashboard', 'page');
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => /\.tsx?$/.test(path));
    expect(files.length).toBeGreaterThan(10);
    expect(files.filter((path) => readsHtml.test(readFileSync(join(folder, path), 'utf8')))).toEqual([]);
  });
});
