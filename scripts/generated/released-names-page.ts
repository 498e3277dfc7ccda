// Maintains test/released/released-names.md, the list of public names that must stay for backward compatibility. Names
// are added once the manual shows them, and a name that the product no longer has is reported.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../command.ts';
import { isRepetition } from './field-names.ts';

export const releasedNamesPath = 'test/released/released-names.md';

type Names = ReadonlyMap<string, readonly string[]>;

const introduction = `<!-- New names are added by npm run generate; a name leaves this page only by hand. -->

# Names that stay

A program that follows the manual must keep working, so a name that the manual has shown stays and keeps its meaning.
\`npm run generate\` adds such names. \`npm run check\` fails when the product no longer has a name that is listed here: restore
it, alongside its replacement if there is one. To remove a name anyway, delete its line here, and state in CHANGELOG.md what
to use instead.

A nested element also has the fields of spec, which are not repeated here.
`;

/** Builds the page from the names that it already lists, plus the new ones that the manual shows. */
export function buildReleasedNamesPage(names: Names, manual: string, page = releasedPage()): string {
  const words = new Set(manual.match(/[\w-]+/g));
  const released = parsePage(page);
  const titles = [...new Set([...names.keys(), ...released.keys()])];
  const sections = titles.flatMap((title) => {
    const present = new Set(names.get(title));
    const distinct = [...present].filter((name) => !isRepetition(name, present) && isShown(name, manual, words));
    const all = new Set([...(released.get(title) ?? []), ...distinct]);
    if (all.size === 0) return [];
    return `\n## ${title}\n\n\`\`\`\n${[...all].toSorted().join('\n')}\n\`\`\`\n`;
  });
  return introduction + sections.join('');
}

/**
 * A label or a span attribute must appear whole. Of a field, an option or an export the last word is enough, because
 * the manual writes it in YAML or in an example. The labels of a metric do not count.
 */
function isShown(name: string, manual: string, words: ReadonlySet<string>): boolean {
  if (/^(arpeggio|celery|error|k8s|messaging)\.[\w./-]+$/.test(name)) return manual.includes(name);
  const parts = name.replace(/\{.*/, '').match(/[\w-]+/g) ?? [];
  return words.has(parts.at(-1) ?? '');
}

/** The text of the pages for users. `generated` has the new text of generated files, by path. */
export function readManual(generated: ReadonlyMap<string, string>): string {
  const pages = ['README.md', 'docs/*.md', 'docs/!(contribute|design)/**/*.md', 'charts/arpeggio/README.md'];
  const paths = globSync([...pages, 'charts/arpeggio/values.yaml'], { cwd: ROOT });
  return paths.map((path) => generated.get(path) ?? readFileSync(join(ROOT, path), 'utf8')).join('\n');
}

/** The names that the page lists and the product no longer has, each with its section. */
export function missingReleasedNames(names: Names, page = releasedPage()): readonly string[] {
  return [...parsePage(page)].flatMap(([title, released]) => {
    const present = new Set(names.get(title));
    return released.filter((name) => !present.has(name)).map((name) => `${name} (${title})`);
  });
}

function releasedPage(): string {
  const path = join(ROOT, releasedNamesPath);
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
}

function parsePage(page: string): Names {
  const sections = page.matchAll(/^## (.+)\n\n```\n([\s\S]*?)\n```$/gm);
  return new Map([...sections].map(([, title = '', names = '']) => [title, names.split('\n')]));
}
