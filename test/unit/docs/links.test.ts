import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../..', import.meta.url));

function pagesBelow(folder: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => join(folder, path));
}

const pages = [
  ...readdirSync(root).filter((name) => name.endsWith('.md')),
  ...['docs', 'examples', 'charts', 'cli', 'python', 'tools'].flatMap(pagesBelow),
];

const withoutCode = (path: string): string => readFileSync(join(root, path), 'utf8').replaceAll(/```[\s\S]*?```/g, '');

/** The anchors that GitHub gives to the headings of a page. */
function anchorsOf(page: string): string[] {
  return [...withoutCode(page).matchAll(/^#+ (.*)/gm)].map(([, title = '']) =>
    title
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

describe('the documentation', () => {
  test.each(pages)('%s: every link within the repository has an existing target', (page) => {
    const targets = [...withoutCode(page).matchAll(/\]\(([^)#\s]+)(?:#[^)]*)?\)/g)].map(([, target]) => target ?? '');
    const local = targets.filter((target) => !/^[a-z]+:/.test(target));
    expect(local.filter((target) => !existsSync(join(root, dirname(page), target)))).toEqual([]);
  });

  test.each(pages)('%s: every link to a section finds its heading', (page) => {
    const links = [...withoutCode(page).matchAll(/\]\(([^):#\s]*)#([^)]*)\)/g)];
    const broken = links.filter(
      ([, target = '', anchor = '']) => !anchorsOf(target === '' ? page : join(dirname(page), target)).includes(anchor),
    );
    expect(broken.map(([link]) => link)).toEqual([]);
  });

  test.each([
    { index: 'docs/README.md', listed: /^docs\/(?!design\/)/ },
    { index: 'docs/design/README.md', listed: /^docs\/design\// },
  ])('the index $index links to every page of its section', ({ index, listed }) => {
    const linked = [...withoutCode(index).matchAll(/\]\(([^)#]+)/g)].map(([, to = '']) => join(dirname(index), to));
    const ofPart = pages.filter((page) => listed.test(page) && page !== index);
    expect(ofPart.length).toBeGreaterThan(20);
    expect(ofPart.filter((page) => !linked.includes(page))).toEqual([]);
  });

  test.each(pages)(
    "%s: no `helm upgrade` command uses `--reuse-values`, which would ignore the chart's new defaults",
    (page) => {
      // Helm then renders the new templates with all values of the chart before, its images among them.
      expect(readFileSync(join(root, page), 'utf8')).not.toContain('--reuse-values');
    },
  );

  test('CONTRIBUTING.md mentions every script of package.json', () => {
    const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { scripts: object };
    const told = readFileSync(join(root, 'CONTRIBUTING.md'), 'utf8');
    const missing = Object.keys(scripts).filter(
      (name) => !told.includes(name === 'test' ? 'npm test' : `npm run ${name}`),
    );
    expect(missing).toEqual([]);
  });
});
