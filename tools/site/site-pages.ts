// Collects the pages of the manual's site by following links from README.md, and rewrites the links to their paths in
// the site. A broken link fails the build.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, relative } from 'node:path';

/**
 * Matches a code block, inline code, or the target of a link, so that links within code are skipped. Only a link fills
 * the second group.
 */
const codeOrLink = /^ *(`{3,})[\s\S]*?^ *\1|`[^`\n]*`|\]\((?![a-z]+:)([^)#\s]+)/gm;
const languages: Readonly<Record<string, string>> = { '.ts': 'ts', '.py': 'py', '.yaml': 'yaml', '.json': 'json' };
const isPicture = (path: string): boolean => /\.(png|svg)$/.test(path);

/**
 * The files of the site, by their path in it. A link to a source file or a folder leads to a generated page that shows
 * it, so the site needs no URL of the repository.
 */
export function sitePages(root: string): ReadonlyMap<string, string | Buffer> {
  const files = new Map<string, string | Buffer>();
  const reached = new Set(['README.md']);
  for (const path of reached) {
    if (isPicture(path)) {
      files.set(path, readFileSync(join(root, path)));
      continue;
    }
    const page = pageOf(root, path).replaceAll(codeOrLink, (found, _fence, link?: string) => {
      if (link === undefined) return found;
      const target = resolveLink(root, path, link);
      reached.add(target);
      return `](./${relative(dirname(sitePathOf(path)), sitePathOf(target))}`;
    });
    files.set(sitePathOf(path), `${isSearched(path) ? '' : '---\nsearch: false\n---\n'}${page}`);
  }
  return files;
}

/** The path in the site of a file or folder of the repository. */
export function sitePathOf(path: string): string {
  if (basename(path) === 'README.md') return join(dirname(path), 'index.md');
  return path.endsWith('.md') || isPicture(path) ? path : `${path}.md`;
}

/** Pages for contributors are excluded from the search, because they would crowd out what users look for. */
function isSearched(path: string): boolean {
  return /^(README\.md|(docs\/(?!design|contribute)|charts|examples).*\.md)$/.test(path);
}

function resolveLink(root: string, page: string, link: string): string {
  const target = join(dirname(page), link).replace(/\/$/, '');
  if (!existsSync(join(root, target))) throw new Error(`${page} has a link to ${link}, and there is no ${target}`);
  const readme = join(target, 'README.md');
  return existsSync(join(root, readme)) ? readme : target;
}

function pageOf(root: string, path: string): string {
  const file = join(root, path);
  if (path.endsWith('.md')) return readFileSync(file, 'utf8');
  const text = statSync(file).isDirectory() ? readdirSync(file).join('\n') : readFileSync(file, 'utf8');
  return `# \`${path}\`\n\n\`\`\`\`${languages[extname(path)] ?? ''}\n${text.trimEnd()}\n\`\`\`\`\n`;
}
