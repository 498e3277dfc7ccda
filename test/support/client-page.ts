// Extracts the code blocks from the manual's pages about the TypeScript client, and writes them out as a project, so
// that tests can type-check and run the documented examples.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const pages = ['../../docs/write/client.md', '../../docs/write/client-canvases.md']
  .map((path) => readFileSync(new URL(path, import.meta.url), 'utf8'))
  .join('\n');

const blocksIn = (text: string, language: string): readonly string[] =>
  [...text.matchAll(new RegExp(`^\`\`\`${language}\n([\\s\\S]*?)^\`\`\``, 'gm'))].map(([, code = '']) => code);

function fileOf(language: string, firstLine: string): string {
  const found = blocksIn(pages, language).find((code) => code.startsWith(`${firstLine}\n`));
  if (found === undefined) throw new Error(`docs/write/client.md has no block that begins with ${firstLine}`);
  return found;
}

export interface Snippet {
  readonly heading: string;
  readonly file: string;
  readonly code: string;
}

/** The TypeScript blocks of the pages, except those that start with a file name and are complete files. */
export const snippets: readonly Snippet[] = pages
  .split(/^##+ /m)
  .flatMap((section) => blocksIn(section, 'ts').map((code) => ({ heading: section.split('\n')[0] ?? '', code })))
  .filter(({ code }) => !/^\/\/ \w+\.ts\n/.test(code))
  .map((snippet, at) => ({ ...snippet, file: `snippet-${at}.ts` }));

/**
 * Writes the code blocks into `folder`, and passes `options` to their client. Each snippet exports `seen`, which has
 * the actual and the documented value of each line that ends in `// → value`. `rename` rewrites the package's module
 * names in imports.
 */
export function writeClientPage(folder: string, options: object, rename = (module: string): string => module): void {
  const write = (name: string, text: string): void =>
    writeFileSync(
      join(folder, name),
      text.replaceAll(/(?<=from ')arpeggio\/\w+/g, (module) => rename(module)),
    );
  mkdirSync(folder, { recursive: true });
  write('package.json', '{ "type": "module" }');
  write('images.py', fileOf('python', '# images.py'));
  write('tasks.ts', fileOf('ts', '// tasks.ts').replace(/(?<=from ')arpeggio(?=')/, rename));
  const app = fileOf('ts', '// app.ts');
  write('app.ts', app.replace(/new Client\(.*\)/, `new Client(${JSON.stringify(options)})`));
  const [, names = ''] = /export const \{(.*)\}/.exec(app) ?? [];
  const head = `import { chain, chord, group, map, TaskFailed } from 'arpeggio/client';
import { app, ${names} } from './app.ts';
export const seen: [unknown, unknown][] = [];
`;
  for (const { file, code } of snippets)
    write(file, head + code.replaceAll(/^(.*); \/\/ → (.*)$/gm, 'seen.push([$1, $2]);'));
}
