import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { sidebarOf } from '../../../tools/site/sidebar.ts';
import { sitePages } from '../../../tools/site/site-pages.ts';

function siteOf(files: Record<string, string>): Record<string, unknown> {
  const root = mkdtempSync(join(tmpdir(), 'arpeggio-pages-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return Object.fromEntries(sitePages(root));
}

test('the docs site turns a link to a folder or a source file into a link to a page, and leaves link-like text in code unchanged', () => {
  const site = siteOf({
    'README.md': '[`all`](examples#a), `calls[0](x)`\n```\ncalls[1](y)\n```\n',
    'examples/README.md': '[file](a.yaml), [back](../README.md)',
    'examples/a.yaml': 'note: "[a](b)"\n',
    'unlinked.md': '',
  });
  expect(site).toEqual({
    'index.md': '[`all`](./examples/index.md#a), `calls[0](x)`\n```\ncalls[1](y)\n```\n',
    'examples/index.md': '[file](./a.yaml.md), [back](./../index.md)',
    'examples/a.yaml.md': '---\nsearch: false\n---\n# `examples/a.yaml`\n\n````yaml\nnote: "[a](b)"\n````\n',
  });
});

test('building the docs site fails on a broken link, and the error names the page that contains the link', () => {
  expect(() => siteOf({ 'README.md': '[a](docs/a.md)' })).toThrow('README.md has a link to docs/a.md');
});

test("the docs site's sidebar has every entry of docs/README.md, and each leads to an existing page", () => {
  const index = readFileSync(join(ROOT, 'docs/README.md'), 'utf8');
  const links = sidebarOf(index)
    .flatMap(({ items }) => items.flatMap((item) => ('items' in item ? item.items : [item])))
    .map(({ link }) => link.slice(1));
  const pages = sitePages(ROOT);
  expect(links).toHaveLength(index.split('\n- ').length - 1);
  expect(links.filter((link) => !pages.has(link))).toEqual([]);
});

test("a subheading of docs/README.md becomes a group in the docs site's sidebar", () => {
  expect(sidebarOf('## Operate\n\n### Brokers\n\n- [Redis](operate/redis.md): what it needs\n')).toMatchObject([
    { text: 'Operate', items: [{ text: 'Brokers', items: [{ text: 'Redis' }] }] },
  ]);
});
