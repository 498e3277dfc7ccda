// Keeps retired words out of the product's file names and exported names, and one of them out of the manual.
// `docs/glossary.md` has the terms to use.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../scripts/command.ts';

const replacements: Readonly<Record<string, string>> = {
  'at once': 'batch size or concurrency',
  'bells?': 'wake-up list',
  'books?': 'in-flight record or ledger',
  'couriers?': 'publisher',
  'crews?': 'worker group',
  '(direct|recorded|small) runs?|(?<!worker )(un)?driven': 'worker-driven run',
  'doors?': 'gateway or handler',
  'folds?': 'aggregate or collapse',
  'guess(es)?': 'prediction',
  'hand back': 'requeue',
  'hears?|heard|news': 'subscribe, receive or event',
  'key lines?': 'per-key queue',
  '^(most|least|longest)': 'max or min',
  'looks?(?! up)': 'poll, check or reconcile',
  'mends?|mended|mending|tends?': 'repair or maintain',
  'notes?|noted': 'event, warning or record',
  objectless: 'CanvasRun',
  '(?<!in )places?': 'permit, position, path, location or context',
  resting: 'cordoned',
  'rooms?': 'capacity or budget',
  'shelf|shelved': 'store or list',
  'survivors?': 'primary call',
  'tells?|told': 'notify or report',
  'turns?': 'pass, round-robin, semaphore or rate limiter',
  'wish(es|ed)?': 'declaration',
};

/** The advice for a name in any casing. Undefined if it has no retired word. */
function adviceFor(name: string): string | undefined {
  const words = name
    .replaceAll(/([a-z\d])([A-Z])/g, '$1 $2')
    .replaceAll(/[^a-z\d]+/gi, ' ')
    .trim()
    .toLowerCase();
  return Object.entries(replacements).find(([retired]) => new RegExp(`\\b(?:${retired})\\b`).test(words))?.[1];
}

const exported = /^export (?:abstract |async )?(?:class|const|function\*?|interface|type) (\w+)/gm;
const publicInPython = /^(?:class |def |(?=[A-Z][A-Z_]+ = ))([A-Za-z]\w*)/gm;

function namesIn(path: string): readonly string[] {
  const text = readFileSync(join(ROOT, path), 'utf8');
  const names = [...text.matchAll(path.endsWith('.py') ? publicInPython : exported)].map(([, name]) => name!);
  return [...path.replace(/\.\w+$/, '').split('/'), ...names];
}

test("no file name or exported name contains a word that the project's terminology has replaced", () => {
  const folders = '{core,io,operator,data-api,worker-image,cli,sdk,dashboard,python/arpeggio_*}';
  const paths = globSync(`${folders}/**/*.{ts,tsx,lua,py}`, { cwd: ROOT, exclude: ['**/node_modules'] });
  const found = [...new Set(paths.flatMap(namesIn))].filter((name) => adviceFor(name) !== undefined);
  expect(found.map((name) => `${name}: say ${adviceFor(name)}`)).toEqual([]);
});

test('the manual does not use the outdated term "small run" for a run that workers drive themselves', () => {
  const pages = globSync(['README.md', 'docs/**/*.md'], { cwd: ROOT });
  expect(pages.length).toBeGreaterThan(50);
  expect(pages.filter((page) => /\bsmall\s+runs?\b/i.test(readFileSync(join(ROOT, page), 'utf8')))).toEqual([]);
});

test.each([
  ['ringBell', 'wake-up list'],
  ['MOST_TRIES', 'max or min'],
  ['live-shelf', 'store or list'],
  ['SmallRunCounts', 'worker-driven run'],
  ['DrivenQueue', 'worker-driven run'],
  ['WorkerDrivenQueue', undefined],
  ['lookUpQueue', undefined],
  ['replacement', undefined],
  ['decideInPlace', undefined],
])(
  'the terminology check suggests a replacement only for identifiers with an outdated word (%s: %s)',
  (name, advice) => {
    expect(adviceFor(name)).toBe(advice);
  },
);
