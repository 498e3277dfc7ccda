// Generates the `.d.ts` files of the npm package, and rewrites the repository's import aliases in them to relative
// paths.
import { dirname, join, relative } from 'node:path';
import { API, formatDiagnostics, type CompilerOptions } from 'typescript/sync';
import { ROOT } from './command.ts';

/** The aliases from `imports` in package.json, which only exist within this repository. */
const aliases: Readonly<Record<string, string>> = {
  '#core/': 'core/',
  '#io/': 'io/',
  '#operator/': 'operator/',
  '#worker/': 'worker-image/',
  '#cli/': 'cli/',
};

const importPattern = /(from |import\()(['"])([^'"]+)\2/g;

/**
 * Returns the type declarations by path: those of the entry points and of everything that they import. Throws if one of
 * them imports another package, because ours installs no dependencies.
 */
export function declarationsOf(entries: readonly string[]): ReadonlyMap<string, string> {
  using compiler = new API({ cwd: ROOT });
  const { options: compilerOptions } = compiler.parseConfigFile(join(ROOT, 'tsconfig.json'));
  const declarations = new Map<string, string>();
  const visit = (path: string): void => {
    if (declarations.has(path)) return;
    const text = declarationOf(path, compiler, compilerOptions);
    const targets: string[] = [];
    const rewritten = text.replaceAll(importPattern, (_all, before: string, quote: string, name: string) => {
      const source = sourceOf(name, path);
      if (source === undefined) return `${before}${quote}${name}${quote}`;
      targets.push(source.replace(/\.ts$/, '.d.ts'));
      const relativePath = relative(dirname(path), source).replace(/\.ts$/, '.js');
      return `${before}${quote}${relativePath.startsWith('.') ? relativePath : `./${relativePath}`}${quote}`;
    });
    declarations.set(path, rewritten);
    targets.forEach(visit);
  };
  for (const entry of entries) visit(entry.replace(/\.ts$/, '.d.ts'));
  return declarations;
}

/** The source file that an import names, or undefined for a built-in module of Node. */
function sourceOf(name: string, from: string): string | undefined {
  if (name.startsWith('node:')) return undefined;
  const alias = Object.keys(aliases).find((each) => name.startsWith(each));
  if (alias !== undefined) return `${aliases[alias] ?? ''}${name.slice(alias.length)}`;
  if (name.startsWith('.')) return join(dirname(from), name);
  throw new Error(`${from}: its types come from ${name}, which users of the package do not have`);
}

/**
 * Generates the declarations of one source file without reading its imports, as TypeScript's `isolatedDeclarations`
 * does. To infer a missing type, the compiler would have to load the whole program, which takes five times as long.
 */
function declarationOf(path: string, compiler: API, compilerOptions: CompilerOptions): string {
  const source = join(ROOT, path.replace(/\.d\.ts$/, '.ts'));
  const options = { compilerOptions, reportDiagnostics: true };
  const { outputText, diagnostics = [] } = compiler.transpileDeclarationFromFile(source, options);
  if (diagnostics.length === 0) return outputText;
  throw new Error(`the package's types need explicit annotations:\n${formatDiagnostics(diagnostics, compiler)}`);
}
